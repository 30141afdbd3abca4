package io.quorate.protocol.gossip;

import io.quorate.protocol.consensus.Consensus;
import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.fetch.Fetcher;
import io.quorate.protocol.ingress.CheckedBlock;
import io.quorate.protocol.ingress.CheckedProposal;
import io.quorate.protocol.ingress.Input.Content;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.port.BlockVerifier;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.Optional;

/** Decides which proposals and blocks of peers are verified, given to consensus, and relayed (network.md, Gossip). Not thread-safe. */
public final class BlockGossip {
    /**
     * A public peer may supply a block only this far above the head. A block above a gap waits in memory and in the journal until the
     * gap is filled.
     */
    public static final int MAX_UNTRUSTED_BLOCKS_AHEAD = 4_096;

    private final GossipContext context;
    private final Consensus consensus;
    private final VoteGossip votes;
    private final Fetcher fetcher;
    private final BlockVerifier verifier;
    private final PeerLimits limits;

    /** Creates the gossip of one replica. */
    public BlockGossip(GossipContext context, VoteGossip votes, BlockVerifier verifier, PeerLimits limits) {
        this.context = context;
        this.consensus = context.consensus();
        this.votes = votes;
        this.fetcher = context.fetcher();
        this.verifier = verifier;
        this.limits = limits;
    }

    // ---- proposals

    /** Handles a proposal that is verified with its body, and forwards it if it is new. */
    public void onProposal(PeerId from, Verified<CheckedProposal> verified) {
        BlockProposal proposal = verified.value().proposal();
        Block block = proposal.block();
        if (!votes.admit(from, proposal.vote()) || isTooFar(from, block)) {
            return;
        }
        boolean followsItsVote = fetcher.wasRebuilt(block.id());
        boolean isNew = consensus.onProposal(verified);
        // A leader can sign any number of proposals, so a block is forwarded only if it has no flaw and consensus has
        // kept it, which it does for one block in a view. Otherwise only the leader's vote is forwarded.
        boolean isHeld = context.state().holds(block.id());
        boolean isUsable = verified.value().block().isGood() && isHeld;
        if (isNew || (isUsable && followsItsVote)) {
            votes.forward(
                    from,
                    proposal.vote(),
                    isUsable
                            ? new Message.ProposalMessage(proposal, Optional.empty())
                            : new Message.VoteMessage(proposal.vote()));
        }
        if (isHeld) {
            onTaken(from, block);
        } else if (fetcher.expects(block.id())) {
            // This replica has requested the block, so it uses the block even if the proposal was of no use.
            addBlock(from, Verified.trusted(verified.value().block()));
        }
    }

    /** Handles a proposal of which only the leader's vote was verified, because its body is not wanted or its names are false. */
    public void onProposalVote(PeerId from, Message proposal, Verified<Vote> vote) {
        votes.onVote(from, vote);
        if (proposal instanceof Message.CompactProposal unusable) {
            fetcher.onUnusableNames(from, unusable.block());
        } else if (proposal instanceof Message.ProposalMessage whole
                && fetcher.expects(whole.proposal().block().id())) {
            // consensus.md, Wanted blocks: no other body of the round can keep a needed one from being verified.
            verifier.verifyNeeded(from, whole.proposal().block());
        }
    }

    /** A rebuilt proposal comes back to {@link #onProposal}. The leader's vote counts at once, so the block is needed whatever becomes of that. */
    public void onCompactProposal(PeerId from, Message.CompactProposal proposal, Content.NewCompactProposal content) {
        ConsensusState state = context.state();
        // A later round would displace the blocks that are due.
        boolean isWanted = proposal.round().isAfter(state.finalized())
                && state.isNear(proposal.round())
                && !proposal.round().view().isAfter(state.round().view().next())
                && !state.holds(proposal.block());
        if (isWanted) {
            fetcher.onCompactProposal(from, proposal, content.received());
        } else {
            fetcher.onUnusableNames(from, proposal.block());
        }
        votes.onVote(from, content.vote());
    }

    // ---- requested blocks

    /** Handles a requested block whose body is verified. */
    public void onBlock(PeerId from, Message.BlockResponse response, Content.NewBlock content) {
        onResponse(from, response, content.finalization(), () -> addBlock(from, content.block()));
    }

    /** Handles a requested block whose body is not verified, because nothing named it when it arrived. */
    public void onUnprovenBlock(PeerId from, Message.BlockResponse response, Content.UnprovenBlock content) {
        onResponse(from, response, content.finalization(), () -> verifier.verifyNeeded(from, content.block()));
    }

    /** Handles the finalization that came with a block, if any, and runs {@code use} if consensus lacks the block. */
    private void onResponse(
            PeerId from, Message.BlockResponse response, Optional<Verified<Certificate>> finalization, Runnable use) {
        CatchUp catchUp = context.catchUp();
        Block body = response.block();
        // A block that was requested by id need not be final. A peer claims finality only for a block that it sends for
        // a height.
        boolean byHeight = !response.byId() && catchUp.expects(from, body);
        // network.md, Catch-up: a block with its own finalization needs no trust in its sender, and is used however
        // late it is. The delay may be this node's own, and would then repeat with every peer.
        Optional<VoteSubject> proof = response.finalization()
                .map(Certificate::subject)
                .filter(subject -> subject.kind() == VoteKind.FINALIZE
                        && subject.block().equals(body.id())
                        && catchUp.lacks(body.height(), context.head().height()));
        if (!(byHeight || proof.isPresent() || fetcher.expects(body.id())) || isTooFar(from, body)) {
            return;
        }
        // The next block may be final only through a distant descendant. That finalization is kept however far ahead it
        // is, because nothing else proves the block.
        boolean next = byHeight && body.height().equals(context.head().height().next());
        finalization
                .filter(certificate -> (next && certificate.value().kind() == VoteKind.FINALIZE)
                        || certificate.value().subject().block().equals(body.id())
                        || !votes.isTooFarAhead(certificate.value()))
                .ifPresent(votes::onCertificate);
        boolean named = fetcher.expects(body.id())
                || (proof.isPresent() && context.state().holds(proof.get()));
        if (named) {
            use.run();
        } else if (byHeight) {
            catchUp.keep(body, context.head());
        }
        if (byHeight) {
            catchUp.onDelivered(body, context.head().height(), named);
        }
    }

    private boolean isTooFar(PeerId from, Block block) {
        return block.height().number() - context.head().height().number() > MAX_UNTRUSTED_BLOCKS_AHEAD
                && !limits.connection(from).isReserved()
                && !context.state().holdsAllUpTo(block.header().parent());
    }

    private void addBlock(PeerId from, Verified<CheckedBlock> verified) {
        Block block = verified.value().block();
        consensus.onBlock(verified);
        // If the block tree had no room for the block, the block is still missing, and is requested again.
        if (context.state().holds(block.id())
                || !block.height().isAfter(context.head().height())) {
            onTaken(from, block);
        }
    }

    private void onTaken(PeerId from, Block block) {
        fetcher.onSupplied(from, block);
        context.requests().onBlock(block.id());
    }
}
