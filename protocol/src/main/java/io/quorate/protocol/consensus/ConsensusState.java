package io.quorate.protocol.consensus;

import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Phase;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.ViewHoldings;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.Waiting;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * A read-only window on the live state of consensus, for gossip and monitoring. Only the replica's thread may use it.
 */
public final class ConsensusState {
    private final EpochState epoch;
    private final BlockTree tree;
    private final Finalizer finalizer;
    private final Pacemaker pacemaker;

    ConsensusState(EpochState epoch, BlockTree tree, Finalizer finalizer, Pacemaker pacemaker) {
        this.epoch = epoch;
        this.tree = tree;
        this.finalizer = finalizer;
        this.pacemaker = pacemaker;
    }

    public Round round() {
        return epoch.round();
    }

    /** Returns the leader of the current view, or of the first view if consensus has not started. */
    public ValidatorIndex leader() {
        return epoch.leader(epoch.current().number() == 0 ? View.ZERO.next() : epoch.current());
    }

    /** Returns the leader of a round, or nothing if proposals of that round are not accepted now. */
    public Optional<ValidatorIndex> leader(Round round) {
        return isNear(round) ? Optional.of(epoch.leader(round.view())) : Optional.empty();
    }

    /** Returns this replica's index in the current validator set, if it is a validator. */
    public Optional<ValidatorIndex> self() {
        return epoch.self();
    }

    public EpochStart epoch() {
        return epoch.start();
    }

    /** Returns the parameters of the current epoch. */
    public Parameters parameters() {
        return epoch.parameters();
    }

    /** Returns whether a block with this time would be the last of the current epoch. */
    public boolean endsEpoch(BlockTime time) {
        return epoch.isLastAt(time);
    }

    /** Returns the certificate with which this replica entered the current view. */
    public Optional<Certificate> entry() {
        return epoch.entry();
    }

    /** Returns the proposal of the current view, if this replica has voted for it. */
    public Optional<BlockProposal> proposal() {
        return epoch.known(epoch.current())
                .filter(state -> state.own().containsKey(VoteKind.NOTARIZE))
                .flatMap(ViewState::proposal);
    }

    /** Returns the highest finalized block. */
    public Block head() {
        return tree.head();
    }

    /** Returns the head, or a block above it. */
    public Optional<Block> block(BlockId id) {
        return tree.get(id);
    }

    /** Returns whether a block is held: the finalized head, or one above it. */
    public boolean holds(BlockId id) {
        return tree.holds(id);
    }

    /** Returns whether a block above the finalized head is held, and all blocks between them. */
    public boolean holdsAllUpTo(BlockId id) {
        return !tree.path(id).blocks().isEmpty();
    }

    /** Returns the notarized blocks of past views that are not final yet. */
    public List<Block> inFlight() {
        return epoch.inFlight(tree);
    }

    /**
     * Returns the blocks above the head that are also in the journal, because this replica voted for them or holds a
     * certificate.
     */
    public List<Block> journaled() {
        return tree.journaled();
    }

    /** Returns the round of the highest finalization that was applied. */
    public Round finalized() {
        return epoch.round(epoch.finalized());
    }

    /** Returns the view of the highest known finalization, whether its blocks are here or not. */
    public View highestFinalization() {
        return finalizer.highest(epoch);
    }

    /** Returns whether a finalization waits for its blocks. */
    public boolean hasWaitingFinalization() {
        return finalizer.target().isPresent();
    }

    /** Returns whether a round is near the current one, so that this replica may still sign in it. */
    public boolean isNear(Round round) {
        return round.epoch().equals(epoch.epoch()) && epoch.admits(round.view());
    }

    /** Returns the number of views of which votes or certificates are held. */
    public int knownViews() {
        return epoch.size();
    }

    /**
     * Returns the highest closed round. A round is closed if it is final or below the window, and this replica then
     * signs nothing in it.
     */
    public Round closed() {
        return epoch.round(epoch.closed());
    }

    /** Returns whether a certificate with this subject is held. */
    public boolean holds(VoteSubject subject) {
        return subject.round().epoch().equals(epoch.epoch())
                && epoch.known(subject.view())
                        .flatMap(state -> state.certificate(subject.kind()))
                        .map(certificate -> certificate.subject().equals(subject))
                        .orElse(false);
    }

    /** Returns the held certificates of a view of this epoch. */
    public List<Certificate> certificates(View view) {
        return epoch.certificates(view);
    }

    /** Returns the held certificates from the highest {@linkplain #closed closed} view on, lowest view first. */
    public List<Certificate> recentCertificates() {
        return epoch.from(epoch.closed()).stream()
                .flatMap(state -> epoch.certificates(state.view()).stream())
                .toList();
    }

    /**
     * Returns this replica's votes in the current view, after its finalize of the previous view if that has no
     * certificate.
     */
    public List<Vote> openVotes() {
        List<Vote> votes = new ArrayList<>();
        previousView()
                .filter(state -> state.certificate(VoteKind.FINALIZE).isEmpty())
                .map(state -> state.own().get(VoteKind.FINALIZE))
                .ifPresent(votes::add);
        epoch.known(epoch.current()).ifPresent(state -> votes.addAll(state.own().values()));
        return votes;
    }

