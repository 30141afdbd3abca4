package io.quorate.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.Application.Outcome;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/**
 * Nodes that reach the same states in different ways. One executes every block. At random heights, another is restored
 * from a snapshot, a third restarts from its checkpoint, and a fourth does both.
 */
public final class NodeHistories {
    private final Chain ledger;
    private final long seed;
    private final Random random;
    private final Store executed;
    private final Store restored;
    private final Store restarted;
    private final Store both;

    public NodeHistories(Chain ledger, MemoryState state, long seed) {
        this.ledger = ledger;
        this.seed = seed;
        this.random = new Random(seed);
        this.executed = new Store(state);
        this.restored = new Store(state);
        this.restarted = new Store(state);
        this.both = new Store(state);
    }

    /** Executes a block on all nodes, which must agree on everything. They keep its changes if it is valid. */
    public Outcome execute(BlockContext context, List<Transaction> transactions) {
        for (Store node : List.of(restored, both)) {
            if (random.nextInt(8) == 0) {
                node.startFrom(MemoryState.of(
                        RestoredStateTest.restored(new TreeMap<>(executed.state.entries()), executed.state.root())));
            }
        }
        for (Store node : List.of(restarted, both)) {
            if (random.nextInt(5) == 0) {
                node.restart();
            }
        }
        Outcome expected = executed.execute(context, transactions);
        for (Store node : List.of(restored, restarted, both)) {
            assertThat(agreed(node.execute(context, transactions)))
                    .as("seed %d, height %s", seed, context.height())
                    .isEqualTo(agreed(expected));
        }
        return expected;
    }

    /** What a restored leader proposes. */
    public Execution propose(BlockContext context, List<Transaction> pending) {
        return (Execution) ledger.propose(restored.state, context, pending, () -> Long.MAX_VALUE);
    }

    /** All of an outcome except the changes, whose derived entries may differ. */
    public static List<Object> agreed(Outcome outcome) {
        return outcome instanceof Execution valid
                ? List.of(
                        valid.work(),
                        valid.stateRoot(),
                        TransactionResult.root(valid.results()),
                        valid.next().hash(),
                        valid.events())
                : List.of(outcome);
    }

    /** Like a node's store, it logs the changes since its checkpoint without the tree. */
    private final class Store {
        private final Map<StateKey, Optional<byte[]>> log = new TreeMap<>();
        private MemoryState checkpoint;
        private MemoryState state;

        Store(MemoryState first) {
            startFrom(first);
        }

        private void startFrom(MemoryState first) {
            checkpoint = first.copy();
            state = first.copy();
            log.clear();
        }

        void restart() {
            checkpoint.apply(StateChanges.of(checkpoint, log));
            startFrom(checkpoint);
        }

        Outcome execute(BlockContext context, List<Transaction> transactions) {
            Outcome outcome = ledger.execute(state, context, transactions);
            if (outcome instanceof Execution valid) {
                state.apply(valid.changes());
                valid.changes().forEach(log::put);
            }
            return outcome;
        }
    }
}
