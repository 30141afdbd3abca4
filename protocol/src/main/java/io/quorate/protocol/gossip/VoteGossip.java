package io.quorate.protocol.gossip;

import io.quorate.protocol.consensus.Consensus;
import io.quorate.protocol.consensus.ConsensusConfig;
import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.consensus.LateVotes;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.VerificationResult;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decides which votes and certificates of peers are verified, given to consensus, and relayed (network.md, Gossip). Not thread-safe.
 */
public final class VoteGossip {
    /** A replica that is behind accepts no unsolicited votes or certificates of further views once it holds this many views. */
    private static final int MAX_VIEWS_WHILE_BEHIND = 1_024;

    private final GossipContext context;
    private final Consensus consensus;
    private final LateVotes lateVotes;
    private final Peers peers;
    private final Verifier verifier;
    private final Observer observer;
    private final Consumer<Vote> keyGuard;

    /**
     * Creates the gossip of one replica.
     *
     * @param verifier verifies the few messages that seemed to repeat what the replica knows, but do not
     * @param keyGuard sees each verified vote before consensus does, in case it is of this replica's own key
     */
    public VoteGossip(GossipContext context, Verifier verifier, Observer observer, Consumer<Vote> keyGuard) {
        this.context = context;
        this.consensus = context.consensus();
        this.lateVotes = consensus.lateVotes();
        this.peers = context.peers();
        this.verifier = verifier;
        this.observer = observer;
        this.keyGuard = keyGuard;
    }

    // ---- votes

    /** Counts a verified vote, and forwards it if it is new. */
    public void onVote(PeerId from, Verified<Vote> vote) {
        if (admit(from, vote.value()) && consensus.onVote(vote)) {
            forward(from, vote.value(), new Message.VoteMessage(vote.value()));
        }
    }

    /** Returns whether a verified vote is given to consensus. If so, notes what it shows about its author. */
    boolean admit(PeerId from, Vote vote) {
        if (isTooFarAhead(vote)) {
            return false;
        }
        keyGuard.accept(vote);
        if (isAuthor(from, vote)) {
            context.repair().onVote(from, vote.subject());
            if (vote.subject().kind() == VoteKind.NOTARIZE) {
                context.requests().cancel(from, vote.subject().block());
            }
        }
        return true;
    }

    /**
     * Handles a late vote, which is one whose subject has a certificate already. It cannot change a decision, so it has not been
     * verified.
     *
     * <p>If its author's own node sent it, the connection vouches for it. It then counts as a heartbeat, and shows which certificates
     * the author holds. A false claim causes only a request to that peer.
     */
    public void onLateVote(PeerId from, Vote vote) {
        // consensus.md, Evidence: a vote that contradicts a held one is always verified.
        if (lateVotes.contradicts(vote)) {
            verifyAndCount(from, vote);
            return;
        }
        boolean byAuthor = isAuthor(from, vote);
        if (byAuthor) {
            lateVotes.keep(vote, () -> verifier.vote(vote, context.sets().get()));
        }
        if (needsProof(vote, byAuthor)) {
            verifyAndCount(from, vote);
            return;
        }
        if (peers.validator(from, context.set())
                .filter(vote.validator()::equals)
                .isPresent()) {
            lateVotes.onHeartbeat(vote);
            context.repair().onVote(from, vote.subject());
        }
        if (byAuthor) {
            context.network().afterStep(() -> observer.heard(vote));
        }
    }

    /**
     * Returns whether a late vote is of use and its signature is needed. That is so if it came through another node, which cannot vouch
     * for it, or if it must be forwarded to a peer that is not connected to its author.
     */
    private boolean needsProof(Vote vote, boolean byAuthor) {
        // consensus.md, Silent leaders: a slow or distant validator is always late, and must not be taken for a silent
        // one.
        return lateVotes.isWorthRelaying(vote)
                && (!byAuthor || !notConnectedToAuthor(vote).isEmpty());
    }

    /**
     * Handles a vote whose verification ingress skipped because it expected the quorum to be complete. If there is no certificate yet,
     * the vote is needed after all, and is verified now.
     */
    public void onSurplusVote(PeerId from, Vote vote) {
        if (context.state().holds(vote.subject())) {
            onLateVote(from, vote);
        } else {
            verifyAndCount(from, vote);
        }
    }

    /** Returns whether the vote was valid. */
    private boolean verifyAndCount(PeerId from, Vote vote) {
        VerificationResult<Vote> verdict = verifier.vote(vote, context.sets().get());
        useIfValid(from, verdict, verified -> onVote(from, verified));
        return verdict instanceof VerificationResult.Accepted<Vote>;
    }

    /** Uses what has proved valid, and penalizes the sender of what has proved invalid. */
    public <T> void useIfValid(PeerId from, VerificationResult<T> verdict, Consumer<Verified<T>> use) {
        if (verdict instanceof VerificationResult.Accepted<T> accepted) {
            use.accept(accepted.verified());
        } else if (verdict instanceof VerificationResult.Invalid<T> rejected) {
            context.network().penalize(from, rejected.peerFault(), rejected.reason());
        }
    }

