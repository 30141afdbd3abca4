package io.quorate.benchmarks;

import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Measures the cost of an operation in microseconds, and the state tree's part of it. Each run executes a block of
 * {@value Workload#BLOCK} transactions with one operation each, over a state in memory.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@OperationsPerInvocation(Workload.BLOCK)
public class OperationBenchmark {
    /** The kind of operation to measure. */
    @Param
    public Workload kind = Workload.CAST_VOTE;

    private LedgerState state = new LedgerState(1, 0);
    private List<Transaction> block = List.of();
    private final SortedMap<StateKey, Optional<byte[]>> proven = new TreeMap<>();

    @Setup
    public void prepare() {
        state = kind.state();
        block = kind.block(state);
        Execution execution = state.execute(block);
        LedgerState.requireAllOk(execution);
        execution.changes().entries().forEach((key, value) -> {
            if (key.isProven()) {
                proven.put(key, value);
            }
        });
    }

    @Benchmark
    public Execution execute() {
        return state.execute(block);
    }

    /** Updates only the state tree, with the changes of the same block. */
    @Benchmark
    public StateChanges stateTree() {
        return StateChanges.of(state.read(), proven);
    }
}
