package io.quorate.benchmarks;

import io.quorate.chain.module.Operation;
import io.quorate.chain.staking.KeyProofs;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Compares prices with costs: fills blocks with the most expensive use of each price, up to the work limit or the
 * default limits of genesis, and prints their work, the CPU time of the executing thread, and the memory of the result.
 */
public final class WorkCalibration {
    private static final BlockLimits LIMITS = new BlockLimits(1 << 20, 5_000);
    private static final int VALUES = 500_000;
    private static final int RUNS = 9;
    private static final long FAR_DEADLINE = 1L << 40;

    /** Not ASCII, which is faster to decode. */
    private static final String LONG_VOTE = "\u00e9".repeat(QuorumCalls.MAX_VOTE_BYTES / 2);

    private static final PublicKey SENDER = LedgerState.key(LedgerState.account(0));
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final List<String> IDS = IntStream.range(0, Electorate.MAX_SIZE)
            .mapToObj(i -> own(Integer.toString(i, 36)))
            .toList();

    private final LedgerState state = new LedgerState(4, 0);
    private int keys;

    private WorkCalibration() {}

    public static void main(String[] arguments) {
        System.out.println("| block | operations | work, millions | CPU, ms | result, MiB |\n|---|---|---|---|---|");
        WorkCalibration calibration = new WorkCalibration();
        calibration.values();
        calibration.signatures();
        calibration.decisions();
    }

    private void values() {
        prepare(VALUES, 250, i -> put("k" + i, 8));
        prepare(1, 1, i -> put("long", KvCalls.MAX_VALUE_BYTES));
        measure("new values, one per transaction", 1, i -> put("n" + i, 8));
        measure("new values, 250 per transaction", 250, i -> put("n" + i, 8));
        measure("failing reads of 32 KiB", 1, i -> KvCalls.deleteIfEqual(own("long"), Bytes.ofText("x")));
    }

    private void signatures() {
        Signer old = LedgerState.signer(LedgerState.consensus(0));
        measure("failing `RotateKey`", 1, i -> {
            // A key that no cache knows, in each run.
            PublicKey next = LedgerState.key("next " + keys++);
            Signature byOld = old.sign(KeyProofs.rotation(state.chain(), SENDER, old.publicKey(), next));
            return StakingCalls.rotateKey(next, byOld, byOld);
        });
    }

    private void decisions() {
        state.register(IDS);
        measure("first votes", 250, i -> vote(0, "n" + i, "v"));
        measure(
                "openings with 1,000 electors",
                1,
                i -> open("n" + i, new Electorate.Listed(IDS), QuorumKind.MAJORITY, FAR_DEADLINE));
        prepare(20_000, 100, i -> open("timed" + i, new Electorate.Open(1), QuorumKind.MAJORITY, FAR_DEADLINE + i));
        measure("votes that remove the earliest deadline", 100, i -> vote(0, "timed" + i, "v"));
        Electorate groups =
                new Electorate.Grouped(IDS.stream().limit(100).map(List::of).toList(), 2, 1);
        prepare(100, 1, i -> open("groups" + i, groups, QuorumKind.GROUPS, FAR_DEADLINE));
        measure("different votes of 100 groups", 1, i -> vote(i % 100, "groups" + i / 100, "v" + i));
        prepare(1_000, 10, i -> vote(0, "long" + i, LONG_VOTE));
        measure("votes that decide values of 4 KiB", 10, i -> vote(1, "long" + i, "v"));
        BlockTime thirdBlock = state.time().plus(Duration.ofMillis(2 * LedgerState.BLOCK_MILLIS));
        prepare(100, 10, i -> open("due" + i, new Electorate.Open(3), QuorumKind.MAJORITY, thirdBlock.millis()));
        prepare(100, 10, i -> vote(0, "due" + i, LONG_VOTE));
        measure("the same, while 100 such decisions expire", 10, i -> vote(1, "long" + i, "v"));
    }

    private static String own(String name) {
        return LedgerState.name(0) + "/" + name;
    }

    private static Operation put(String key, int bytes) {
        return KvCalls.put(own(key), Bytes.of(new byte[bytes]));
    }

    private static Operation vote(int instance, String topic, String value) {
        return QuorumCalls.vote(IDS.get(instance), own(topic), value, Optional.empty());
    }

    private static Operation open(String topic, Electorate electorate, QuorumKind quorum, long deadlineMillis) {
        BallotRule ballot = new BallotRule.Open(Optional.of(new BlockTime(deadlineMillis)));
        return QuorumCalls.open(own(topic), new DecisionRules(electorate, quorum, Weighting.EQUAL, ballot));
    }

    private Transaction transaction(int number, int each, IntFunction<Operation> operation) {
        Operation[] operations = IntStream.range(number * each, (number + 1) * each)
                .mapToObj(operation)
                .toArray(Operation[]::new);
        return state.transaction(
                operations[0].call() instanceof QuorumProto.Call call && call.hasVote()
                        ? LedgerState.key(call.getVote().getInstanceId())
                        : SENDER,
                operations);
    }

    private void prepare(int count, int each, IntFunction<Operation> operation) {
        state.run(IntStream.range(0, count / each)
                .mapToObj(i -> transaction(i, each, operation))
                .toList());
    }

    private List<Transaction> pending(int max, int each, IntFunction<Operation> operation) {
        List<Transaction> pending = new ArrayList<>();
        int bytes = 0;
        while (pending.size() < Math.min(max, LIMITS.operations() / each)) {
            Transaction next = transaction(pending.size(), each, operation);
            bytes += next.size();
            if (bytes > LIMITS.bytes()) {
                break;
            }
            pending.add(next);
        }
        return pending;
    }

    private void measure(String name, int each, IntFunction<Operation> operation) {
        Execution full = state.propose(pending(LIMITS.transactions(), each, operation));
        int count = full.results().size();
        long[] nanos = new long[RUNS];
        for (int run = 0; run < RUNS; run++) {
            List<Transaction> block = pending(count, each, operation);
            long start = THREADS.getCurrentThreadCpuTime();
            TransactionResult.root(state.execute(block).results());
            nanos[run] = THREADS.getCurrentThreadCpuTime() - start;
        }
        Arrays.sort(nanos);
        System.out.printf(
                Locale.ROOT,
                "| %s | %,d | %d | %d | %d |%n",
                name,
                count * each,
                full.work() / 1_000_000,
                nanos[RUNS / 2] / 1_000_000,
                full.footprint() >> 20);
    }
}