    /** Returns whether a peer is the author of a vote. The validator's index is looked up in the set of the vote's own epoch. */
    private boolean isAuthor(PeerId peer, Vote vote) {
        return context.sets()
                .get()
                .get(vote.subject().round().epoch())
                .flatMap(set -> peers.validator(peer, set))
                .filter(vote.validator()::equals)
                .isPresent();
    }

    private List<PeerId> notConnectedToAuthor(Vote vote) {
        return peers.notConnectedTo(
                vote.validator(), context.set(), vote.subject().round());
    }

    /** Forwards a vote or its proposal. The author sends it to its own peers, so only those that are not connected to it need a copy. */
    void forward(PeerId from, Vote vote, Message message) {
        boolean isOwn = context.state().self().equals(Optional.of(vote.validator()));
        boolean hasBlock = message instanceof Message.ProposalMessage;
        for (PeerId peer : notConnectedToAuthor(vote)) {
            // A peer that is no validator and has sent no status gets no blocks. Otherwise anybody could multiply this
            // node's traffic just by connecting.
            boolean isSilent = peers.status(peer).isEmpty()
                    && peers.validator(peer, context.set()).isEmpty();
            if (peer.equals(from) || (isSilent && hasBlock)) {
                continue;
            }
            Message copy = message;
            if (hasBlock) {
                BlockId block = vote.subject().block();
                context.requests().cancel(peer, block);
                // A peer that is being sent the block already joins it with the leader's vote.
                copy = context.requests().isOnItsWay(peer, block) ? new Message.VoteMessage(vote) : message;
            }
            if (isOwn) {
                context.network().send(peer, copy);
            } else {
                context.network().forward(peer, copy);
            }
        }
    }

    // ---- certificates

    /**
     * Handles the entry certificate that came with a proposal.
     *
     * @param verified present if the certificate is new
     */
    public void onEntry(Input.Received proposal, Optional<Verified<Certificate>> verified) {
        proposal.message()
                .entry()
                .filter(any -> proposal.known())
                .ifPresent(entry -> onRepeatedCertificate(proposal.from(), entry));
        verified.ifPresent(this::onUnsolicitedCertificate);
    }

    /** Handles a verified certificate that did not come with a requested block. */
    public void onUnsolicitedCertificate(Verified<Certificate> certificate) {
        if (!isTooFarAhead(certificate.value())) {
            onCertificate(certificate);
        } else if (context.state().isNear(certificate.value().round())) {
            checkOwnVote(certificate.value());
        }
    }

    /** Gives a verified certificate to consensus, however far ahead it is. */
    public void onCertificate(Verified<Certificate> certificate) {
        checkOwnVote(certificate.value());
        consensus.onCertificate(certificate);
        context.requests().onCertificate();
    }

    private void checkOwnVote(Certificate certificate) {
        context.state().self().flatMap(certificate::voteOf).ifPresent(keyGuard);
    }

    /**
     * Handles a certificate whose subject is certified here already, and which was therefore not verified. The peer's copy may have
     * other signers, whose votes may be evidence or improve an epoch proof.
     */
    public void onRepeatedCertificate(PeerId from, Certificate certificate) {
        lateVotes.contradicting(certificate).forEach(vote -> onLateVote(from, vote));
        // consensus.md, Epoch proofs: valid votes are kept and the loop stops at the first invalid one, so a message
        // wastes at most one signature check.
        for (Vote vote : lateVotes.missingFromProof(certificate)) {
            if (!verifyAndCount(from, vote)) {
                return;
            }
        }
    }

    // ---- consensus.md, Windows: a replica that is far behind

    /** One finalization is always kept, because the blocks that this replica lacks may have none of their own. */
    boolean isTooFarAhead(Certificate certificate) {
        return (certificate.kind() != VoteKind.FINALIZE || context.state().hasWaitingFinalization())
                && isTooFarAhead(certificate.round());
    }

    /** A vote of this replica's own key is kept in every round in which it may still sign, so that it does not contradict that vote. */
    private boolean isTooFarAhead(Vote vote) {
        Round round = vote.subject().round();
        ConsensusState state = context.state();
        return isTooFarAhead(round) && !(state.isNear(round) && state.self().equals(Optional.of(vote.validator())));
    }

    /**
     * Returns whether this replica is far from applying a round. Anybody can replay all certificates of an epoch, and a replica that is
     * behind would otherwise keep each one. It gets those that it needs together with their blocks.
     */
    private boolean isTooFarAhead(Round round) {
        ConsensusState state = context.state();
        long view = round.view().number();
        if (!round.epoch().equals(state.round().epoch())
                || view - state.finalized().view().number() <= ConsensusConfig.WINDOW
                || !state.certificates(round.view()).isEmpty()) {
            return false;
        }
        if (state.highestFinalization().number() - view > ConsensusConfig.WINDOW) {
            return true;
        }
        return state.knownViews() >= MAX_VIEWS_WHILE_BEHIND
                && (state.hasWaitingFinalization()
                        || context.catchUp()
                                .target(state.head().height(), context.set())
                                .isPresent());
    }
}
