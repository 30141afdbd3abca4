package io.quorate.benchmarks.system;

import com.sun.management.OperatingSystemMXBean;
import io.quorate.api.application.Applications;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.modules.decisions.execution.QuorumModule;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.values.KvCalls;
import io.quorate.modules.values.KvModule;
import io.quorate.node.config.Chains;
import io.quorate.node.memory.MemoryBudget;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.Application.Outcome;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.replica.GenesisBlock;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.rocks.RocksLimits;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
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
    private static final int BLOCK = 100;

    /** Enough transactions for several checkpoints and a merge of their tables. */
    private static final int MAX_MEASURED = 500_000;

    /** Operations in a transaction between the measurements. A block of these stays below the work limit. */
    private static final int FILL_OPERATIONS = 16;

    /** Enough keys for Java to compile the code of checkpoints too. Otherwise the small states would pay for that. */
    private static final long WARMUP = 600_000;

    private static final Duration BLOCK_TIME = Duration.ofMillis(20);
    private static final PublicKey SENDER = DevelopmentKeys.ALICE.operator().publicKey();
    private static final Signature UNCHECKED = Signature.of(new byte[64]);
    private static final OperatingSystemMXBean SYSTEM =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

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
        Genesis genesis = Chains.load("local4")
                .withModules(List.of(
                        QuorumModule.SCHEMA.spec(QuorumModule.SCHEMA.settings()),
                        // One member writes all keys, so its quotas must not end the run.
                        KvModule.SCHEMA.spec(KvProto.Settings.newBuilder()
                                .setMaxKeys(Long.MAX_VALUE)
                                .setMaxBytes(Long.MAX_VALUE)
                                .build())));
        try (TemporaryDirectory directory = TemporaryDirectory.create();
                BasePath base = BasePath.open(directory.path());
                RocksBlockStore store = RocksBlockStore.open(
                        base,
                        genesis.chain(),
                        RocksLimits.within(MemoryBudget.parse("4GB").store()))) {
            Chain chain = new Chain(genesis, store);
            for (long size : sizes) {
                long measured = Math.min(size / 2, MAX_MEASURED);
                chain.grow(size - measured, FILL_OPERATIONS);
                chain.nanos = 0;
                chain.cpu = 0;
                chain.grow(size, 1);
                if (stopped) {
                    return;
                }
                out.accept(new Point(
                        size,
                        chain.nanos / 1e3 / measured,
                        chain.cpu / 1e3 / measured,
                        directory.bytes() / 1_000_000,
                        ProcessUsage.residentMegabytes(ProcessHandle.current().pid())));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds blocks to a store, each transaction with new keys. */
    private final class Chain {
        private final Genesis genesis;
        private final Application ledger;
        private final BlockStore store;
        private Block head;
        private long keys;
        private long nanos;
        private long cpu;

        Chain(Genesis genesis, BlockStore store) {
            SignatureScheme ed25519 = SignatureSchemes.ed25519();
            this.genesis = genesis;
            this.ledger = Applications.modules().chain(genesis, ed25519, ed25519);
            this.store = store;
            Commit first = GenesisBlock.of(genesis, ledger);
            store.commit(first);
            this.head = first.block();
        }

        void grow(long size, int operations) {
            while (keys < size && !stopped) {
                BlockTime time = head.header().time().plus(BLOCK_TIME);
                List<Transaction> transactions = new ArrayList<>();
                while (transactions.size() < BLOCK && keys < size) {
                    transactions.add(transaction(time, (int) Math.min(operations, size - keys)));
                }
                long cpuBefore = SYSTEM.getProcessCpuTime();
                long before = System.nanoTime();
                add(time, transactions);
                nanos += System.nanoTime() - before;
                cpu += SYSTEM.getProcessCpuTime() - cpuBefore;
            }
        }

        private Transaction transaction(BlockTime time, int operations) {
            List<byte[]> encoded = new ArrayList<>();
            for (int i = 0; i < operations; i++) {
                encoded.add(KvCalls.put("alice/key-" + keys++, Bytes.of(new byte[32]))
                        .encode());
            }
            return new Transaction.Draft(
                            genesis.chain(),
                            SENDER,
                            new Transaction.Salt(1, keys),
                            time.plus(Duration.ofMinutes(2)),
                            encoded)
                    .signed(UNCHECKED);
        }

        private void add(BlockTime time, List<Transaction> transactions) {
            BlockContext context = new BlockContext(
                    head.height().next(), new Epoch(1), time, genesis.validators(), new ValidatorIndex(0), false);
            Outcome outcome = ledger.execute(store.state(), context, transactions);
            if (!(outcome instanceof Execution execution)
                    || !execution.results().stream().allMatch(TransactionResult.Ok.class::isInstance)) {
                throw new IllegalStateException("the block is invalid: " + outcome);
            }
            Hash set = genesis.validators().hash();
            BlockHeader header = new BlockHeader(
                    BlockHeader.VERSION,
                    genesis.chain(),
                    context.epoch(),
                    context.height(),
                    head.id(),
                    context.proposer(),
                    time,
                    transactions.size(),
                    Block.operationCount(transactions),
                    Block.bodySize(transactions),
                    Hash.ZERO,
                    Hash.ZERO,
                    execution.stateRoot(),
                    set,
                    set);
            head = Block.of(header, transactions);
            store.commit(new Commit(
                    head,
                    execution.results(),
                    execution.changes(),
                    execution.events(),
                    Optional.empty(),
                    Optional.empty(),
                    List.of()));
            store.sync();
        }
    }
}
