package io.quorate.protocol.evidence;

import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The data of one node that {@link Forensics} reads: from its disk, or over the network. Validator sets and signatures
 * are verified. Only the claim which blocks the node holds cannot be.
 */
public interface Witness {
    /** The height of the node's highest final block; empty before genesis. */
    Optional<Height> head();

    /** See {@link BlockStore#oldest}. */
    Height oldest();

    /** The header of the node's final block at a height. */
    Optional<BlockHeader> header(Height height);

    /** How an epoch begins, if it has begun. */
    Optional<Start> epoch(Epoch epoch);

    /** See {@link BlockStore#certificates}; at most one for each round and kind. */
    List<Certificate> certificates(Round from, int limit);

    /** The evidence that the node's chain holds, as far as its blocks are stored. */
    default List<Evidence> recorded() {
        return List.of();
    }

    /**
     * How an epoch begins.
     *
     * @param height the height of the previous epoch's last block
     * @param set the validator set of the epoch
     * @param proof the header of that block, which names the set, and its finalization; empty for the first epoch, or
     *     if not available
     */
    record Start(Height height, ValidatorSet set, Optional<Proof> proof) {}

    /** The header of a block, and its finalization. */
    record Proof(BlockHeader header, Certificate finalization) {}

    /** Reads from a node's block store, without the evidence that the chain holds. */
    static Witness of(BlockStore store) {
        return of(store, List::of);
    }

    /** Reads from a node's block store, and the evidence that its chain holds. */
    static Witness of(BlockStore store, Supplier<List<Evidence>> recorded) {
        return new Witness() {
            @Override
            public List<Evidence> recorded() {
                return recorded.get();
            }

            @Override
            public Optional<Height> head() {
                return store.head().map(head -> head.block().height());
            }

            @Override
            public Height oldest() {
                return store.oldest();
            }

            @Override
            public Optional<BlockHeader> header(Height height) {
                return store.header(height);
            }

            @Override
            public Optional<Start> epoch(Epoch epoch) {
                return store.epoch(epoch).map(start -> new Start(start.height(), start.set(), proof(start.height())));
            }

            private Optional<Proof> proof(Height height) {
                return store.finalization(height)
                        .flatMap(finalization -> store.header(height).map(header -> new Proof(header, finalization)));
            }

            @Override
            public List<Certificate> certificates(Round from, int limit) {
                return store.certificates(from, limit);
            }
        };
    }
}
