package io.quorate.node.rpc.methods;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.protocol.types.Height;

/** The parameters that every read of the state has (consistency.md, Reads). */
public record ReadOptions(
        @Doc("wait until the node has this block, such as that of an earlier write or read")
        @Values(min = 0, fallback = "0")
        Height minHeight,

        @Doc("bounded: rejected if the node knows it is stale; stale: the node's current state,"
                + " however old; linearizable: includes every write that was acknowledged before the call")
        @Values(
                oneOf = {BOUNDED, STALE, LINEARIZABLE},
                fallback = BOUNDED)
        String consistency) {
    private static final String BOUNDED = "bounded";
    private static final String STALE = "stale";
    private static final String LINEARIZABLE = "linearizable";

    /** The newest state, unless the node knows that it is stale. */
    public static final ReadOptions DEFAULT = new ReadOptions(Height.ZERO, BOUNDED);

    /** Any state from this block on, however old. */
    public static ReadOptions from(Height height) {
        return new ReadOptions(height, STALE);
    }

    boolean allowsStale() {
        return consistency.equals(STALE);
    }

    boolean isLinearizable() {
        return consistency.equals(LINEARIZABLE);
    }
}
