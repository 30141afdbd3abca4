package io.quorate.simulator.cluster;

import io.quorate.protocol.memory.JournalIndex;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that a node's disk has the certificates and blocks that justify a vote. Reads the stores directly,
 * independently of the replica. See consensus.md, Persist before send.
 */
public record VotePrerequisites(Supplier<JournalIndex> journal, MemoryBlockStore store) {
    /** Throws a {@link Violation} if the disk lacks something that a vote of the node needs. */
    public void checkVote(int node, VoteSubject vote) {
        if (isDecided(vote.round())) {
            return;
        }
        if (vote.kind() == VoteKind.FINALIZE) {
            if (!journal.get().certificates().contains(vote.as(VoteKind.NOTARIZE))) {
                throw lacking(node, vote, "the notarization that it finalizes");
            }
            return;
        }
        if (!hasEntryCertificate(vote.round())) {
            throw lacking(node, vote, "the certificate that let it enter the view");
        }
        if (vote.kind() == VoteKind.NOTARIZE) {
            checkParent(node, vote);
            checkGap(node, vote);
        }
    }

    /**
     * Throws a {@link Violation} if the disk lacks something that the node needs to report a final block to clients.
     */
    public void checkReport(int node, Block block, Optional<Certificate> finalization, Predicate<Vote> own) {
        if (store.isDurable(block.id())) {
            return;
        }
        if (journal.get().block(block.id()).isEmpty()) {
            throw lackingToReport(node, block, "the block");
        }
        if (finalization.filter(certificate -> !isDecided(certificate.round())).stream()
                .flatMap(certificate -> certificate.votes().stream())
                .anyMatch(vote -> own.test(vote) && !journal.get().isDurable(vote.subject()))) {
            throw lackingToReport(node, block, "its own vote of the finalization");
        }
    }

    private static Violation lacking(int node, VoteSubject vote, String what) {
        return new Violation(
                Invariant.DURABLE_PREREQUISITES, "node " + node + " sent " + vote + ", and its disk lacks " + what);
    }

    private static Violation lackingToReport(int node, Block block, String what) {
        return new Violation(
                Invariant.DURABILITY, "node " + node + " reported " + block + ", and its disk lacks " + what);
    }

    /**
     * The height down to which a power loss may take the node. The blocks above it have finalizations of their own that
     * are not durable yet. Empty if there are none: then the node may lose nothing that it reported.
     */
    public Optional<Height> fallbackHeight() {
        Height height = store.height();
        for (int left = store.unsynced(); left > 0 && awaitsSync(height); left--) {
            height = new Height(height.number() - 1);
        }
        return Optional.of(height).filter(store.height()::isAfter);
    }

    private boolean awaitsSync(Height height) {
        return store.finalization(height)
                .filter(finalization -> !isDecided(finalization.round()))
                .isPresent();
    }

    /** Whether the disk has a finalization of this round or a later one. Certificates of such rounds may be dropped. */
    boolean isDecided(Round round) {
        return !round.isAfter(journal.get().floor())
                || journal.get().certificates().descendingSet().stream()
                        .takeWhile(subject -> !round.isAfter(subject.round()))
                        .anyMatch(subject -> subject.kind() == VoteKind.FINALIZE)
                || stored().filter(subject -> !round.isAfter(subject.round())).isPresent();
    }

    private Optional<VoteSubject> stored() {
        return store.durable().flatMap(Commit::finalization).map(certificate -> certificate.subject());
    }

    /** Whether the disk has the certificate with which the node entered the view. */
    private boolean hasEntryCertificate(Round round) {
        Round before = new Round(round.epoch(), round.view().plus(-1));
        return before.view().number() == 0 ? begun(round.epoch()) : !of(before).isEmpty() || isStored(before);
    }

    /** Whether the disk has the finalization that began an epoch. The first epoch begins with the genesis. */
    private boolean begun(Epoch epoch) {
        boolean first = epoch.number() == 1;
        return first
                || store.durable().flatMap(Commit::next).isPresent()
                || store.durable()
                        .filter(commit -> commit.block().header().epoch().equals(epoch))
                        .isPresent()
                || journal.get().certificates().stream()
                        .anyMatch(subject -> subject.kind() == VoteKind.FINALIZE
                                && subject.round().epoch().next().equals(epoch));
    }

    private void checkParent(int node, VoteSubject vote) {
        Optional<Block> block = journal.get().block(vote.block());
        if (block.isEmpty()) {
            if (store.isDurable(vote.block())) {
                return;
            }
            throw lacking(node, vote, "the block");
        }
        View view = vote.parentView();
        if (view.number() == 0) {
            return;
        }
        BlockId parent = block.get().header().parent();
        Round round = new Round(vote.round().epoch(), view);
        boolean there = isStored(round)
                || of(round).stream()
                        .anyMatch(subject -> subject.kind() != VoteKind.NULLIFY
                                && (subject.block().equals(parent)
                                        || subject.block().equals(vote.block())));
        if (!there) {
            throw lacking(node, vote, "a certificate of its parent in view " + view);
        }
    }

    private void checkGap(int node, VoteSubject vote) {
        if (!vote.view().isAfter(vote.parentView().next())) {
            return;
        }

        // Read once: without finality a gap has thousands of views.
        Set<VoteSubject> restored = since(
                        new Round(vote.round().epoch(), vote.parentView().next()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        for (View view = vote.view().plus(-1); view.isAfter(vote.parentView()); view = view.plus(-1)) {
            Round round = new Round(vote.round().epoch(), view);
            if (!restored.contains(VoteSubject.nullify(round))) {
                throw lacking(node, vote, "the nullification of view " + view);
            }
        }
    }

    private boolean isStored(Round round) {
        return stored().filter(subject -> subject.round().equals(round)).isPresent();
    }

    private List<VoteSubject> of(Round round) {
        return since(round).filter(subject -> subject.round().equals(round)).toList();
    }

    /**
     * The certificates from a round on that a restart restores: from the journal, and up to its floor from the store.
     */
    private Stream<VoteSubject> since(Round first) {
        Round floor = journal.get().floor();
        Stream<VoteSubject> archived = first.isAfter(floor)
                ? Stream.empty()
                : store.durableCertificates().filter(subject -> !subject.round().isAfter(floor));
        return Stream.concat(journal.get().certificates().stream(), archived)
                .filter(subject -> !first.isAfter(subject.round()));
    }
}
