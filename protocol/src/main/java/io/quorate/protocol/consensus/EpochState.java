package io.quorate.protocol.consensus;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.EpochRules;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.CoreInvariant;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The state of one epoch: its rules, its validator set, its leader schedule, and the state of its views. */
final class EpochState {
    private final EpochStart start;
    private final EpochRules rules;
    private Optional<ValidatorIndex> self;
    private final LeaderSchedule schedule;
    private final TreeMap<View, ViewState> views = new TreeMap<>();
    private View current = View.ZERO;
    private View finalized = View.ZERO;
    private Optional<Certificate> entry = Optional.empty();

    EpochState(EpochStart start, EpochRules rules, Optional<PublicKey> key) {
        this.start = start;
        this.rules = rules;
        this.self = key.flatMap(start.set()::indexOf);
        this.schedule = LeaderSchedule.of(
                start.block().hash(),
                start.set().validators().stream().map(Validator::leaderWeight).toList());
    }

    EpochStart start() {
        return start;
    }

    Parameters parameters() {
        return rules.parameters();
    }

    /** Returns whether this node can execute the blocks of this epoch. If not, it takes no part in it. */
    boolean isSupported() {
        return rules.isSupported();
    }

    Epoch epoch() {
        return start.epoch();
    }

    ValidatorSet set() {
        return start.set();
    }

    Optional<ValidatorIndex> self() {
        return self;
    }

    /** Makes this replica a validator, if its key becomes known only during the epoch. */
    void voteWith(PublicKey key) {
        self = set().indexOf(key);
    }

    ValidatorIndex leader(View view) {
        return schedule.leader(view);
    }

    boolean leads(View view) {
        return self.isPresent() && self.get().equals(leader(view));
    }

    View current() {
        return current;
    }

    Round round() {
        return new Round(epoch(), current);
    }

    Round round(View view) {
        return new Round(epoch(), view);
    }

    /** Returns the certificate with which this replica entered the current view. */
    Optional<Certificate> entry() {
        return entry;
    }

    void enter(View view, Optional<Certificate> by) {
        CoreInvariant.VIEW_RISES.require(view.isAfter(current), view);
        views.subMap(current, view).values().forEach(ViewState::forgetProposal);
        current = view;
        entry = by;
    }

    /** Frees the proposals when the epoch ends. From now on its state serves only to find evidence. */
    void end() {
        views.values().forEach(ViewState::forgetProposal);
    }

    /** Returns the view of the highest finalization that was applied, which is 0 at the start of the epoch. */
    View finalized() {
        return finalized;
    }

    /** Sets the highest finalized view, and drops the views below the window. */
    void finalize(View view) {
        CoreInvariant.FINALIZED_VIEW_RISES.require(!view.isBefore(finalized), view);
        finalized = view;
        // One window of views below finality is kept, because a further vote may still prove an equivocation there.
        View keep = view.number() > ConsensusConfig.WINDOW ? view.plus(-ConsensusConfig.WINDOW) : View.ZERO;
        views.headMap(keep, false).clear();
    }

    /**
     * Returns the highest closed view. A view is closed if it is final or below the window, and this replica then signs
     * nothing in it.
     */
    View closed() {
        View left = new View(Math.max(0, current.number() - ConsensusConfig.WINDOW - 1));
        return left.isAfter(finalized) ? left : finalized;
    }

    /** Returns whether votes and proposals of a view are accepted. See consensus.md, Windows. */
    boolean admits(View view) {
        return keeps(view) && Math.abs(view.number() - current.number()) <= ConsensusConfig.WINDOW;
    }

    /**
     * Returns whether the votes of a view are still compared for equivocation. They are above finality, and for one
     * window below it.
     */
    boolean keeps(View view) {
        return view.number() >= 1 && view.number() > finalized.number() - ConsensusConfig.WINDOW;
    }

    ViewState view(View view) {
        return views.computeIfAbsent(view, v -> new ViewState(v, set()));
    }

    /** Returns the number of known views. */
    int size() {
        return views.size();
    }

    Optional<ViewState> known(View view) {
        return Optional.ofNullable(views.get(view));
    }

