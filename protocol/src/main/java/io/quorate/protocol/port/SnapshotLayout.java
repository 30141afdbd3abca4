package io.quorate.protocol.port;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.tree.LeafChange;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.ValidatorSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * How an application's state is transferred and verified: first its Merkle tree, level by level from the root, then the
 * entries that the tree proves, then the records to which these commit. The receiver derives all other entries. Stateless and thread-safe.
 */
public interface SnapshotLayout {
    /** The keys of one level of the tree, in ranges that can be fetched in parallel; none below the deepest level. */
    List<StateRange> treeLevel(int level);

    /** The keys of the proven entries, in ranges that can be fetched in parallel. */
    List<StateRange> provenEntries();

    /** The records of a state that has all its proven entries. Both arguments are that state. */
    Records records(ReadableState state, SortedState sorted);

    /**
     * What a snapshot has after its proven entries.
     *
     * @param groups how many entries are {@linkplain Audit.Valid#missing missing} before any has arrived
     * @param ranges can be fetched in parallel
     */
    record Records(long groups, List<StateRange> ranges) {}

    /** Whether a receiver could verify all entries of a range. */
    boolean isProvable(StateRange range);

    /**
     * Verifies entries against a state root, given the entries that were accepted before.
     *
     * @param known true only for leaves that {@link #forLeaves} has given. For these the tree is not read again
     */
    Audit audit(ReadableState accepted, Hash root, List<StateEntry> entries, Predicate<LeafChange> known);

    /** Gives {@code action} leaves of the accepted tree, ordered by the first byte of their paths: of a large tree, all. */
    void forLeaves(SortedState accepted, Consumer<LeafChange> action);

    /** About how many proven entries the state has; empty until enough of its tree was accepted. */
    OptionalLong estimateEntries(SortedState accepted);

    /**
     * Whether the current epoch of a complete state began with this certified block.
     *
     * @param certifiedBy the set that certified it, which must be the one that the state records for the block's epoch:
     *     former validators can forge a path from genesis to a true snapshot
     */
    boolean beginsEpoch(ReadableState state, BlockHeader header, ValidatorSet certifiedBy);

    /** Writes the entries that the root does not cover, each batch with {@code progress}. May be repeated. */
    void derive(StagingStore complete, byte[] progress);

    /** The result of {@link #audit}. */
    sealed interface Audit {
        /**
         * All entries are in the state.
         *
         * @param missing the change in the number of entries that are known to be missing: at first one, the tree's
         *     root
         */
        record Valid(StateChanges changes, long missing) implements Audit {}

        /**
         * An entry was not accepted.
         *
         * @param treeIncomplete whether it could not be checked, because a part of the tree above it is missing
         */
        record Invalid(String reason, boolean treeIncomplete) implements Audit {}
    }
}
