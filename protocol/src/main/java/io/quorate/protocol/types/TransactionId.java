package io.quorate.protocol.types;

import io.quorate.crypto.hash.Hash;

/** A transaction's id: the hash of its signed bytes, without the signature. */
public record TransactionId(Hash hash) implements Comparable<TransactionId> {
    @Override
    public int compareTo(TransactionId other) {
        return hash.compareTo(other.hash);
    }

    /** The first eight hexadecimal digits, for logs. */
    public String shortHex() {
        return hash.toHex().substring(0, 8);
    }

    // Written by hand for the same reason as in Round. Module jars see them, so they are final, as generated ones are.
    @Override
    public final boolean equals(Object other) {
        return other instanceof TransactionId that && hash.equals(that.hash);
    }

    @Override
    public final int hashCode() {
        return hash.hashCode();
    }

    @Override
    public String toString() {
        return hash.toHex();
    }
}
