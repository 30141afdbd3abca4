package io.quorate.protocol.gossip;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Vote;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The leaders' votes of the newest rounds. With its vote, a block can still be sent as a compact proposal after consensus has forgotten
 * its view (consensus.md, Requests). Not thread-safe.
 */
public final class RecentProposals {
    private static final int MAX_ROUNDS = 16;

    private final TreeMap<Round, Vote> votes = new TreeMap<>();

    /** Remembers the vote of a proposal, if that is the first of its round. */
    public void add(BlockProposal proposal) {
        votes.putIfAbsent(proposal.round(), proposal.vote());
        if (votes.size() > MAX_ROUNDS) {
            votes.pollFirstEntry();
        }
    }

    Optional<BlockProposal> of(Block block) {
        return votes.values().stream()
                .filter(vote -> vote.subject().block().equals(block.id()))
                .findFirst()
                .map(vote -> new BlockProposal(block, vote));
    }
}
