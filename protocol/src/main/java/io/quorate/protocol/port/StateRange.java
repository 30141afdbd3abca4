package io.quorate.protocol.port;

import java.util.Arrays;

/** A range of state keys in unsigned order: {@code from} is included, {@code to} is not. Nobody changes the arrays. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record StateRange(byte[] from, byte[] to) {
    /** Whether a key is in this range. */
    public boolean contains(StateKey key) {
        byte[] bytes = key.toBytes();
        return Arrays.compareUnsigned(from, bytes) <= 0 && Arrays.compareUnsigned(bytes, to) < 0;
    }

    /** The rest of this range after one of its keys. */
    public StateRange after(StateKey key) {
        return new StateRange(key.successor(), to);
    }
}