    /** Returns the known views above the highest finalization, lowest first. */
    Collection<ViewState> undecided() {
        return views.tailMap(finalized, false).values();
    }

    /** Returns the known views above the highest finalization, highest first. */
    Collection<ViewState> undecidedNewestFirst() {
        return views.tailMap(finalized, false).descendingMap().values();
    }

    /** Returns the known views above the highest finalization up to a view, that one included. */
    Collection<ViewState> undecidedUpTo(View view) {
        return views.subMap(finalized, false, view, true).values();
    }

    /** Returns a copy of the undecided views whose votes and proposals are accepted, lowest first. */
    Collection<ViewState> open() {
        List<ViewState> open = new ArrayList<>();
        for (ViewState state : after(closed())) {
            if (!admits(state.view())) {
                break;
            }
            open.add(state);
        }
        return open;
    }

    /** Returns the past views within a window below the current one, lowest first. */
    Collection<ViewState> pastViews() {
        View lowest = current.number() > ConsensusConfig.WINDOW ? current.plus(-ConsensusConfig.WINDOW) : View.ZERO;
        return views.subMap(lowest, current).values();
    }

    /** Returns the known views from {@code view} on, lowest first. */
    Collection<ViewState> from(View view) {
        return views.tailMap(view, true).values();
    }

    /** Returns the known views after {@code view}, lowest first. */
    Collection<ViewState> after(View view) {
        return views.tailMap(view, false).values();
    }

    boolean isNullified(View view) {
        return known(view).map(ViewState::isNullified).orElse(false);
    }

    /** Returns the block of a view for which this replica holds a notarization or finalization. */
    Optional<BlockId> certifiedBlock(View view) {
        if (view.number() == 0) {
            // consensus.md, Propose: view 0 stands for the last block of the previous epoch, which is final and needs
            // no certificate.
            return Optional.of(start.block());
        }
        return known(view)
                .flatMap(ViewState::blockCertificate)
                .map(certificate -> certificate.subject().block());
    }

    /** Returns whether a proposal names the very block of its parent view. See consensus.md, Epochs. */
    boolean isProposedAgain(BlockProposal proposal) {
        VoteSubject proposed = proposal.vote().subject();
        return certifiedBlock(proposed.parentView()).equals(Optional.of(proposed.block()));
    }

    /** Returns the notarized blocks of past views that are not final yet, as far as they are held. */
    List<Block> inFlight(BlockTree tree) {
        List<Block> blocks = new ArrayList<>();
        for (ViewState state : open()) {
            Optional<Certificate> notarization = state.certificate(VoteKind.NOTARIZE);
            if (state.view().isBefore(current) && notarization.isPresent()) {
                tree.get(notarization.get().subject().block()).ifPresent(blocks::add);
            }
        }
        return blocks;
    }

    /** Returns whether validators have more power than the Byzantine ones can have. */
    boolean includesHonest(Signers validators) {
        return set().powerOf(validators).compareTo(set().total().toleratedByzantine()) > 0;
    }

    /** Returns the parent view if it has no notarization or finalization, or else a later view before the child without a nullification. */
    Optional<View> missingCertificate(View parent, View child) {
        return certifiedBlock(parent).isEmpty() ? Optional.of(parent) : missingNullification(parent, child);
    }

    /** Returns the highest view strictly between {@code parent} and {@code child} without a nullification. */
    private Optional<View> missingNullification(View parent, View child) {
        for (View view = child.plus(-1); view.isAfter(parent); view = view.plus(-1)) {
            if (!isNullified(view)) {
                return Optional.of(view);
            }
        }
        return Optional.empty();
    }

    /** Returns whether a header is that of the epoch's last block. See consensus.md, Epochs. */
    boolean isLast(BlockHeader header) {
        return header.epoch().equals(epoch()) && isLastAt(header.time());
    }

    boolean isLastAt(BlockTime time) {
        return !start.time().plus(parameters().epochDuration()).isAfter(time);
    }

    /** Returns the held certificates of a view, in the order of their kinds. */
    List<Certificate> certificates(View view) {
        return known(view).stream()
                .flatMap(state -> Arrays.stream(VoteKind.values()).flatMap(kind -> state.certificate(kind).stream()))
                .toList();
    }
}
