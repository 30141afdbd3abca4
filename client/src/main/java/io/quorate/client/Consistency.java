package io.quorate.client;

import java.util.Locale;

/** How recent the state of a read must be. docs/consistency.md states the guarantees. */
public enum Consistency {
    /** Includes all that this client has written or read. A node that knows that it is stale refuses. The default. */
    BOUNDED,
    /** Whatever a node has, however old. Works without a quorum. */
    STALE,
    /** Includes all that any client has written or read before the call. Costs one empty transaction. */
    LINEARIZABLE;

    /** The name in JSON-RPC and on the command line. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
