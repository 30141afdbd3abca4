package io.quorate.protocol.consensus;

import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.TransactionResult;
import java.util.Optional;

/**
 * Checks whether a block is valid on its parent. These rules do not depend on the view in which it is proposed. See
 * consensus.md, Blocks and execution.
 */
record BlockRules(ConsensusConfig config, EpochState epoch) {
    /** Checks a header against the rules of its epoch and its parent; returns the problem, if there is one. */
    Optional<String> problem(BlockHeader parent, BlockHeader header) {
        if (header.version() != BlockHeader.VERSION) {
            return Optional.of("protocol version " + header.version() + ", not " + BlockHeader.VERSION);
        }
        if (!header.chain().equals(config.chain())) {
            return Optional.of("it belongs to another chain");
        }
        if (!header.epoch().equals(epoch.epoch())) {
            return Optional.of("epoch " + header.epoch() + ", not " + epoch.epoch());
        }
        if (!header.height().equals(parent.height().next())) {
            return Optional.of("height " + header.height() + " on a parent of height " + parent.height());
        }
        if (parent.time().isAfter(header.time())) {
            return Optional.of("it is older than its parent");
        }
        if (epoch.isLast(parent)) {
            // consensus.md, Epochs: no block follows the last one in its epoch
            return Optional.of("its parent is the last block of the epoch");
        }
        BlockLimits limits = epoch.parameters().limits();
        if (limits.areExceededBy(header)) {
            return Optional.of(header.transactionCount() + " transactions of " + header.operationCount()
                    + " operations and " + header.bodySize() + " bytes are over the limits: "
                    + limits);
        }
        if (!header.validators().equals(epoch.set().hash())) {
            return Optional.of("it names another validator set");
        }
        if (!epoch.set().contains(header.proposer())) {
            return Optional.of("it names proposer " + header.proposer() + ", who is not in the set");
        }
        return Optional.empty();
    }

    /** The context in which the application executes a block. */
    BlockContext context(BlockHeader header) {
        return new BlockContext(
                header.height(), header.epoch(), header.time(), epoch.set(), header.proposer(), epoch.isLast(header));
    }

    /** Compares the result of execution with the header; returns the difference, if there is one. */
    Optional<String> mismatch(BlockHeader header, Execution execution) {
        if (!header.stateRoot().equals(execution.stateRoot())) {
            return Optional.of("state root " + header.stateRoot() + ", not " + execution.stateRoot());
        }
        if (!header.resultsRoot().equals(TransactionResult.root(execution.results()))) {
            return Optional.of("its results root does not match the execution result");
        }
        if (!header.nextValidators().equals(execution.next().hash())) {
            return Optional.of("it names another next validator set");
        }
        return Optional.empty();
    }
}
