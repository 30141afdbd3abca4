package io.quorate.sdk;

import io.quorate.api.text.Quoted;
import io.quorate.protocol.types.Bytes;
import java.util.Objects;

/** A key of the {@link KeyValueStore} with its value. Immutable. */
public final class KeyValue {
    private final String key;
    private final Bytes value;
    private final long height;

    KeyValue(String key, Bytes value, long height) {
        this.key = key;
        this.value = value;
        this.height = height;
    }

    /** The full key. */
    public String key() {
        return key;
    }

    /** A copy of the value. */
    public byte[] value() {
        return value.toBytes();
    }

    /** The value as UTF-8, with U+FFFD in place of bytes that are not. */
    public String text() {
        return value.toText();
    }

    /** The height of the block that has written the value. */
    public long height() {
        return height;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof KeyValue that
                && key.equals(that.key)
                && value.equals(that.value)
                && height == that.height;
    }

    @Override
    public int hashCode() {
        return Objects.hash(key, value, height);
    }

    /** Leaves out the value, which may be long or secret. */
    @Override
    public String toString() {
        return Quoted.of(key) + ", " + value.length() + " bytes from block " + height;
    }
}
