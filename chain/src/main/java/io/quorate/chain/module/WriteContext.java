package io.quorate.chain.module;

import io.quorate.crypto.signature.PublicKey;
import java.util.Map;
import java.util.OptionalLong;

/** What a module may do while a block is executed. */
public interface WriteContext extends ReadContext, Store {
    /** Maximum number of fields of an event. */
    int MAX_EVENT_FIELDS = 32;

    /** Maximum length of the value of an event's field, in bytes of UTF-8. */
    int MAX_EVENT_VALUE_BYTES = 16 * 1024;

    /**
     * Emits the event {@code MODULE.name}, which subscribers get once the block is final. No receipt proves an event.
     *
     * @param name like the names of the fields, 1 to 64 of {@code A-Z a-z 0-9 . _ -}
     * @param fields in any order, so {@code Map.of} is fine here
     * @throws IllegalArgumentException if a name is malformed or a limit is exceeded
     */
    void emit(String name, Map<String, String> fields);

    /** The stake of an account from {@link #memberAccount}; empty if it never had any. */
    OptionalLong stake(PublicKey account);

    /**
     * The weight of an account's validator in this epoch: its power multiplied by its reputation and its age. It is 0
     * if the validator is not in the set or is jailed.
     */
    long effectiveWeight(PublicKey account);
}
