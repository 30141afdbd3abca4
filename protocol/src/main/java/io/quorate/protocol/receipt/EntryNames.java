package io.quorate.protocol.receipt;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Receipt;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Tells the verifier where an application keeps its entries: it maps the kind and name in a receipt to a key of the
 * state. Implementations are pure, thread-safe, and never throw.
 */
@FunctionalInterface
public interface EntryNames {
    /** The key of an entry; none if there is no such kind, or no entry of that kind can have this name. */
    Optional<StateKey> key(String kind, String name);

    /** Names an entry. */
    record Reference(String kind, String name) implements Comparable<Reference> {
        private static final Comparator<Reference> ORDER =
                Comparator.comparing(Reference::kind).thenComparing(Reference::name);

        @Override
        public int compareTo(Reference other) {
            return ORDER.compare(this, other);
        }
    }

    /** The entries that belong to one with this value. A receipt proves them with it, so that nobody can omit one. */
    default List<Reference> references(Reference entry, byte[] value) {
        return List.of();
    }

    /**
     * The roots of the sets ({@code SparseMerkleSet}) that together hold the id of every transaction with this expiry
     * that was or ever will be executed.
     *
     * @param kind the kind of the state entry that names these sets
     * @param value the entry's bytes
     * @return empty if the entry is of another kind, or does not cover all transactions with this expiry
     */
    default Optional<List<Hash>> executed(String kind, byte[] value, BlockTime expiry) {
        return Optional.empty();
    }

    /** Whether the later of two values of a kind contains a hash of all of the earlier one, and so proves it. */
    default boolean precedes(String kind, byte[] earlier, byte[] later) {
        return false;
    }

    /** Whether an entry, which is proven, commits to the values of a run. */
    default boolean commitsTo(Receipt.Entry entry, Receipt.Run run) {
        return false;
    }

    /** Whether the openings of a run, to which this entry commits, decrypt their values. */
    default boolean opens(Receipt.Entry entry, Receipt.Run run) {
        return false;
    }
}
