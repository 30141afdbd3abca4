package io.quorate.cli.bench;

import java.util.function.Consumer;

/** A limited number of HTTP connections to one node. Used only on the timeline's thread. */
interface HttpPool {
    /** Whether a connection is free. */
    boolean free();

    /**
     * Posts a body. Requires a {@link #free} connection.
     *
     * @param timeoutNanos timeout for the answer
     * @param callback called exactly once, after this method has returned; the connection is free again by then
     */
    void post(byte[] body, long timeoutNanos, Consumer<Reply> callback);

    /** Result of a request. */
    sealed interface Reply {
        /** The node answered with status 200. */
        final class Body implements Reply {
            private final byte[] bytes;

            Body(byte[] bytes) {
                this.bytes = bytes;
            }

            /** The body. Shared: do not modify. */
            byte[] bytes() {
                return bytes;
            }
        }

        record Lost(String kind) implements Reply {}
    }
}
