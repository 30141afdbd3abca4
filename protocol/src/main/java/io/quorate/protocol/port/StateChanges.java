package io.quorate.protocol.port;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** The state changes of a block: for each changed key its new value, or empty if deleted. Immutable. */
public final class StateChanges {
    public static final StateChanges NONE = new StateChanges(new TreeMap<>());

    /** Estimated memory of an entry without the bytes of its key and value. */
    private static final long ENTRY_BYTES = 128;

    private final Map<StateKey, Optional<byte[]>> changes;

    /** Copies the map (not the arrays). */
    public StateChanges(Map<StateKey, Optional<byte[]>> changes) {
        this.changes = new LinkedHashMap<>(changes);
    }

    /** A copy of the changes in key order. {@link #forEach} is cheaper. */
    public SortedMap<StateKey, Optional<byte[]>> entries() {
        return new TreeMap<>(changes);
    }

    /** Visits the changes in the order of the map that they were made of. */
    public void forEach(BiConsumer<StateKey, Optional<byte[]>> visitor) {
        changes.forEach(visitor);
    }

    /** The change of a key; empty if the key did not change. */
    public Optional<Optional<byte[]>> of(StateKey key) {
        return Optional.ofNullable(changes.get(key));
    }

    /** Estimated memory use, in bytes. */
    public long footprint() {
        long bytes = 0;
        for (Map.Entry<StateKey, Optional<byte[]>> entry : changes.entrySet()) {
            Optional<byte[]> value = entry.getValue();
            bytes += ENTRY_BYTES + entry.getKey().length() + (value.isPresent() ? value.get().length : 0);
        }
        return bytes;
    }

    /** The state that results from applying these changes to {@code parent}. */
    public ReadableState over(ReadableState parent) {
        return key -> of(key).orElseGet(() -> parent.get(key));
    }
}
