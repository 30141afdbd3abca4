package io.quorate.protocol.consensus;

import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Phase;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status.ViewHoldings;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.Waiting;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** A read-only, live view of the consensus state, for gossip and monitoring. Use it on the replica's thread only. */
public final class ConsensusState {
    private final EpochState epoch;
    private final BlockTree tree;
    private final Optional<Certificate> entry;

    ConsensusState(EpochState epoch, BlockTree tree, Optional<Certificate> entry) {
        this.epoch = epoch;
        this.tree = tree;
        this.entry = entry;
    }

    public Round round() {
        return epoch.round();
    }

    /** The leader of the current view; before the start, that of the first view. */
    public ValidatorIndex leader() {
        return epoch.leader(epoch.current().number() == 0 ? View.ZERO.next() : epoch.current());
    }

    /** The leader of a round; empty if proposals of that round are not accepted now. */
    public Optional<ValidatorIndex> leader(Round round) {
        return round.epoch().equals(epoch.epoch()) && epoch.admits(round.view())
                ? Optional.of(epoch.leader(round.view()))
                : Optional.empty();
    }

    /** This replica's index in the current set, if it is in it. */
    public Optional<ValidatorIndex> self() {
        return epoch.self();
    }

    public EpochStart epoch() {
        return epoch.start();
    }

    /** Whether a block with this time would be the last of the current epoch. */
    public boolean endsEpoch(BlockTime time) {
        return epoch.isLastAt(time);
    }

    /** The certificate with which this replica entered the current view. */
    public Optional<Certificate> entry() {
        return entry;
    }

    /** The highest finalized block. */
    public Block head() {
        return tree.head();
    }

    /** The head, or a block above it. */
    public Optional<Block> block(BlockId id) {
        return tree.get(id);
    }

    /**
     * The blocks above the head that are also in the journal, because this replica voted for them or holds a
     * certificate.
     */
    public List<Block> journaled() {
        return tree.journaled();
    }

    /** The round of the highest finalization that was applied. */
    public Round finalized() {
        return epoch.round(epoch.finalized());
    }

    /** The highest round in which this replica signs nothing any more: it is final, or below the window. */
    public Round closed() {
        return epoch.round(epoch.closed());
    }

    /** Whether a certificate with this subject is held. */
    public boolean holds(Subject subject) {
        return subject.round().epoch().equals(epoch.epoch())
                && epoch.known(subject.view())
                        .flatMap(state -> state.certificate(subject.kind()))
                        .map(certificate -> certificate.subject().equals(subject))
                        .orElse(false);
    }

    /** The held certificates of a view of this epoch. */
    public List<Certificate> certificates(View view) {
        return epoch.certificates(view);
    }

    /** The held certificates from the view of the highest finalization on, lowest view first. */
    public List<Certificate> certificates() {
        return certificatesFrom(epoch.finalized());
    }

    /** The held certificates from the highest {@linkplain #closed closed} view on, lowest view first. */
    public List<Certificate> recentCertificates() {
        return certificatesFrom(epoch.closed());
    }

    private List<Certificate> certificatesFrom(View view) {
        return epoch.from(view).stream()
                .flatMap(state -> epoch.certificates(state.view()).stream())
                .toList();
    }

    /** This replica's own votes above the highest finalization, lowest view first. */
    public List<Vote> ownVotes() {
        return epoch.undecided().stream()
                .flatMap(state -> state.own().values().stream())
                .toList();
    }

    /** The held votes of a view of this epoch. */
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
     * The held votes of one validator in views above both the highest finalization and {@code above}, lowest view
     * first. It stops after the view in which {@code limit} is reached, so it may return a few more.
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
     * The votes and certificates held of up to {@code limit} views above the highest finalization, lowest first. The
     * newest views up to the current one come before later ones, since one validator can vote in all of those.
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

    /** What the replica does in its current view, for monitoring. */
    public Phase phase() {
        if (epoch.current().number() == 0) {
            return Phase.IDLE;
        }
        Optional<ViewState> before = epoch.known(epoch.current().plus(-1));
        Optional<ViewState> current = epoch.known(epoch.current());
        if (current.map(state -> state.proposal().isPresent()
                        || state.sent(VoteKind.NULLIFY)
                        || state.tally().voters(VoteKind.NOTARIZE).count() > 0)
                .orElse(false)) {
            return Phase.VOTING;
        }
        if (current.map(ViewState::leaderTimedOut).orElse(false)) {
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

    /** What the current view waits for. */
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
