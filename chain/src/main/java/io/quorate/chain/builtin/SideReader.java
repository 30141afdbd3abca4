package io.quorate.chain.builtin;

import io.quorate.chain.module.StateReader;
import java.util.Optional;

/** Reads side tables too. Not thread-safe. */
public interface SideReader extends StateReader {
    /** The same reader, which must be a context or another reader of a whole state. */
    static SideReader of(StateReader state) {
        return (SideReader) state;
    }

    /** The value of a key. The array is shared: never change it. */
    Optional<byte[]> get(SideTable table, byte[] key);

    /** Returns what to throw for an entry of a side table that is wrong or missing. That is a fault of this node, and never a result. */
    RuntimeException damaged(String what);
}
