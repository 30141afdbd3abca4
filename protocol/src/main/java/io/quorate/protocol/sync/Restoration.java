package io.quorate.protocol.sync;

import io.quorate.protocol.codec.SnapshotContent.Offer;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.SnapshotLayout;
import io.quorate.protocol.port.StagingStore;
import io.quorate.protocol.port.StagingStore.Beginning;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StateRange;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.Receipt.Step;
import io.quorate.protocol.types.Rejection;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Fills a staging store from a source that is not trusted. Each entry is verified against the state root of a block
 * before it is kept; the caller has verified that block. An interrupted restoration is resumed. Not thread-safe.
 */
public final class Restoration implements AutoCloseable {
    private final Supplier<Commit> genesis;
    private final SnapshotLayout layout;
    private final StagingStore.Area area;
    private Optional<StagingStore> staging = Optional.empty();
    private Optional<BlockHeader> current = Optional.empty();
    private long missing;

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

    SnapshotLayout layout() {
        return layout;
    }

    private StagingStore staging() {
        if (staging.isEmpty()) {
            staging = Optional.of(area.open());
            staging.orElseThrow().progress().ifPresent(progress -> {
                missing = ByteBuffer.wrap(progress).getLong();
                current = Optional.of(BlockHeader.fromBytes(Arrays.copyOfRange(progress, Long.BYTES, progress.length)));
            });
        }
        return staging.orElseThrow();
    }

    private byte[] progress() {
        return ByteBuffer.allocate(Long.BYTES + BlockHeader.BYTES)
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
        SnapshotLayout.Audit audit =
                layout.audit(staging().state(), current.orElseThrow().stateRoot(), entries);
        if (audit instanceof SnapshotLayout.Audit.Valid valid) {
            missing += valid.missing();
            staging().put(valid.changes(), progress());
            return Optional.empty();
        }
        return Optional.of((SnapshotLayout.Audit.Invalid) audit);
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
    }
}
