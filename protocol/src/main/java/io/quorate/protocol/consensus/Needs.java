package io.quorate.protocol.consensus;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Derives what a replica needs from what it holds (consensus.md, Needs). The result does not depend on whether the
 * replica votes, so a full node fetches all that a validator behind it may ask for. Nothing is remembered, so no
 * message can displace a need.
 */
final class Needs {
    /** Past views add no needs beyond this number. An honest node holds each of their items, so the others follow. */
    private static final int MAX_OF_PAST_VIEWS = 8;

    /** So many blocks of the window above the last final view are fetched at once. A node that lacks more also fetches ranges. */
    private static final int BLOCKS_FETCHED_TOGETHER = 8;

    private final EpochState epoch;
    private final BlockTree tree;
    private final Predicate<BlockId> isFinal;
    private final List<Need> found = new ArrayList<>();

    /** The parent views of the proposals that lack no certificate. Neither does an earlier proposal on such a parent. */
    private final Set<View> justifiedParents = new TreeSet<>();

    private Needs(EpochState epoch, BlockTree tree, Predicate<BlockId> isFinal) {
        this.epoch = epoch;
        this.tree = tree;
        this.isFinal = isFinal;
    }

    /**
     * Returns the missing blocks and certificates. An item may be listed several times.
     *
     * @param finalizations those that wait for their blocks
     * @param finalized the view of the highest finalization that is held
     */
    static List<Need> of(
            EpochState epoch,
            BlockTree tree,
            Predicate<BlockId> isFinal,
            List<Certificate> finalizations,
            View finalized) {
        Needs needs = new Needs(epoch, tree, isFinal);
        needs.addPastViews(finalized);
        finalizations.forEach(needs::addBlocksOf);
        needs.addFinalization(finalized);
        needs.addProposals(finalized);
        needs.addLowestSupportedBlocks();
        needs.addSupportedBlocks(epoch.view(epoch.current()));
        needs.addNotarizationOfFinalView();
        return needs.found;
    }

    /** The view before the current one has a certificate, so every gap ends at one. */
    private void addPastViews(View finalized) {
        BlockId examined = tree.head().id();
        View next = finalized.next();
        for (ViewState state : epoch.after(finalized)) {
            if (!state.view().isBefore(epoch.current()) || found.size() >= MAX_OF_PAST_VIEWS) {
                break;
            }
            Optional<Certificate> notarization = state.blockCertificate();
            if (notarization.isPresent() || state.isNullified()) {
                addCertificates(next, state.view());
                next = state.view().next();
            }
            if (notarization.isPresent() && found.size() < MAX_OF_PAST_VIEWS) {
                BlockId block = notarization.get().subject().block();
                // A child lacks only what its parent lacks, so a long chain is not walked once for each of its blocks.
                if (!isHeldChildOf(examined, block)) {
                    addBlocksOf(notarization.get());
                }
                examined = block;
            }
        }
    }

    private void addCertificates(View from, View before) {
        for (View view = from; view.isBefore(before) && found.size() < MAX_OF_PAST_VIEWS; view = view.next()) {
            addCertificate(view);
        }
    }

    private boolean isHeldChildOf(BlockId parent, BlockId child) {
        Optional<Block> held = tree.get(child);
        return held.isPresent() && held.get().header().parent().equals(parent);
    }

    private void addBlocksOf(Certificate certificate) {
        tree.path(certificate.subject().block())
                .missing()
                .ifPresent(id -> addBlock(id, Optional.of(certificate), certificate.signers()));
    }

    /**
     * The lowest view stands for all, because it does not change while views pass, and peers answer with later ones.
     */
    private void addFinalization(View finalized) {
        for (ViewState state : epoch.after(finalized)) {
            if (state.blockCertificate().isPresent() && !state.isNullified()) {
                found.add(new Need.OfRound(
                        epoch.round(state.view()),
                        Need.Part.FINALIZATION,
                        state.blockCertificate().get().signers()));
                return;
            }
        }
    }

    /** Proposals of past views count too, because their leaders will build on the same certificates again. */
    private void addProposals(View finalized) {
        List<ViewState> newestFirst = new ArrayList<>(epoch.open());
        Collections.reverse(newestFirst);
        for (ViewState state : newestFirst) {
            if (state.view().isAfter(epoch.current()) || state.invalid()) {
                continue;
            }
            for (VoteSubject proposal : state.tally().subjectsOf(epoch.leader(state.view()), VoteKind.NOTARIZE)) {
                if (!proposal.parentView().isBefore(finalized)) {
                    addProposal(proposal);
                }
            }
        }
    }

    private void addProposal(VoteSubject proposal) {
        if (!justifiedParents.contains(proposal.parentView())) {
            epoch.missingCertificate(proposal.parentView(), proposal.view())
                    .ifPresentOrElse(this::addCertificate, () -> justifiedParents.add(proposal.parentView()));
        }
        if (proposal.view().equals(epoch.current()) && !tree.holds(proposal.block())) {
            addBlock(proposal.block(), Optional.empty(), leader());
        }
    }

    private void addLowestSupportedBlocks() {
        int limit = found.size() + BLOCKS_FETCHED_TOGETHER;
        for (ViewState state : epoch.undecidedUpTo(epoch.finalized().plus(ConsensusConfig.WINDOW))) {
            if (found.size() >= limit) {
                break;
            }
            addSupportedBlocks(state);
        }
    }

    /**
     * Adds the blocks of a view for which an honest validator has voted. Any of them may be a parent of the next block, even if an
     * attacker hides its notarization. The searches for them run side by side, so that together they cost the time of one.
     */
    private void addSupportedBlocks(ViewState state) {
        Optional<Certificate> certificate = state.blockCertificate();
        if (certificate.isPresent()) {
            BlockId block = certificate.get().subject().block();
            if (!tree.holds(block)) {
                addBlock(block, certificate, certificate.get().signers());
            }
            return;
        }
        for (Status.VoteHoldings votes : state.tally().holdings()) {
            VoteSubject subject = votes.subject();
            if (subject.kind() == VoteKind.NOTARIZE
                    && !tree.holds(subject.block())
                    && epoch.includesHonest(votes.voters())) {
                addBlock(subject.block(), Optional.empty(), votes.voters());
            }
        }
    }

    /** A finalization can overtake the notarization of its view, which the examination of a fork needs. */
    private void addNotarizationOfFinalView() {
        epoch.known(epoch.finalized())
                .filter(state -> state.certificate(VoteKind.NOTARIZE).isEmpty())
                .flatMap(ViewState::blockCertificate)
                .ifPresent(held -> found.add(new Need.OfRound(held.round(), Need.Part.NOTARIZATION, held.signers())));
    }

    /** Returns the leader of the current view, who must hold what it builds on. */
    private Signers leader() {
        return Signers.none(epoch.set().size()).with(epoch.leader(epoch.current()));
    }

    private void addCertificate(View view) {
        found.add(new Need.OfRound(epoch.round(view), Need.Part.CERTIFICATE, leader()));
    }

    private void addBlock(BlockId block, Optional<Certificate> certificate, Signers holders) {
        if (!isFinal.test(block)) {
            found.add(new Need.OfBlock(block, certificate, holders));
        }
    }
}
