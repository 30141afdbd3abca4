package io.quorate.node.rpc;

import io.quorate.node.rpc.access.Rights;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.limits.ResourceScope;

/** The sender of one request body. */
public interface Caller {
    /** The scope that pays for the calls. */
    ResourceScope from();

    /** What the caller may do, and its token. */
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

    /**
     * Creates the caller of one HTTP request.
     *
     * @param share the memory budget of the response
     */
    static Caller overHttp(ResourceScope from, Rights rights, Lease share) {
        return new Http(from, rights, share);
    }

    /** A caller over plain HTTP, which cannot get notifications. */
    record Http(ResourceScope from, Rights rights, Lease share) implements Caller {
        private static final int MAX_RESPONSE_BYTES = 16 << 20;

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
