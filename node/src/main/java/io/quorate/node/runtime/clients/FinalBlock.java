package io.quorate.node.runtime.clients;

import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.util.List;
import java.util.Optional;

/**
 * A final and durable block with its transaction results, events and, if it has one of its own, its finalization
 * certificate.
 */
public record FinalBlock(
        Block block, List<TransactionResult> results, List<Event> events, Optional<Certificate> finalization) {
    /** Reads a block; empty if the store does not have it, for example because it was pruned. */
    static Optional<FinalBlock> read(BlockStore blocks, Height height) {
        return blocks.block(height)
                .map(block -> new FinalBlock(
                        block,
                        blocks.results(height).orElse(List.of()),
                        blocks.events(height),
                        blocks.finalization(height)));
    }

    /** Estimated memory use, in bytes. */
    long footprint() {
        return block.transactions().stream().mapToLong(Transaction::footprint).sum()
                + results.stream().mapToLong(TransactionResult::footprint).sum()
                + events.stream().mapToLong(Event::footprint).sum();
    }
}