    /** Returns whether a vote of this replica shows its peers that it has entered the current view. */
    public boolean hasShownViewByVote() {
        return previousView()
                        .filter(state -> state.own().containsKey(VoteKind.FINALIZE))
                        .isPresent()
                || epoch.known(epoch.current())
                        .filter(state -> !state.own().isEmpty())
                        .isPresent();
    }

    private Optional<ViewState> previousView() {
        return epoch.current().isAfter(View.ZERO) ? epoch.known(epoch.current().plus(-1)) : Optional.empty();
    }

    /** Returns whether validators are voting in the current view, or should be because half of its timer has passed. */
    public boolean awaitsVotes() {
        Phase phase = phase();
        return phase == Phase.VOTING || phase == Phase.PROPOSING;
    }

    /** Returns the length of the view timer. */
    public Duration viewTimer() {
        return pacemaker.viewTimer();
    }

    /** Returns whether this node can execute the blocks of the current epoch. If not, it requests nothing. */
    public boolean isSupported() {
        return epoch.isSupported();
    }

    /** Returns the held votes of a view of this epoch. */
    public List<Vote> votes(View view) {
        List<Vote> votes = new ArrayList<>();
        epoch.known(view)
                .ifPresent(state -> state.tally().holdings().forEach(holding -> {
                    Signers voters = holding.voters();
                    for (int i = voters.nextAfter(-1); i >= 0; i = voters.nextAfter(i)) {
                        state.tally()
                                .voteOf(new ValidatorIndex(i), holding.subject())
                                .ifPresent(votes::add);
                    }
                }));
        return votes;
    }

    /**
     * Returns the held votes of one validator in views above both the highest finalization and {@code above}, lowest
     * view first. It stops after the view in which {@code limit} is reached, so it may return a few more.
     */
    public List<Vote> votesOf(ValidatorIndex validator, Round above, int limit) {
        List<Vote> votes = new ArrayList<>();
        if (above.epoch().isAfter(epoch.epoch())) {
            return votes;
        }
        View from = above.epoch().equals(epoch.epoch()) && above.view().isAfter(epoch.finalized())
                ? above.view()
                : epoch.finalized();
        for (ViewState state : epoch.after(from)) {
            if (votes.size() >= limit) {
                break;
            }
            votes.addAll(state.votesOf(validator));
        }
        return votes;
    }

    /**
     * Returns a summary of the votes and certificates of up to {@code limit} views above the highest finalization,
     * lowest first. If there are more, the newest views up to the current one are preferred to later views, because one
     * Byzantine validator can fill all of those.
     */
    public List<ViewHoldings> holdings(int limit) {
        Deque<ViewHoldings> holdings = new ArrayDeque<>();
        for (ViewState state : epoch.undecidedNewestFirst()) {
            if (holdings.size() == limit) {
                break;
            }
            if (!state.view().isAfter(epoch.current())) {
                holdings.addFirst(state.holdings(tree::holds));
            }
        }
        View last = epoch.current().isAfter(epoch.finalized()) ? epoch.current() : epoch.finalized();
        for (ViewState state : epoch.after(last)) {
            if (holdings.size() == limit) {
                break;
            }
            holdings.addLast(state.holdings(tree::holds));
        }
        return List.copyOf(holdings);
    }

    /** Returns what the replica does in its current view, for monitoring. */
    public Phase phase() {
        if (epoch.current().number() == 0) {
            return Phase.IDLE;
        }
        Optional<ViewState> before = previousView();
        Optional<ViewState> current = epoch.known(epoch.current());
        if (current.map(state -> state.proposal().isPresent()
                        || state.sent(VoteKind.NULLIFY)
                        || state.tally().voters(VoteKind.NOTARIZE).count() > 0)
                .orElse(false)) {
            return Phase.VOTING;
        }
        if (current.map(ViewState::isPastHalfTime).orElse(false)) {
            return Phase.PROPOSING;
        }
        boolean committing = before.isPresent()
                && before.get().view().isAfter(epoch.finalized())
                && before.get().certificate(VoteKind.NOTARIZE).isPresent();
        if (committing) {
            return Phase.COMMITTING;
        }
        return epoch.current().number() - epoch.finalized().number() == 1 ? Phase.FINALIZED : Phase.IDLE;
    }

    /** Returns what the current view waits for. */
    public Waiting waitingFor() {
        if (epoch.current().number() == 0) {
            return new Waiting.Start();
        }
        ViewState state = epoch.view(epoch.current());
        VoteKind kind = state.sent(VoteKind.NULLIFY) ? VoteKind.NULLIFY : VoteKind.NOTARIZE;
        if (kind == VoteKind.NOTARIZE && state.proposal().isEmpty()) {
            return new Waiting.Leader(leader());
        }
        Signers voters = state.tally().voters(kind);
        List<ValidatorIndex> missing = epoch.set().indexes().stream()
                .filter(index -> !voters.contains(index))
                .toList();
        return new Waiting.Votes(
                kind, missing, epoch.set().powerOf(voters), epoch.set().total().leastQuorum());
    }
}
