package io.quorate.api.application;

import io.quorate.protocol.receipt.EntryNames;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Receipt;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Kinds of entries that an application defines for receipts: where they are in the state, and what they mean. Each
 * method is asked about all kinds, and ignores those of others. Implementations are pure and thread-safe.
 */
public interface EntryKinds extends EntryNames {
    /**
     * Describes the proven entry, which exists, in words that follow its kind and name, such as {@code is OPEN}.
     *
     * @throws IllegalArgumentException if this version does not know the entry's format
     */
    default Optional<String> describe(Outcome.Proven proven) {
        return Optional.empty();
    }

    /** Says what several proven entries show together, as a sentence without its full stop. */
    default Optional<String> describeAll(Receipt.Entries claim) {
        return Optional.empty();
    }

    /**
     * Adds the meaning of an entry at a block's time to the JSON description of a receipt.
     *
     * @throws IllegalArgumentException if this version does not know the entry's format
     */
    default void addFields(String kind, byte[] value, BlockTime time, ObjectNode out) {}
}
