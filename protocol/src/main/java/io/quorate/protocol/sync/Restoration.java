package io.quorate.protocol.sync;

import io.quorate.protocol.codec.SnapshotContent.Offer;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.LeafSet;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.SnapshotLayout;
import io.quorate.protocol.port.StagingStore;
import io.quorate.protocol.port.StagingStore.Beginning;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StateRange;
import io.quorate.protocol.tree.LeafChange;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.Receipt.Step;
import io.quorate.protocol.types.Rejection;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Fills a staging store from a source that is not trusted. Each entry is verified against the state root of a block
 * before it is kept; the caller has verified that block. An interrupted restoration is resumed. Not thread-safe.
 */
public final class Restoration implements AutoCloseable {
    /** About the share of the time that the tree takes, before the entries. */
    private static final double TREE_SHARE = 0.6;

    private static final int MIN_COPIED_LEAVES = 2_000;
    private static final int PROGRESS_BYTES = Long.BYTES + BlockHeader.BYTES;

    private final Supplier<Commit> genesis;
    private final SnapshotLayout layout;
    private final StagingStore.Area area;
    private Optional<StagingStore> staging = Optional.empty();
    private Optional<BlockHeader> current = Optional.empty();
    /** How many pages and proven entries are known to be missing or, once there are {@link #records}, how many groups of these. */
    private long missing;

    /** Present once all proven entries are staged. */
    private Optional<SnapshotLayout.Records> records = Optional.empty();

    private Optional<LeafSet> leaves = Optional.empty();
    private Optional<DoubleConsumer> observer = Optional.empty();

    /** The estimated number of proven entries; 0 while it is unknown. */
    private long expected;

    /**
     * Touches the disk only when it is used.
     *
     * @param genesis makes the genesis block
     */
    public Restoration(Supplier<Commit> genesis, SnapshotLayout layout, StagingStore.Area area) {
        this.genesis = genesis;
        this.layout = layout;
        this.area = area;
    }

    /** After each part, tells the observer about which share of the state is staged. It is 1 only if all is. */
    public void observe(DoubleConsumer staged) {
        observer = Optional.of(staged);
    }

    /** The number of missing entries rises to that of all proven ones while the tree arrives, and then falls to 0. */
    private double stagedShare() {
        if (missing == 0) {
            return 1;
        }
        if (records.isPresent()) {
            return 1 - (double) missing / records.get().groups();
        }
        double known = expected() == 0 ? 0 : Math.min(1, (double) missing / expected);
        boolean hasEntries =
                layout.provenEntries().stream().anyMatch(range -> last(range).isPresent());
        return hasEntries && expected > 0 ? 1 - (1 - TREE_SHARE) * known : TREE_SHARE * known;
    }

    private long expected() {
        if (expected == 0) {
            expected = layout.estimateEntries(staging()).orElse(0);
        }
        return expected;
    }

    SnapshotLayout layout() {
        return layout;
    }

    private StagingStore staging() {
        if (staging.isEmpty()) {
            staging = Optional.of(area.open());
            staging.orElseThrow().progress().ifPresent(progress -> {
                missing = ByteBuffer.wrap(progress).getLong();
                current = Optional.of(BlockHeader.fromBytes(Arrays.copyOfRange(progress, Long.BYTES, PROGRESS_BYTES)));
                if (progress.length > PROGRESS_BYTES) {
                    records = Optional.of(layout.records(staging().state(), staging()));
                }
                beginRecordsIfDue();
            });
        }
        return staging.orElseThrow();
    }

    private void beginRecordsIfDue() {
        if (missing == 0 && records.isEmpty()) {
            records = Optional.of(layout.records(staging().state(), staging()));
            missing = records.orElseThrow().groups();
        }
    }

    /** The ranges of the records; none while proven entries are missing. */
    List<StateRange> recordRanges() {
        return records.map(SnapshotLayout.Records::ranges).orElse(List.of());
    }

    /** A further byte says that the number is one of groups. */
    private byte[] progress() {
        return ByteBuffer.allocate(PROGRESS_BYTES + (recordRanges().isEmpty() ? 0 : 1))
                .putLong(missing)
                .put(current.orElseThrow().toBytes())
                .array();
    }

    /** The block whose state is being restored, perhaps since an earlier process. */
    public Optional<BlockHeader> current() {
        if (staging.isEmpty() && area.exists()) {
            staging();
        }
        return current;
    }

