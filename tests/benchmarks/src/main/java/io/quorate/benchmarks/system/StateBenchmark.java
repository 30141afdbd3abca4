package io.quorate.benchmarks.system;

import io.quorate.protocol.types.Genesis;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code scripts/benchmark state}: what it costs to execute and commit a transaction as the state grows. Signatures,
 * consensus and network are left out.
 */
@Command(
        name = "scripts/benchmark state",
        mixinStandardHelpOptions = true,
        header = "Measure execution and commit as the state grows, in one process.")
public final class StateBenchmark implements Runnable {
    /** Enough transactions for several checkpoints and a merge of their tables. */
    private static final int MAX_MEASURED = 500_000;

    /** Enough keys for Java to compile the code of checkpoints too. Otherwise the small states would pay for that. */
    private static final long WARMUP = 600_000;

    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean stopped;

    @Option(names = "--keys", paramLabel = "N", defaultValue = "1000000", description = "Default: ${DEFAULT-VALUE}.")
    private long keys;

    @Option(names = "--plot", paramLabel = "FILE", description = "Also draw the figures, as SVG.")
    private Optional<Path> plotFile = Optional.empty();

    private final Plot plot = new Plot("keys", Plot.Scale.LOGARITHMIC);

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new StateBenchmark()).execute(arguments));
    }

    @Override
    public void run() {
        String machine = Figures.machine();
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "benchmark-stop"));
        List<Long> sizes = new ArrayList<>();
        for (long size = 10_000; size < keys; size *= 10) {
            sizes.add(size);
        }
        sizes.add(keys);
        try {
            measure(List.of(WARMUP), point -> {}); // lets Java compile it
            PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
            out.println("| keys | us per transaction | CPU us, with background work | disk, MB | resident, MB |");
            out.println("|---|---|---|---|---|");
            measure(sizes, point -> {
                out.printf(
                        Locale.ROOT,
                        "| %,d | %.1f | %.1f | %d | %d |%n",
                        point.keys(),
                        point.micros(),
                        point.cpuMicros(),
                        point.diskMegabytes(),
                        point.residentMegabytes());
                plot.add("CPU per transaction, us", point.keys(), point.cpuMicros());
                plot.add("execution and commit per transaction, us", point.keys(), point.micros());
            });
            plot.write(plotFile);
            out.println("\n" + machine);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            ended.countDown();
        }
    }

    /** Lets the measurement end and delete its files. */
    private void stop() {
        stopped = true;
        try {
            ended.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private record Point(long keys, double micros, double cpuMicros, long diskMegabytes, long residentMegabytes) {}

    private void measure(List<Long> sizes, Consumer<Point> out) {
        Genesis genesis = GrowingChain.genesis();
        try (TemporaryDirectory directory = TemporaryDirectory.create();
                BasePath base = BasePath.open(directory.path());
                RocksBlockStore store = RocksBlockStore.open(base, genesis.chain(), GrowingChain.LIMITS)) {
            GrowingChain chain = new GrowingChain(genesis, store, () -> stopped);
            for (long size : sizes) {
                long measured = Math.min(size / 2, MAX_MEASURED);
                chain.grow(size - measured, GrowingChain.FILL_OPERATIONS);
                GrowingChain.Cost cost = chain.grow(size, 1);
                if (stopped) {
                    return;
                }
                out.accept(new Point(
                        size,
                        cost.nanos() / 1e3 / measured,
                        cost.cpuNanos() / 1e3 / measured,
                        directory.bytes() / 1_000_000,
                        ProcessUsage.residentMegabytes(ProcessHandle.current().pid())));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
