package io.quorate.ledger.state;

import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Buffers changes on top of a read-only state; reads see the changes first. A block executes on an overlay of its
 * parent's state, and each transaction on an overlay of that, so a failed transaction is simply discarded. Not
 * thread-safe.
 */
public final class Overlay implements ReadableState {
    private final ReadableState base;
    private final Map<StateKey, Optional<byte[]>> changes = new LinkedHashMap<>();

    public Overlay(ReadableState base) {
        this.base = base;
    }

    @Override
    public Optional<byte[]> get(StateKey key) {
        Optional<byte[]> change = changes.get(key);
        return change != null ? change : base.get(key);
    }

    /** Sets the value of a key. The array is not copied: do not change it afterwards. */
    public void put(StateKey key, byte[] value) {
        changes.put(key, Optional.of(value));
    }

    public void delete(StateKey key) {
        changes.put(key, Optional.empty());
    }

    public void applyTo(Overlay other) {
        other.changes.putAll(changes);
    }

    /** An unmodifiable view of the changes in the order of their first writes. An empty value means that the key was removed. */
    public Map<StateKey, Optional<byte[]>> changes() {
        return Collections.unmodifiableMap(changes);
    }
}