    /** Chooses the block whose state is restored. If it is another one than before, what is staged is deleted. */
    public void choose(BlockHeader header) {
        if (current().filter(header::equals).isEmpty()) {
            discard();
            current = Optional.of(header);
            missing = 1;
            staging().put(StateChanges.NONE, progress());
        }
    }

    /** Deletes what is staged. */
    public void discard() {
        close();
        if (area.exists()) {
            area.discard();
        }
    }

    /** Verifies entries and keeps them; or keeps none, and returns why. */
    public Optional<SnapshotLayout.Audit.Invalid> add(List<StateEntry> entries) {
        if (records.isEmpty() && entries.stream().anyMatch(entry -> entry.key().first() == StateKey.RECORD)) {
            return Optional.of(new SnapshotLayout.Audit.Invalid("records have come before all proven entries", true));
        }
        SnapshotLayout.Audit audit =
                layout.audit(stagedBefore(entries), current.orElseThrow().stateRoot(), entries, knownLeaves(entries));
        if (audit instanceof SnapshotLayout.Audit.Valid valid) {
            missing += valid.missing();
            staging().put(valid.changes(), progress());
            beginRecordsIfDue();
            observer.ifPresent(listening -> listening.accept(stagedShare()));
            return Optional.empty();
        }
        return Optional.of((SnapshotLayout.Audit.Invalid) audit);
    }

    /**
     * Entries arrive in the order of their keys, so each needs another page of the tree. When the first ones come, the
     * leaves are therefore copied to a set, in which a lookup is several times cheaper than in the store.
     */
    private Predicate<LeafChange> knownLeaves(List<StateEntry> entries) {
        if (leaves.isEmpty()
                && records.isEmpty()
                && missing >= MIN_COPIED_LEAVES
                && !entries.isEmpty()
                && entries.getFirst().key().isProven()) {
            LeafSet set = staging().leafSet(Math.max(missing, expected()));
            layout.forLeaves(staging(), set::add);
            leaves = Optional.of(set);
        }
        return leaves.<Predicate<LeafChange>>map(set -> set::contains).orElse(leaf -> false);
    }

    /** The staged state. Usually no key from the first to the last of these entries is staged, which takes only one read to find out. */
    private ReadableState stagedBefore(List<StateEntry> entries) {
        ReadableState staged = staging().state();
        // The key of an excerpt says only where it ends.
        if (entries.isEmpty() || entries.getFirst().key().first() == StateKey.RECORD) {
            return staged;
        }
        StateRange span = new StateRange(
                entries.getFirst().key().toBytes(), entries.getLast().key().toBytes());
        return last(span).isPresent() ? staged : key -> span.contains(key) ? Optional.empty() : staged.get(key);
    }

    /** Whether all entries are staged. */
    public boolean isComplete() {
        return current.isPresent() && missing == 0;
    }

    /** The last staged key of a range. */
    public Optional<StateKey> last(StateRange range) {
        return staging().last(range.from(), range.to());
    }

    /**
     * Derives the rest of the complete state, and {@linkplain StagingStore#seal seals} the store.
     *
     * @param offer of the chosen block, with a verified path
     * @return the problem, if the offer does not fit the state; then another one may be tried
     */
    public Optional<Rejection> seal(Offer offer) {
        if (!isComplete() || !current.equals(Optional.of(offer.header()))) {
            throw new IllegalStateException(
                    "the state of block " + offer.header().height() + " is not staged");
        }
        Commit first = genesis.get();
        Optional<EpochStart> epoch = Stream.concat(
                        Stream.of(first.block().header())
                                .filter(header -> layout.beginsEpoch(staging().state(), header, offer.set())),
                        offer.path().stream()
                                .filter(step -> layout.beginsEpoch(staging().state(), step.header(), step.set()))
                                .map(Step::header))
                .filter(header -> header.nextValidators().equals(offer.set().hash()))
                .findFirst()
                .map(header -> new EpochStart(
                        header.epoch().next(),
                        header.id(),
                        header.height(),
                        header.time(),
                        header.stateRoot(),
                        offer.set()));
        if (epoch.isEmpty()) {
            return Rejection.because(
                    PeerFault.INVALID_CERTIFICATE, "the snapshot lacks the block that its epoch began with");
        }
        layout.derive(staging(), progress());
        staging().seal(new Beginning(first, offer.block(), epoch.get(), offer.path()));
        close();
        return Optional.empty();
    }

    /** Closes the staging store, and keeps its content. */
    @Override
    public void close() {
        staging.ifPresent(StagingStore::close);
        staging = Optional.empty();
        current = Optional.empty();
        records = Optional.empty();
        leaves = Optional.empty();
        expected = 0;
    }
}
