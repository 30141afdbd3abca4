package io.quorate.protocol.consensus;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.types.BlockDefect;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.TransactionResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks whether a block is valid on its parent. These rules do not depend on the view in which it is proposed. See
 * consensus.md, Blocks and execution.
 */
record BlockRules(ConsensusConfig config, EpochState epoch) {
    /** Checks a header against its parent and the rules of its epoch. */
    Optional<Rejection> problem(BlockHeader parent, BlockHeader header) {
        if (header.version() != BlockHeader.VERSION) {
            return Rejection.because(
                    BlockDefect.WRONG_CONTEXT, "protocol version " + header.version() + ", not " + BlockHeader.VERSION);
        }
        if (!header.chain().equals(config.chain())) {
            return Rejection.because(BlockDefect.WRONG_CONTEXT, "it belongs to another chain");
        }
        if (!header.epoch().equals(epoch.epoch())) {
            return Rejection.because(BlockDefect.WRONG_CONTEXT, "epoch " + header.epoch() + ", not " + epoch.epoch());
        }
        if (!header.height().equals(parent.height().next())) {
            return Rejection.because(
                    BlockDefect.WRONG_PARENT,
                    "height " + header.height() + " on a parent of height " + parent.height());
        }
        if (parent.time().isAfter(header.time())) {
            return Rejection.because(BlockDefect.WRONG_PARENT, "it is older than its parent");
        }
        if (epoch.isLast(parent)) {
            // consensus.md, Epochs: the next block belongs to the next epoch, whose validators must decide it.
            return Rejection.because(BlockDefect.WRONG_PARENT, "its parent is the last block of the epoch");
        }
        BlockLimits limits = epoch.parameters().limits();
        if (limits.areExceededBy(header)) {
            return Rejection.because(
                    BlockDefect.OVER_LIMITS,
                    header.transactionCount() + " transactions of " + header.operationCount()
                            + " operations and " + header.bodySize() + " bytes are over the limits: "
                            + limits);
        }
        if (!header.validators().equals(epoch.set().hash())) {
            return Rejection.because(BlockDefect.WRONG_VALIDATOR_SET, "it names another validator set");
        }
        if (!epoch.set().contains(header.proposer())) {
            return Rejection.because(
                    BlockDefect.WRONG_PROPOSER, "it names proposer " + header.proposer() + ", who is not in the set");
        }
        return Optional.empty();
    }

    /** Returns the context in which the application executes a block. */
    BlockContext context(BlockHeader header) {
        return new BlockContext(
                header.height(), header.epoch(), header.time(), epoch.set(), header.proposer(), epoch.isLast(header));
    }

    /** Checks that executing a block has given the roots and the next validator set that its header states. */
    Optional<Rejection> mismatch(BlockHeader header, Execution execution) {
        List<String> differences = new ArrayList<>();
        compare("state root", header.stateRoot(), execution.stateRoot(), differences);
        compare("results root", header.resultsRoot(), TransactionResult.root(execution.results()), differences);
        BlockDefect defect = differences.isEmpty() ? BlockDefect.WRONG_VALIDATOR_SET : BlockDefect.WRONG_RESULT;
        compare("next validator set", header.nextValidators(), execution.next().hash(), differences);
        return differences.isEmpty() ? Optional.empty() : Rejection.because(defect, String.join("; ", differences));
    }

    private static void compare(String name, Hash stated, Hash computed, List<String> differences) {
        if (!stated.equals(computed)) {
            differences.add("the " + name + " is " + stated + " in the block, but " + computed + " on this node");
        }
    }
}
