package io.quorate.node.rpc.methods;

import io.quorate.api.json.Json;
import io.quorate.api.json.Doc;
import io.quorate.node.rpc.RpcError;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;

/** The snapshot of the state that an answer comes from. */
record AsOf(
        @Doc("height of the snapshot's last block") Height height,
        @Doc("that block's time") BlockTime timeMillis,

        @Doc("whether a node that follows a live chain would have a newer block by now")
        boolean stale) {
    static final String DOC = "the snapshot of the state that was read";

    /** Names this snapshot in an error. That something is not found means little on a stale node, so the message says so. */
    RpcError addTo(RpcError error) {
        String message = error.message() + (stale ? " (stale read, as of block " + height + ")" : "");
        return new RpcError(error.code(), message, error.data()).with("asOf", Json.of(this));
    }
}
