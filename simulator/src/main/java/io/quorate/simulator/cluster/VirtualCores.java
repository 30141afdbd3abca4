package io.quorate.simulator.cluster;

import io.quorate.crypto.signature.ObservedScheme;
import io.quorate.protocol.ingress.SeenTransactions;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.NodeSize;
import io.quorate.protocol.limits.WorkClocks;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Checks;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import io.quorate.simulator.scenario.Fault;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongSupplier;

/**
 * The processors of one node. A virtual thread runs its code at once, and adds up what that would cost. The thread is
 * then busy for that time, which is longer if more threads are busy than there are cores.
 */
final class VirtualCores {
    private static final Fault.Processors FREE = new Fault.Processors(NodeSize.DEFAULT.cores(), 0, 0);

    /** Several blocks of the simulated chain. */
    private static final int CACHED_TRANSACTIONS = 8_192;

    /** About the work of a transaction that writes one key. Admission is not metered, and is taken to cost as much. */
    static final long WORK_OF_A_WRITE = 25_000;

    /** A busy thread is taken to have further tasks for this long. It does not slow down all of a long execution. */
    private static final long FURTHER_TASKS_MICROS = 10_000;

    private final World world;
    private final SimulatedNode node;
    private final Fault.Processors processors;
    private int busyThreads;
    private long busyUntilMicros;
    private boolean measuring;
    private long elapsedMicros;
    private long cpuMicros;

    VirtualCores(World world, SimulatedNode node, boolean honest) {
        this.world = world;
        this.node = node;
        this.processors = world.costs()
                .map(CostModel::processors)
                .or(world.scenario()::processors)
                .filter(any -> honest)
                .orElse(FREE);
    }

    /** A process starts, with all cores free. Returns its limits. */
    LimitTree start() {
        busyThreads = 0;
        return new LimitTree(
                WorkClocks.of(() -> 1_000 * nowMicros(), () -> 1_000 * cpuMicros),
                new NodeSize(processors.cores(), 1, OptionalInt.empty()));
    }

    /** The time that the running thread has reached. */
    long nowMicros() {
        return world.queue().now() + elapsedMicros;
    }

    /** Runs code on a thread, and returns the microseconds that it takes. */
    long measure(Runnable work) {
        measuring = true;
        try {
            work.run();
            return elapsedMicros;
        } finally {
            measuring = false;
            elapsedMicros = 0;
        }
    }

    /** Keeps a thread busy for some microseconds, and then continues unless the node has stopped. */
    void occupy(long micros, Runnable then) {
        if (micros == 0) {
            then.run();
            return;
        }
        busyThreads++;
        busyUntilMicros = Math.max(busyUntilMicros, world.queue().now() + micros);
        node.after(micros, () -> {
            busyThreads--;
            then.run();
        });
    }

    /** Charges the running thread. Work outside the threads, such as that of a start, takes no time. */
    void spend(long micros) {
        if (measuring) {
            cpuMicros += micros;
            world.report(observer -> observer.computed(micros));
            long shared = Math.min(micros, Math.max(0, busyUntilMicros - nowMicros()) + FURTHER_TASKS_MICROS);
            elapsedMicros += micros - shared + Math.max(shared, shared * (busyThreads + 1) / processors.cores());
        }
    }

    /** Makes the running thread wait. */
    void block(long micros) {
        if (measuring) {
            elapsedMicros += micros;
        }
    }

    /** Returns a verifier for a new process, whose signature checks take time. */
    Verifier verifier() {
        if (processors.equals(FREE)) {
            return world.verifier();
        }
        Runnable onVote = () -> {
            spend(processors.signatureMicros());
            world.report(observer -> observer.spent(node.number(), 1, 0));
        };
        // The costs of a scheme are those of its votes.
        long transactionMicros = world.costs().isPresent() ? 0 : processors.signatureMicros();
        return new Verifier(
                world.genesis().chain(),
                new ObservedScheme(world.scheme(), onVote),
                new ObservedScheme(world.transactionScheme(), () -> spend(transactionMicros)),
                new SeenTransactions(CACHED_TRANSACTIONS));
    }

    /** Returns an application whose transactions take time. */
    Application charging(Application application) {
        if (processors.nanosPerWorkUnit() == 0) {
            return application;
        }
        return new SharedGenesis(application, world.genesis()) {
            @Override
            public Outcome propose(
                    MerkleState parent,
                    BlockContext context,
                    List<Transaction> transactions,
                    LongSupplier workPerSource) {

                return charged(super.propose(parent, context, transactions, workPerSource));
            }

            @Override
            public Outcome execute(MerkleState parent, BlockContext context, List<Transaction> transactions) {

                return charged(super.execute(parent, context, transactions));
            }

            @Override
            public Checks checks(ReadableState state) {
                return charging(super.checks(state));
            }
        };
    }

    private Application.Checks charging(Application.Checks checks) {
        return new Application.Checks() {
            @Override
            public Optional<Rejection> checkInclusion(BlockTime time, Transaction transaction) {
                return checks.checkInclusion(time, transaction);
            }

            @Override
            public Optional<Application.Share> share(Transaction transaction) {
                return checks.share(transaction);
            }

            @Override
            public Optional<Rejection> checkAdmission(BlockTime time, Transaction transaction) {
                spend(WORK_OF_A_WRITE * processors.nanosPerWorkUnit() / 1_000);
                return checks.checkAdmission(time, transaction);
            }

            @Override
            public Optional<Application.Link> link(Transaction transaction) {
                return checks.link(transaction);
            }
        };
    }

    private Application.Outcome charged(Application.Outcome outcome) {
        if (outcome instanceof Application.Execution execution) {
            if (!execution.results().isEmpty()) {
                node.awaitStep(Fault.Step.EXECUTION);
            }
            spend(execution.work() * processors.nanosPerWorkUnit() / 1_000);
        }
        return outcome;
    }
}
