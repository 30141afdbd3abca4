package io.quorate.chain.state;

import io.quorate.chain.work.Price;
import io.quorate.chain.work.WorkMeter;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StorageException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Buffers changes on top of a read-only state; reads see the changes first. A block executes on an overlay of its
 * parent's state, and each transaction on an overlay of that, so a failed transaction is simply discarded. Not
 * thread-safe.
 *
 * <p>Each access is charged to a meter, and throws {@link WorkMeter.ExhaustedException} above its limit. The price of a
 * write does not depend on the entry that it replaces, which a restored node may lack if it is derived. Side entries are free, because nodes lay
 * them out differently.
 */
public final class Overlay implements ReadableState {
    private final ReadableState base;
    private final WorkMeter meter;
    private final Map<StateKey, Optional<byte[]>> changes = new LinkedHashMap<>();

    /** An overlay without a limit on work. */
    public Overlay(ReadableState base) {
        this(base, WorkMeter.unlimited());
    }

    public Overlay(ReadableState base, WorkMeter meter) {
        this.base = base;
        this.meter = meter;
    }

    /** The meter, to charge for work other than reads and writes. */
    public WorkMeter meter() {
        return meter;
    }

    @Override
    public Optional<byte[]> get(StateKey key) {
        Optional<byte[]> change = changes.get(key);
        Optional<byte[]> value = change != null ? change : base.get(key);

        if (!key.isSideEntry()) {
            meter.charge(Price.READ);
            meter.charge(Price.BYTE_READ, length(key, value));
        }
        return value;
    }

    @Override
    public StorageException damaged(String what) {
        return base.damaged(what);
    }

    /** Sets the value of a key. The array is not copied: do not change it afterwards. */
    public void put(StateKey key, byte[] value) {
        change(key, Optional.of(value));
    }

    public void delete(StateKey key) {
        change(key, Optional.empty());
    }

    /** Copies the changes, which are paid for, to another overlay. */
    public void applyTo(Overlay other) {
        other.changes.putAll(changes);
    }

    private void change(StateKey key, Optional<byte[]> value) {

        if (!key.isSideEntry()) {
            meter.charge(Price.WRITE);
            meter.charge(Price.BYTE_WRITTEN, length(key, value));
        }
        if (key.isProven() && !changes.containsKey(key)) {
            meter.charge(Price.LEAF);
        }
        changes.put(key, value);
    }

    private static int length(StateKey key, Optional<byte[]> value) {
        return key.length() + (value.isPresent() ? value.get().length : 0);
    }

    /**
     * An unmodifiable view of the changes in the order of their first writes. An empty value means that the key was
     * removed.
     */
    public Map<StateKey, Optional<byte[]>> changes() {
        return Collections.unmodifiableMap(changes);
    }
}
