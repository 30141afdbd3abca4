package io.quorate.protocol.ingress;

import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides, without checking a signature, how much of a proposal is verified. The leader's vote costs one signature
 * check, but the body of its block may cost thousands, and a validator can sign any number of proposals. Thread-safe.
 *
 * <p>Skipping a body is always safe. The vote still counts and still proves an equivocation, and a replica that needs
 * the block fetches it.
 */
final class ProposalFilter {
    /**
     * This many bodies are verified for each round. If the leader equivocates,
     * its second block may be the one that is notarized. Each further thread that verifies at the same moment can add
     * one.
     */
    static final int BODIES_PER_ROUND = 2;

    enum Decision {
        VERIFY_ALL,
        SKIP_BODY,
        /** No honest node sends or relays such a proposal. */
        WRONG_LEADER
    }

    /** The work for the proposals of one round. */
    private static final class Bodies {
        private final Set<BlockId> begun = new TreeSet<>();
        private int verified;

        boolean hasRoomFor(BlockId block) {
            return verified < BODIES_PER_ROUND && (begun.size() < BODIES_PER_ROUND || begun.contains(block));
        }
    }

    private final Ingress.Knowledge replica;
    private final TreeMap<Round, Bodies> bodies = new TreeMap<>();

    ProposalFilter(Ingress.Knowledge replica) {
        this.replica = replica;
    }

    // consensus.md, Wanted blocks: a body is verified only if the replica can use it soon, and twice in a round.
    synchronized Decision decide(Message message) {
        Vote vote = message.carriedVote().orElseThrow();
        Round round = vote.subject().round();
        Optional<ValidatorIndex> leader = replica.leader(round);
        if (leader.isPresent() && !leader.get().equals(vote.validator())) {
            return Decision.WRONG_LEADER;
        }
        if (message instanceof Message.ProposalMessage whole
                && whole.proposal().block().transactions().isEmpty()) {
            return Decision.VERIFY_ALL;
        }
        while (!bodies.isEmpty() && isBelowWindow(bodies.firstKey())) {
            bodies.pollFirstEntry();
        }
        // Only the current and the next view are due. A leader could otherwise send bodies for all its views in the
        // window at once, and honest proposals would wait behind them.
        Round current = replica.round();
        boolean due = !round.view().isAfter(current.view().next()) || movesWindow(round, message);
        Bodies earlier = bodies.get(round);
        return leader.isPresent()
                        && due
                        && round.isAfter(replica.finalized())
                        && (earlier == null || earlier.hasRoomFor(vote.subject().block()))
                ? Decision.VERIFY_ALL
                : Decision.SKIP_BODY;
    }

    private boolean isBelowWindow(Round round) {
        return replica.round().isAfter(round) && replica.leader(round).isEmpty();
    }

    /**
     * Returns whether the proposal's certificate, which is verified first, lets a lagging replica enter the proposal's
     * view.
     */
    private boolean movesWindow(Round round, Message message) {
        return round.isAfter(replica.round())
                && message.entry()
                        .filter(entry -> entry.round().epoch().equals(round.epoch())
                                && entry.view().number() == round.view().number() - 1)
                        .isPresent();
    }

    /** Counts a block once its vote and its body are authentic, so that forgeries cannot take its place. */
    synchronized void begun(BlockProposal proposal) {
        if (!proposal.block().transactions().isEmpty()) {
            bodies.computeIfAbsent(proposal.round(), first -> new Bodies())
                    .begun
                    .add(proposal.block().id());
        }
    }

    /**
     * Counts a copy only when it is complete, so that a relay cannot keep the leader's copy out with unfinished ones.
     */
    synchronized void verified(BlockProposal proposal) {
        Bodies round = bodies.get(proposal.round());
        if (round != null && round.begun.contains(proposal.block().id())) {
            round.verified++;
        }
    }
}
