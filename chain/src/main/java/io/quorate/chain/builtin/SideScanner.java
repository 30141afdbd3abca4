package io.quorate.chain.builtin;

import java.util.List;
import java.util.Map;

/** Scans the immutable indexes of a state, for callers outside execution. It may find entries that were deleted, or that later blocks wrote. */
@FunctionalInterface
public interface SideScanner {
    /** The first entries from a key on and before another, in their order. There are fewer than {@code limit} only if they are all. */
    List<Map.Entry<byte[], byte[]>> scan(SideTable table, byte[] from, byte[] to, int limit);
}
