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
    private static final int ENTRY_BYTES = 64;

    private final ReadableState base;
    private final Map<StateKey, Optional<byte[]>> changes = new LinkedHashMap<>();
    private long bytes;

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
        change(key, Optional.of(value));
    }

    public void delete(StateKey key) {
        change(key, Optional.empty());
    }

    public void applyTo(Overlay other) {
        changes.forEach(other::change);
    }

    private void change(StateKey key, Optional<byte[]> value) {
        Optional<byte[]> before = changes.put(key, value);
        bytes += length(value) + (before == null ? ENTRY_BYTES + key.length() : -length(before));
    }

    private static int length(Optional<byte[]> value) {
        return value.isPresent() ? value.get().length : 0;
    }

    /** Estimated memory of the changes. */
    public long bytes() {
        return bytes;
    }

    /** An unmodifiable view of the changes in the order of their first writes. An empty value means that the key was removed. */
    public Map<StateKey, Optional<byte[]>> changes() {
        return Collections.unmodifiableMap(changes);
    }
}
