package io.quorate.apps.abci.core;

import com.google.protobuf.ByteString;
import java.util.List;

/**
 * The transactions that have passed their check, and wait in an adapter's pool for their execution.
 *
 * @param oldest some of them, in the order of their arrival
 * @param count the number of all
 * @param bytes the length of all
 */
public record PoolContents(List<ByteString> oldest, int count, long bytes) {
    public static final PoolContents EMPTY = new PoolContents(List.of(), 0, 0);
}
