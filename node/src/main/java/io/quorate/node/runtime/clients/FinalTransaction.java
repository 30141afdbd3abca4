package io.quorate.node.runtime.clients;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionResult;

/** A transaction that is final. */
public record FinalTransaction(Height height, int index, Block block, TransactionResult result) {}
