package io.quorate.apps.log.client;

import io.quorate.client.RpcErrorException;
import java.io.IOException;
import java.util.Optional;

/**
 * Reads from the oldest entry of a log. The node must choose that entry: in a log that expires, any index that a distant
 * reader names may be deleted before its request arrives.
 */
public final class OldestEntry {
    /** A node can name ever greater indexes, truly or not. */
    private static final int MAX_RETRIES = 16;

    private OldestEntry() {}

    /** A request for entries. */
    public interface Request<T> {
        /** Requests the entries from an index on, or from the oldest if it is empty. */
        T from(Optional<Long> index) throws RpcErrorException, IOException, InterruptedException;
    }

    /** Makes the request without an index. A node of 0.5.0 demands one for a receipt, and is asked for those that it names. */
    public static <T> T read(Request<T> request) throws RpcErrorException, IOException, InterruptedException {
        try {
            return request.from(Optional.empty());
        } catch (RpcErrorException e) {
            if (!e.data("parameter").equals(Optional.of("fromIndex"))) {
                throw e;
            }
        }
        long oldest = 1;
        for (int retries = 0; retries < MAX_RETRIES; retries++) {
            try {
                return request.from(Optional.of(oldest));
            } catch (RpcErrorException e) {
                oldest = after(oldest, e);
            }
        }
        return request.from(Optional.of(oldest));
    }

    /**
     * Returns the oldest index of a log whose entry at this index was trimmed.
     *
     * @throws RpcErrorException the given one, unless it says so
     */
    public static long after(long index, RpcErrorException error) throws RpcErrorException {
        return error.data("oldest")
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::parseLong)
                .filter(oldest -> oldest > index)
                .orElseThrow(() -> error);
    }
}
