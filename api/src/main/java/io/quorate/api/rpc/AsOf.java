package io.quorate.api.rpc;

import io.quorate.api.json.Doc;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;

/** The snapshot of the state that an answer comes from. */
public record AsOf(
        @Doc("height of the snapshot's last block") Height height,
        @Doc("that block's time") BlockTime timeMillis,

        @Doc("whether a node that follows a live chain would have a newer block by now")
        boolean stale) {
    public static final String DOC = "the snapshot of the state that was read";
}
