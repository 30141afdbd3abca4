package io.quorate.simulator.cluster;

import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;

/** A store as its node reads it, with history that may be damaged. The checks read the store behind it. */
final class DamageableStore implements BlockStore {
    private static final String DAMAGED = "its history is damaged";

    private final MemoryBlockStore store;

    /** The distance between two damaged heights; 0 if there is no damage. */
    private int stride;

    DamageableStore(MemoryBlockStore store) {
        this.store = store;
    }

    /** Whether this class threw the exception, which must never stop a node. */
    static boolean isDamage(StorageException e) {
        return DAMAGED.equals(e.getMessage());
    }

    /** Damages every so many heights of the history, also of the future one. */
    void damage(int every) {
        stride = every;
    }

    void repair() {
        stride = 0;
    }

    /** @param phase lets the records of one height fail independently, as they lie in different files */
    private void check(Height height, int phase) {
        if (stride > 0 && (height.number() + phase) % stride == 0 && isHistory(height)) {
            throw new StorageException(DAMAGED);
        }
    }

    private boolean isHistory(Height height) {
        return height.isBefore(store.height())
                && LongStream.rangeClosed(height.number() + 1, store.height().number())
                        .anyMatch(later -> store.finalization(new Height(later)).isPresent());
    }

    @Override
    public Optional<Block> block(Height height) {
        check(height, 0);
        return store.block(height);
    }

    @Override
    public Optional<BlockHeader> header(Height height) {
        check(height, 0);
        return store.header(height);
    }

    @Override
    public Optional<Block> block(BlockId id) {
        return store.block(id).flatMap(found -> block(found.height()));
    }

    @Override
    public Optional<Certificate> finalization(Height height) {
        check(height, 1);
        return store.finalization(height);
    }

    @Override
    public Optional<List<TransactionResult>> results(Height height) {
        return store.results(height);
    }

    @Override
    public List<Application.Event> events(Height height) {
        return store.events(height);
    }

    @Override
    public Optional<Head> head() {
        return store.head();
    }

    @Override
    public Height oldest() {
        return store.oldest();
    }

    @Override
    public List<Certificate> certificates(Round from, int limit) {
        return store.certificates(from, limit);
    }

    @Override
    public Optional<Location> locate(TransactionId id) {
        return store.locate(id);
    }

    @Override
    public Optional<EpochStart> epoch(Epoch epoch) {
        return store.epoch(epoch);
    }

    @Override
    public Optional<Receipt.Step> epochProof(Epoch epoch) {
        return store.epochProof(epoch);
    }

    @Override
    public void putEpochProof(Receipt.Step proof) {
        store.putEpochProof(proof);
    }

    @Override
    public List<Receipt.Step> origin() {
        return store.origin();
    }

    @Override
    public MerkleState state() {
        return store.state();
    }

    @Override
    public StateSnapshot snapshot() {
        return store.snapshot();
    }

    @Override
    public <T> T read(Function<ReadableState, T> reader) {
        return store.read(reader);
    }

    @Override
    public void commit(Commit commit) {
        store.commit(commit);
    }

    @Override
    public void archive(List<Certificate> certificates, List<Block> unfinal) {
        store.archive(certificates, unfinal);
    }

    @Override
    public void unfinal(Consumer<Block> reader) {
        store.unfinal(reader);
    }

    @Override
    public void sync() {
        store.sync();
    }
}
