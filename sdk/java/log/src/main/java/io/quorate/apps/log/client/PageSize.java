package io.quorate.apps.log.client;

import io.quorate.client.RpcErrorException;
import java.io.IOException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;

/** Keeps a reader's pages small enough to cross its link within the timeout (client-rules.md, Slow links). Not thread-safe. */
public final class PageSize {
    /** A node limits the bytes of a page too, so above this number a lower limit may change nothing. */
    private static final int AFTER_FIRST_TIMEOUT = 128;

    private final int max;
    private final Duration timeout;
    private int entries;

    public PageSize(int max, Duration timeout) {
        this.max = max;
        this.timeout = timeout;
        this.entries = max;
    }

    /** A request for at most this many entries. */
    public interface Read<T> {
        T atMost(int limit) throws RpcErrorException, IOException, InterruptedException;
    }

    /** Reads a page, and after each timeout a smaller one. Only the timeout of a single entry fails the call. */
    public <T> T read(long wanted, Read<T> read) throws RpcErrorException, IOException, InterruptedException {
        while (true) {
            int limit = (int) Math.min(wanted, entries);
            long began = System.nanoTime();
            try {
                T page = read.atMost(limit);
                if (System.nanoTime() - began < timeout.toNanos() / 4) {
                    entries = Math.min(max, 2 * entries);
                }
                return page;
            } catch (HttpTimeoutException e) {
                if (limit == 1 || e instanceof HttpConnectTimeoutException) {
                    throw e;
                }
                entries = Math.max(1, Math.min(limit / 8, AFTER_FIRST_TIMEOUT));
            }
        }
    }
}
