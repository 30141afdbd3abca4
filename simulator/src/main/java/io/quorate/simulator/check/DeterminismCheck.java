package io.quorate.simulator.check;

import io.quorate.chain.ModuleSchemas;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.Application.Outcome;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Compares each execution of a block with its first, on whichever node. Otherwise a module that is not deterministic
 * would only show as a proposal with a wrong root.
 */
public final class DeterminismCheck {
    /** When more are held, the oldest execution is dropped. */
    private static final int MAX_EXECUTIONS = 2_000;

    private final ModuleSchemas schemas;
    private final Consumer<Violation> report;
    private final Map<Inputs, Execution> first = new LinkedHashMap<>();

    private record Inputs(
            Hash parentRoot,
            Height height,
            BlockTime time,
            ValidatorIndex proposer,
            boolean last,
            List<Transaction> transactions) {}

    /** @param report gets a violation, since consensus would turn an exception into an invalid block */
    public DeterminismCheck(ModuleSchemas schemas, Consumer<Violation> report) {
        this.schemas = schemas;
        this.report = report;
    }

    /** Compares an outcome with the first of the same inputs, and returns it. */
    public Outcome check(MerkleState parent, BlockContext block, List<Transaction> transactions, Outcome outcome) {
        if (outcome instanceof Execution execution) {
            Inputs inputs = new Inputs(
                    parent.root(),
                    block.height(),
                    block.time(),
                    block.proposer(),
                    block.lastOfEpoch(),
                    execution.included(transactions));
            Optional.ofNullable(first.putIfAbsent(inputs, execution))
                    .ifPresent(earlier -> compare(block.height(), earlier, execution));
            if (first.size() > MAX_EXECUTIONS) {
                first.remove(first.keySet().iterator().next());
            }
        }
        return outcome;
    }

    /** Compares two executions of the block at a height. */
    public void compare(Height height, Execution one, Execution other) {
        Divergence.between(height, one, other, schemas).ifPresent(report);
    }
}
