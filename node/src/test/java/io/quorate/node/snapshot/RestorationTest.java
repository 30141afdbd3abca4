package io.quorate.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.ledger.LedgerQueries;
import io.quorate.ledger.state.TreePages;
import io.quorate.node.snapshot.SnapshotContent.Offer;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.storage.BasePath;
import io.quorate.storage.RocksBlockStore;
import io.quorate.storage.RocksLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** network.md, Sync: a snapshot is verified part by part, and an interrupted transfer goes on. */
class RestorationTest {
    private static final SignatureScheme SCHEME = SnapshotSample.SCHEME;
    private static final Height HEIGHT = SnapshotSample.HEIGHT;

    @TempDir
    Path directory;

    private final SnapshotSample sample = new SnapshotSample();
    private final Genesis genesis = sample.genesis();
    private final Offer offer = sample.offer();

    @Test
    void anInterruptedRestorationGoesOnAndEndsWithAWholeStore() {
        List<StateEntry> entries = sample.entries();
        int half = entries.size() / 2;
        try (BasePath base = BasePath.open(directory)) {
            try (Restoration restoration = Restoration.open(genesis, SCHEME, base)) {
                assertThat(restoration.problem(offer)).isEmpty();
                restoration.choose(offer);
                restoration.add(entries.subList(0, half));
            }
            try (Restoration restoration = Restoration.open(genesis, SCHEME, base)) {
                assertThat(restoration.current().orElseThrow().header()).isEqualTo(offer.header());
                restoration.choose(offer);
                assertThat(restoration.last(new StateRange(new byte[] {0}, new byte[] {-1})))
                        .contains(entries.get(half - 1).key());
                assertThat(restoration.isComplete()).isFalse();
                restoration.add(entries.subList(half, entries.size()));
                assertThat(restoration.isComplete()).isTrue();
                restoration.finish();
            }
            try (RocksBlockStore store =
                    RocksBlockStore.open(base, genesis.chain(), RocksLimits.SMALL, new TreePages())) {
                assertThat(store.head().orElseThrow().block()).isEqualTo(offer.block());
                assertThat(store.oldest()).isEqualTo(HEIGHT);
                assertThat(new LedgerQueries(store.state()).value("key7")).isPresent();
            }
        }
        assertThat(directory.resolve("restoring")).doesNotExist();
    }

    @Test
    void aMissingEntryIsNoticedAndMayComeLater() {
        List<StateEntry> entries = sample.entries();
        List<StateEntry> some = new ArrayList<>(entries);
        StateEntry missing = some.remove(some.size() - 5);
        try (BasePath base = BasePath.open(directory);
                Restoration restoration = Restoration.open(genesis, SCHEME, base)) {
            restoration.choose(offer);
            restoration.add(some);
            assertThat(restoration.isComplete()).isFalse();
            restoration.add(some);
            assertThat(restoration.isComplete()).as("the same again").isFalse();
            restoration.add(List.of(missing));
            assertThat(restoration.isComplete()).isTrue();
        }
    }

    @Test
    void aPartWithAFalseEntryIsNotKept() {
        List<StateEntry> entries = sample.entries();
        StateEntry last = entries.get(entries.size() - 1);
        List<StateEntry> changed = new ArrayList<>(entries);
        changed.set(entries.size() - 1, new StateEntry(last.key(), new byte[] {1}));
        try (BasePath base = BasePath.open(directory);
                Restoration restoration = Restoration.open(genesis, SCHEME, base)) {
            restoration.choose(offer);
            assertThatThrownBy(() -> restoration.add(changed))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("is not in the state");
            assertThat(restoration.last(new StateRange(new byte[] {0}, new byte[] {-1})))
                    .isEmpty();
        }
    }

    /**
     * A leaf in a page has the hash of a page below it that would hold only this leaf, and the same hash in its
     * neighbour's slot.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLeafShownAsAPageBelowIsCorrected(boolean first) {
        List<StateEntry> entries = sample.entries();
        List<StateEntry> disguised = SnapshotSample.disguised(entries);
        assertThat(disguised).isNotEmpty();
        try (BasePath base = BasePath.open(directory);
                Restoration restoration = Restoration.open(genesis, SCHEME, base)) {
            restoration.choose(offer);
            List<StateEntry> sent = new ArrayList<>(first ? disguised : entries);
            sent.addAll(first ? entries : disguised);
            sent.sort(Comparator.comparing(StateEntry::key)); // stable, so the one that was first remains first
            restoration.add(sent);
            restoration.add(disguised);
            assertThat(restoration.isComplete()).isTrue();
            restoration.finish();
            try (RocksBlockStore store =
                    RocksBlockStore.open(base, genesis.chain(), RocksLimits.SMALL, new TreePages())) {
                for (StateEntry entry : entries) {
                    assertThat(store.state().get(entry.key()))
                            .as("%s", entry.key())
                            .hasValueSatisfying(value -> assertThat(value).isEqualTo(entry.value()));
                }
            }
        }
    }

    @Test
    void aLeafInItsNeighboursSlotIsRefused() {
        List<StateEntry> moved = SnapshotSample.moved(sample.entries());
        StateEntry last = moved.get(moved.size() - 1);
        try (BasePath base = BasePath.open(directory);
                Restoration restoration = Restoration.open(genesis, SCHEME, base)) {
            restoration.choose(offer);
            restoration.add(sample.entries().stream()
                    .filter(entry -> entry.key().compareTo(last.key()) < 0)
                    .toList());
            assertThatThrownBy(() -> restoration.add(List.of(last)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("is not in the state");
        }
    }

    @Test
    void aRestorationThatWasInterruptedAtItsEndBeginsAgain() throws IOException {
        try (BasePath base = BasePath.open(directory)) {
            Path obstacle = directory.resolve("restoring/replaced");
            try (Restoration restoration = Restoration.open(genesis, SCHEME, base)) {
                restoration.choose(offer);
                restoration.add(sample.entries());
                Files.createFile(obstacle);
                assertThatThrownBy(restoration::finish).isInstanceOf(StorageException.class);
            }
            Files.delete(obstacle);
            restoresAll(base);
        }
    }

    @Test
    void aDeletionThatWasInterruptedIsCompleted() throws IOException {
        try (BasePath base = BasePath.open(directory)) {
            try (Restoration restoration = Restoration.open(genesis, SCHEME, base)) {
                restoration.choose(offer);
            }
            Files.delete(directory.resolve("restoring/format"));
            restoresAll(base);
        }
    }

    private void restoresAll(BasePath base) {
        try (Restoration restoration = Restoration.open(genesis, SCHEME, base)) {
            restoration.choose(offer);
            restoration.add(sample.entries());
            assertThat(restoration.isComplete()).isTrue();
            restoration.finish();
        }
        assertThat(directory.resolve("restoring")).doesNotExist();
    }

    @Test
    void anOfferNeedsAQuorumOfTheValidatorsThatGenesisNames() {
        Offer weak = new Offer(List.of(sample.finalized(offer.header(), 1)), offer.block(), offer.set());
        try (BasePath base = BasePath.open(directory);
                Restoration restoration = Restoration.open(genesis, SCHEME, base)) {
            assertThat(restoration.problem(weak).orElseThrow()).contains("no quorum");
        }
    }
}
