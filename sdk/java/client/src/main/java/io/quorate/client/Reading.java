package io.quorate.client;

import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import java.util.Optional;

/**
 * The value of a key in one snapshot of the state, as reported by a node.
 *
 * @param value empty if the key has none
 * @param height the snapshot's last block
 * @param time that block's time
 */
public record Reading(Optional<Bytes> value, Height height, BlockTime time) {}
