package io.quorate.client;

import java.util.Locale;

/** How recent the state of a read must be. docs/concepts/consistency.md states the guarantees. */
public enum Consistency {
    /**
     * Reflects all earlier writes and reads of this client. A node that knows it is stale rejects the read. The
     * default.
     */
    BOUNDED,
    /** The node's current state, however old. Works without a quorum. */
    STALE,
    /** Reflects all writes and reads that any client completed before the call. Costs one empty transaction. */
    LINEARIZABLE;

    /** The name in JSON-RPC and on the command line. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
