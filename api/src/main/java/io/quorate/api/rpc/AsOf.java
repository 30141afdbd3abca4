package io.quorate.api.rpc;

import io.quorate.api.json.Doc;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Height;

/** The state snapshot that a result was read from. */
public record AsOf(
        @Doc("height of the snapshot's last block") Height height,
        @Doc("that block's time") BlockTime timeMillis,

        @Doc("whether the block is older than expected of a node in sync with a live chain")
        boolean stale,

        @Doc("the chain; heights and indexes of different chains cannot be compared")
        ChainId chainId) {
    public static final String DOC = "the state snapshot that was read";

    /** The snapshot after a block. */
    public static AsOf of(BlockHeader block, boolean stale) {
        return new AsOf(block.height(), block.time(), stale, block.chain());
    }
}
