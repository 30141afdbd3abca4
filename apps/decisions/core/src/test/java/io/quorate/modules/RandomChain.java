package io.quorate.modules;

import io.quorate.chain.RandomStaking;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * Creates a deterministic chain of random transactions from a seed. Also a program that {@link DeterminismTest} runs in
 * other JVMs.
 */
final class RandomChain {
    private static final BuiltInSettings LIMITS = new BuiltInSettings(
            40,
            40,
            100_000,
            Duration.ofSeconds(4),
            List.of(new BuiltInSettings.Weight(BuiltInTestChain.keyOf("anna/i0"), 9L)));
    private static final int BLOCKS_PER_ERA = 15;

    private RandomChain() {}

    /** The transactions of one block time. */
    record Step(BlockTime time, List<Transaction> transactions) {}

    static BuiltInTestChain fresh() {
        return BuiltInTestChain.development(LIMITS, 30, 7, 1).register(RandomOperations.REGISTERED);
    }

    /** Blocks to be executed on a fresh chain. */
    static List<Step> steps(long seed, int blocks) {
        Random random = new Random(seed);
        BuiltInTestChain clock = fresh();
        RandomOperations operations = new RandomOperations(random);
        List<Step> steps = new ArrayList<>();
        BlockTime time = clock.time();
        for (int block = 0; block < blocks; block++) {
            time = time.plus(Duration.ofSeconds(random.nextInt(4)));
            List<Transaction> transactions = new ArrayList<>();
            for (int i = random.nextInt(6); i > 0; i--) {
                transactions.add(operations
                        .next(block / BLOCKS_PER_ERA, time)
                        .transaction(clock, time.plus(Duration.ofMinutes(10))));
            }
            steps.add(new Step(time, transactions));
        }
        return steps;
    }

    /** The state roots of all blocks, and a hash of all results and events. */
    static List<String> fingerprint(long seed, int blocks) {
        BuiltInTestChain chain = fresh();
        List<String> lines = new ArrayList<>();
        for (Step step : steps(seed, blocks)) {
            chain.block(step.time(), step.transactions());
            lines.add(chain.root().toHex());
        }
        lines.add(chain.history().toHex());
        return lines;
    }

    /** The fingerprints of random decisions and values and of random validator changes, for several seeds. */
    static List<String> fingerprints(List<Long> seeds, int blocks) {
        List<String> lines = new ArrayList<>();
        for (long seed : seeds) {
            lines.addAll(fingerprint(seed, blocks));
            lines.addAll(RandomStaking.fingerprint(seed, blocks));
        }
        return lines;
    }

    /** Prints fingerprints. The arguments are the number of blocks and the seeds. */
    public static void main(String[] arguments) {
        List<Long> seeds = Arrays.stream(arguments).skip(1).map(Long::valueOf).toList();
        fingerprints(seeds, Integer.parseInt(arguments[0])).forEach(System.out::println);
    }
}
