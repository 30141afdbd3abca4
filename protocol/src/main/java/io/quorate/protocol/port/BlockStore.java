package io.quorate.protocol.port;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.IdPrefix;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Stores finalized blocks, their certificates and results, and the current state.
 *
 * <p>It keeps every block with its results and its own finalization, if it has one, and the start of every epoch. An
 * operator may remove old blocks, but genesis and each epoch's last block are kept. These always have a finalization,
 * which is enough to prove the validator set of any epoch (see {@code protocol.receipt}).
 *
 * <p>Reads may come from any thread and see whole commits only. {@link #commit}, {@link #archive},
 * {@link #putEpochProof} and {@link #sync} must be called from the replica's thread. Any failure to write throws
 * {@link StorageException}, after which the caller must stop.
 *
 * <p>A read of damaged data throws it too, but the store stays usable and itself reports the damage to the operator.
 * The replica needs only the state, the head with its epoch and finalization, and what is not final yet. All else is
 * history, which it must read through {@link #ifReadable}.
 */
public interface BlockStore {
    /**
     * Reads history for a caller that can do without it, as if damaged data had been pruned. Not for answers to
     * clients, which would take an empty one for "does not exist".
     *
     * @param read must only read from a store
     */
    static <T> Optional<T> ifReadable(Supplier<Optional<T>> read) {
        try {
            return read.get();
        } catch (StorageException e) {
            return Optional.empty();
        }
    }

    /** The highest finalized block, and the epoch of the next one; empty before genesis. */
    Optional<Head> head();

    /**
     * The height from which on every block is stored. Below it, only genesis and each epoch's last block are.
     */
    default Height oldest() {
        return Height.ZERO;
    }

    /** A finalized block by height. */
    Optional<Block> block(Height height);

    /** The header of a finalized block; a store may implement this without reading the body. */
    default Optional<BlockHeader> header(Height height) {
        return block(height).map(Block::header);
    }

    /** A finalized block by id. */
    Optional<Block> block(BlockId id);

    /** The height of a finalized block; a store may implement this without reading the block. */
    default Optional<Height> heightOf(BlockId id) {
        return block(id).map(Block::height);
    }

    /** At most {@code limit} ids of finalized blocks with a prefix. A store should implement this by an index. */
    default List<BlockId> blockIds(IdPrefix prefix, int limit) {
        return allBlocks()
                .map(Block::id)
                .filter(id -> prefix.matches(id.hash()))
                .limit(limit)
                .toList();
    }

    /** The same for the transactions that {@link #locate} finds. */
    default List<TransactionId> transactionIds(IdPrefix prefix, int limit) {
        return allBlocks()
                .flatMap(block -> block.transactions().stream())
                .map(Transaction::id)
                .filter(id -> prefix.matches(id.hash()))
                .limit(limit)
                .toList();
    }

    private Stream<Block> allBlocks() {
        long top = head().map(head -> head.block().height().number()).orElse(-1L);
        return LongStream.rangeClosed(0, top)
                .mapToObj(number -> block(new Height(number)))
                .flatMap(Optional::stream);
    }

    /** The results of a finalized block. */
    Optional<List<TransactionResult>> results(Height height);

    /** The events of a finalized block, in order; empty if there is no such block. */
    List<Application.Event> events(Height height);

    /** The finalization of the block at a height. Empty if the block is final only through a descendant. */
    Optional<Certificate> finalization(Height height);

    /** The finalization of the lowest block from a height on that has one; a store may implement this by an index. */
    default Optional<Certificate> finalizationFrom(Height height) {
        long top = head().map(head -> head.block().height().number()).orElse(0L);
        return LongStream.rangeClosed(height.number(), top)
                .mapToObj(number -> finalization(new Height(number)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /**
     * The stored certificates of all kinds, within the {@linkplain io.quorate.protocol.types.Evidence#WINDOW evidence
     * window}, from round {@code from} on, in the order of rounds and kinds.
     *
     * @param limit maximum number of certificates to return, at least 1
     */
    List<Certificate> certificates(Round from, int limit);

    /** The position of a finalized transaction. */
    Optional<Location> locate(TransactionId id);

    /** The start of an epoch, if it has begun. */
    Optional<EpochStart> epoch(Epoch epoch);

    /** The proof of an epoch, if it has one. It is kept when its block is removed. See consensus.md, Epoch proofs. */
    Optional<Receipt.Step> epochProof(Epoch epoch);

    /**
     * Replaces the proof of an epoch. Its certificate also becomes the {@link #finalization} of its block, which must
     * be committed. Readable at once; a crash may lose it.
     */
    void putEpochProof(Receipt.Step proof);

    /**
     * If the store began with a snapshot, the certified headers that came with it, up to its block; else none. Each is
     * trusted because of the one before (see {@code protocol.receipt}). They need not begin at genesis.
     */
    default List<Receipt.Step> origin() {
        return List.of();
    }

    /** The state after the head; changes with each commit. */
    MerkleState state();

    /**
     * A snapshot of the state after the head, which later commits do not change; for readers on other threads.
     *
     * @throws IllegalStateException before genesis
     */
    StateSnapshot snapshot();

    /**
     * Runs a short reader, on any thread, on a state after the head that does not change meanwhile. This is cheap,
     * because the readers between two commits usually get the same object. What they read is cached for {@link #state}.
     */
    <T> T read(Function<ReadableState, T> reader);

    /**
     * Writes all changes of one finalized block in one atomic batch. Readable at once; durable after {@link #sync}. A
     * store may finish the write in the background, and then reports its failure in a later call.
     */
    void commit(Commit commit);

    /**
     * Takes over what is too much for the signing journal. Readable at once; durable after {@link #sync}.
     *
     * @param certificates are added to the stored {@link #certificates}
     * @param unfinal blocks of the current epoch that are not final; kept until the epoch ends
     */
    void archive(List<Certificate> certificates, List<Block> unfinal);

    /** Passes the blocks that were {@linkplain #archive archived} in this epoch to {@code reader}, lowest first. */
    void unfinal(Consumer<Block> reader);

    /** Makes all commits so far durable, including those of an earlier process. */
    void sync();

    /**
     * A finalized block with everything that is stored with it.
     *
     * @param events the events of the block
     * @param finalization the block's own finalization, if it has one
     * @param next the next epoch, if this is the last block of its epoch
     * @param held certificates that were formed or first received since the previous commit
     */
    record Commit(
            Block block,
            List<TransactionResult> results,
            StateChanges changes,
            List<Application.Event> events,
            Optional<Certificate> finalization,
            Optional<EpochStart> next,
            List<Certificate> held) {
        public Commit {
            results = List.copyOf(results);
            events = List.copyOf(events);
            held = List.copyOf(held);
        }
    }

    /**
     * The highest finalized block.
     *
     * @param epoch the epoch that the next block belongs to
     */
    record Head(Block block, EpochStart epoch) {}

    /** The start of an epoch: its validator set, and the previous epoch's last block, which is the epoch's view 0. */
    record EpochStart(Epoch epoch, BlockId block, Height height, BlockTime time, Hash stateRoot, ValidatorSet set) {}

    /** A position in the chain. */
    record Location(Height height, int index) {}
}
