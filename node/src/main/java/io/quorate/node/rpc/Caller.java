package io.quorate.node.rpc;

import io.quorate.api.json.JsonStyle;
import io.quorate.node.rpc.access.Rights;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.limits.ResourceScope;
import java.time.Duration;

/** The sender of one request body. */
public interface Caller {
    /** The scope that pays for the calls. */
    ResourceScope from();

    /** What the caller may do now, and its token. */
    Rights rights();

    /** Maximum length of the response to one body, in bytes, for a batch or a single call. */
    int maxResponseBytes();

    /**
     * Reserves memory for a part of the response until the response is sent. Returns false if the node has too little
     * left.
     *
     * <p>Thread-safe.
     */
    boolean tryReserve(int bytes);

    /** For how long the caller waits for the response; zero if it has not said so. */
    default Duration timeout() {
        return Duration.ZERO;
    }

    /** How the caller wants bytes (rpc.md, Lean answers). */
    JsonStyle style();

    /**
     * For how long a call waits until a transaction is final. It ends a little before the caller's {@link #timeout}, so
     * that the error, which names the transaction, still arrives.
     *
     * @param least the node's own timeout. A caller cannot shorten it, because timeouts open the circuit breaker
     */
    default Duration finalityTimeout(Duration least) {
        long millis = timeout().toMillis();
        return Duration.ofMillis(Math.max(least.toMillis(), millis - Math.min(millis / 6, least.toMillis())));
    }

    /**
     * Creates the caller of one HTTP request that states no timeout.
     *
     * @param share the memory budget of the response
     */
    static Caller overHttp(ResourceScope from, Rights rights, Lease share) {
        return new Http(from, rights, share, Duration.ZERO, JsonStyle.FULL);
    }

    /** A caller over plain HTTP, which cannot get notifications. */
    record Http(ResourceScope from, Rights rights, Lease share, Duration timeout, JsonStyle style) implements Caller {
        private static final int MAX_RESPONSE_BYTES = 16 << 20;

        @Override
        public Rights rights() {
            return rights.current();
        }

        @Override
        public int maxResponseBytes() {
            return MAX_RESPONSE_BYTES;
        }

        @Override
        public boolean tryReserve(int bytes) {
            return share.tryReserve(bytes);
        }
    }
}
