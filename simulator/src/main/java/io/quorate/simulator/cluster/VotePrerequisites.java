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
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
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
    /** Describes what is missing on the disk for a vote of the node, if something is. */
    public Optional<String> lacking(Subject vote) {
        if (isDecided(vote.round())) {
            return Optional.empty();
        }
        return switch (vote.kind()) {
            case FINALIZE -> {
                Subject notarization = vote.as(VoteKind.NOTARIZE);
                yield journal.get().certificates().contains(notarization)
                        ? Optional.empty()
                        : Optional.of("the notarization that it finalizes");
            }
            case NULLIFY -> entry(vote.round());
            case NOTARIZE -> entry(vote.round()).or(() -> parent(vote)).or(() -> gap(vote));
        };
    }

    /** Describes what is missing on the disk to report a final block to clients, if something is. */
    public Optional<String> lackingToReport(Block block, Optional<Certificate> finalization, Predicate<Vote> own) {
        if (store.isDurable(block.id())) {
            return Optional.empty();
        }
        if (journal.get().block(block.id()).isEmpty()) {
            return Optional.of("the block");
        }
        return finalization.filter(certificate -> !isDecided(certificate.round())).stream()
                .flatMap(certificate -> certificate.votes().stream())
                .filter(vote -> own.test(vote) && !journal.get().isDurable(vote.subject()))
                .findFirst()
                .map(vote -> "its own vote of the finalization");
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

    private Optional<Subject> stored() {
        return store.durable().flatMap(Commit::finalization).map(certificate -> certificate.subject());
    }

    /** Checks for the certificate with which the node entered the view. */
    private Optional<String> entry(Round round) {
        Round before = new Round(round.epoch(), round.view().plus(-1));
        boolean there =
                before.view().number() == 0 ? begun(round.epoch()) : !of(before).isEmpty() || isStored(before);
        return there ? Optional.empty() : Optional.of("the certificate that let it enter the view");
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

    private Optional<String> parent(Subject vote) {
        Optional<Block> block = journal.get().block(vote.block());
        if (block.isEmpty()) {
            return store.isDurable(vote.block()) ? Optional.empty() : Optional.of("the block");
        }
        View view = vote.parentView();
        if (view.number() == 0) {
            return Optional.empty();
        }
        BlockId parent = block.get().header().parent();
        Round round = new Round(vote.round().epoch(), view);
        boolean there = isStored(round)
                || of(round).stream()
                        .anyMatch(subject -> subject.kind() != VoteKind.NULLIFY
                                && (subject.block().equals(parent)
                                        || subject.block().equals(vote.block())));
        return there ? Optional.empty() : Optional.of("a certificate of its parent in view " + view);
    }

    private Optional<String> gap(Subject vote) {
        if (!vote.view().isAfter(vote.parentView().next())) {
            return Optional.empty();
        }

        // Read once: without finality a gap has thousands of views.
        Set<Subject> restored = since(
                        new Round(vote.round().epoch(), vote.parentView().next()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        for (View view = vote.view().plus(-1); view.isAfter(vote.parentView()); view = view.plus(-1)) {
            Round round = new Round(vote.round().epoch(), view);
            if (!restored.contains(Subject.nullify(round))) {
                return Optional.of("the nullification of view " + view);
            }
        }
        return Optional.empty();
    }

    private boolean isStored(Round round) {
        return stored().filter(subject -> subject.round().equals(round)).isPresent();
    }

    private List<Subject> of(Round round) {
        return since(round).filter(subject -> subject.round().equals(round)).toList();
    }

    /** The certificates from a round on that a restart restores: from the journal, and up to its floor from the store. */
    private Stream<Subject> since(Round first) {
        Round floor = journal.get().floor();
        Stream<Subject> archived = first.isAfter(floor)
                ? Stream.empty()
                : store.durableCertificates().filter(subject -> !subject.round().isAfter(floor));
        return Stream.concat(journal.get().certificates().stream(), archived)
                .filter(subject -> !first.isAfter(subject.round()));
    }
}
