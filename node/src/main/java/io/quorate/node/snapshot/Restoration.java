package io.quorate.node.snapshot;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.ledger.DerivedEntries;
import io.quorate.ledger.Ledger;
import io.quorate.ledger.state.Overlay;
import io.quorate.ledger.state.StateAudit;
import io.quorate.ledger.validators.PastSets;
import io.quorate.node.snapshot.SnapshotContent.Offer;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.ReceiptVerifier;
import io.quorate.protocol.replica.GenesisBlock;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.storage.BasePath;
import io.quorate.storage.StateView;
import io.quorate.storage.StoreRestorer;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Restores a node's store from a snapshot of unknown origin. It trusts only genesis: the offer must prove the root of the
 * state, and each entry is checked against this root before it is kept. Not thread-safe.
 */
final class Restoration implements AutoCloseable {
    /** Bytes of entries from which the derived ones are computed at a time. */
    static final int BATCH_BYTES = 1 << 20;

    private final Genesis genesis;
    private final Ledger ledger;
    private final ReceiptVerifier verifier;
    private final BasePath base;
    private StoreRestorer restorer;
    private Optional<Offer> current = Optional.empty();
    private long missing;

    private Restoration(Genesis genesis, SignatureScheme votes, BasePath base) {
        this.genesis = genesis;
        this.ledger = Ledger.of(genesis, votes, SignatureSchemes.ed25519());
        this.verifier = new ReceiptVerifier(genesis, votes, (kind, name) -> Optional.empty());
        this.base = base;
        this.restorer = StoreRestorer.open(base, genesis.chain());
        restorer.progress().ifPresent(this::resume);
    }

    /** Begins a restoration in a base path without a store, or goes on with one that was interrupted. */
    static Restoration open(Genesis genesis, SignatureScheme votes, BasePath base) {
        return new Restoration(genesis, votes, base);
    }

    private void resume(byte[] progress) {
        ByteBuffer in = ByteBuffer.wrap(progress);
        missing = in.getLong();
        if (SnapshotContent.decode(Arrays.copyOfRange(progress, Long.BYTES, progress.length)) instanceof Offer offer) {
            current = Optional.of(offer);
        }
    }

    private byte[] progress() {
        byte[] offer = SnapshotContent.encode(current.orElseThrow());
        return ByteBuffer.allocate(Long.BYTES + offer.length)
                .putLong(missing)
                .put(offer)
                .array();
    }

    /** The snapshot that is being restored. */
    Optional<Offer> current() {
        return current;
    }

    /** Checks that an offer proves its snapshot from genesis; returns the problem, if not. */
    Optional<String> problem(Offer offer) {
        return verifier.verify(offer.path()).map(Outcome.Refused::reason);
    }

    /**
     * Chooses the snapshot to restore. If it is of another block than before, what was received is deleted.
     *
     * @param offer without a {@link #problem}
     */
    void choose(Offer offer) {
        if (current.filter(before -> before.header().equals(offer.header())).isEmpty()) {
            if (current.isPresent()) {
                discard();
                restorer = StoreRestorer.open(base, genesis.chain());
            }
            missing = StateAudit.MISSING_AT_START;
        }
        current = Optional.of(offer);
        restorer.put(StateChanges.NONE, progress());
    }

    /** Closes this object and deletes what was received. */
    void discard() {
        restorer.close();
        StoreRestorer.discard(base);
    }

    /**
     * Checks entries and keeps them.
     *
     * @throws StateAudit.PageMissingException if a page above one was not added before; then none is kept
     * @throws IllegalArgumentException if one is not in the state; then none is kept
     */
    void add(List<StateEntry> entries) {
        Hash root = current.orElseThrow().header().stateRoot();
        Overlay overlay = new Overlay(restorer.state());
        long left = missing;
        for (StateEntry entry : entries) {
            left += StateAudit.add(overlay, root, entry.key(), entry.value());
        }
        missing = left;
        restorer.put(new StateChanges(overlay.changes()), progress());
    }

    /** Whether all entries are there. */
    boolean isComplete() {
        return missing == 0;
    }

    /** Whether all entries of the state after this block are there. */
    boolean hasAllOf(BlockHeader header) {
        return current.filter(offer -> offer.header().equals(header)).isPresent() && isComplete();
    }

    /** The last entry of a range that is there. */
    Optional<StateKey> last(StateRange range) {
        return restorer.last(range.from(), range.to());
    }

    /**
     * Computes the rest of the complete state, and makes it the store of the base path. Then this object is closed.
     *
     * @throws IllegalArgumentException if the offer does not fit the state; then another one may be chosen
     */
    void finish() {
        Offer offer = current.orElseThrow();
        Commit first = GenesisBlock.of(genesis, ledger);
        EpochStart epoch = epoch(offer, first);
        derive(restorer, progress());
        restorer.finish(new StoreRestorer.Beginning(first, offer.block(), epoch, offer.path()));
    }

    /** Computes the derived entries of a state that has all proven ones. */
    static void derive(StoreRestorer restorer, byte[] progress) {
        restorer.delete(DerivedEntries.FIRST.toBytes(), StateRange.PROVEN.from());
        DerivedEntries derived = new DerivedEntries(restorer.state(), changes -> restorer.put(changes, progress));
        forProven(from -> restorer.entries(from, StateRange.PROVEN.to(), BATCH_BYTES), derived::add);
    }

    /** Gives {@code action} all proven entries, in the batches that {@code reader} reads from a key on. */
    static void forProven(Function<byte[], List<StateEntry>> reader, Consumer<List<StateEntry>> action) {
        List<StateEntry> batch = reader.apply(StateRange.PROVEN.from());
        while (!batch.isEmpty()) {
            action.accept(batch);
            batch = reader.apply(StateView.after(batch.get(batch.size() - 1).key()));
        }
    }

    /** The epoch of the next block. The state, which is verified, knows which one it is and when it began. */
    private EpochStart epoch(Offer offer, Commit first) {
        Epoch epoch = PastSets.of(restorer.state()).current();
        return Stream.concat(
                        Stream.of(first.block().header()), offer.path().stream().map(step -> step.header()))
                .filter(header -> header.epoch().next().equals(epoch)
                        && PastSets.isCurrent(restorer.state(), epoch, header.time())
                        && header.nextValidators().equals(offer.set().hash()))
                .findFirst()
                .map(header -> start(epoch, header, offer))
                .orElseThrow(() -> new IllegalArgumentException(
                        "the snapshot does not show the block that epoch " + epoch + " began with"));
    }

    private static EpochStart start(Epoch epoch, BlockHeader header, Offer offer) {
        return new EpochStart(epoch, header.id(), header.height(), header.time(), header.stateRoot(), offer.set());
    }

    @Override
    public void close() {
        restorer.close();
    }
}
