package io.quorate.protocol.types;

import io.quorate.crypto.hash.Hash;

/** A chain's id: the hash of the canonical form of its genesis. Everything that is signed includes it. */
public record ChainId(Hash hash) implements Comparable<ChainId> {
    @Override
    public int compareTo(ChainId other) {
        return hash.compareTo(other.hash);
    }

    /** The first eight hexadecimal digits, for logs. */
    public String shortHex() {
        return hash.toHex().substring(0, 8);
    }

    @Override
    public String toString() {
        return hash.toHex();
    }
}
