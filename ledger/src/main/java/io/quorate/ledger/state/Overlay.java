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
    private static final int BYTES_PER_UNIT = 1_024;

    private final ReadableState base;
    private final Map<StateKey, Optional<byte[]>> changes = new LinkedHashMap<>();
    private final Optional<Overlay> payer;
    private long bytes;
    private long work;

    public Overlay(ReadableState base) {
        this(base, Optional.empty());
    }

    private Overlay(ReadableState base, Optional<Overlay> payer) {
        this.base = base;
        this.payer = payer;
    }

    /** An overlay of this one for a transaction. What it reads and writes counts as {@link #work} here. */
    public Overlay forTransaction() {
        return new Overlay(this, Optional.of(this));
    }

    /** The work of all transactions, also of failed ones: 1 for a read, 2 for a write, and 1 for each KiB of their values. */
    public long work() {
        return work;
    }

    private void charge(int units, Optional<byte[]> value) {
        if (payer.isPresent()) {
            payer.get().work += units + length(value) / BYTES_PER_UNIT;
        }
    }

    @Override
    public Optional<byte[]> get(StateKey key) {
        Optional<byte[]> change = changes.get(key);
        Optional<byte[]> value = change != null ? change : base.get(key);
        charge(1, value);
        return value;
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
        charge(2, value);
        Optional<byte[]> before = changes.put(key, value);
        bytes += length(value) + (before == null ? ENTRY_BYTES + key.length() : -length(before));
    }

    private static int length(Optional<byte[]> value) {
        return value.isPresent() ? value.get().length : 0;
    }

    /** Estimated memory of the changes. The validity of a block depends on it. */
    public long bytes() {
        return bytes;
    }

    /** An unmodifiable view of the changes in the order of their first writes. An empty value means that the key was removed. */
    public Map<StateKey, Optional<byte[]>> changes() {
        return Collections.unmodifiableMap(changes);
    }
}
