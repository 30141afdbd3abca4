package io.quorate.cli.bench;

import io.quorate.cli.bench.BenchOptions.Pace;
import io.quorate.client.RpcConnection;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.BlockTime;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs one benchmark: asks the nodes for their chain, generates the load and collects the measurement. Blocks the
 * calling thread.
 */
record BenchRun(
        BenchOptions options,
        ScheduledExecutorService loop,
        Consumer<String> notes,
        Consumer<Progress> progress,
        Interruption interruption) {

    /** Time until a transaction expires. Short, because nodes remember a transaction until it expires. */
    private static final Duration TRANSACTION_LIFETIME = Duration.ofMinutes(2);

    /** Limits for signing transactions in advance. An open loop needs two seconds of transactions. */
    private static final double PRESIGNED_SECONDS = 2;

    private static final int MAX_PRESIGNED = 8_192;
    private static final int PRESIGNED_PER_CLIENT = 16;
    private static final int MAX_PRESIGNED_BYTES = 64 << 20;
    private static final long TICK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long DRAIN_TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** Real time, on the only thread of an executor. */
    private record LoopTimeline(ScheduledExecutorService loop) implements Timeline {
        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public void at(long nanos, Runnable task) {
            var _ = loop.schedule(task, Math.max(0, nanos - System.nanoTime()), TimeUnit.NANOSECONDS);
        }
    }

    record Progress(double seconds, boolean measuring, double finalsPerSecond, long pending) {}

    /**
     * The result of a run.
     *
     * @param compilation that of the node that compiled most; empty if none has reported it, or the run was interrupted
     * @param transactionBytes empty if the nodes build the transactions
     */
    record Finished(
            Measurement measurement,
            Optional<Compilation> compilation,
            String chain,
            OptionalInt transactionBytes,
            int nodes,
            boolean interrupted) {}

    /**
     * Runs the benchmark.
     *
     * @param notes receives messages for the user that are not errors
     * @throws OperatorException if no node answers, the nodes are on different chains, or the options do not fit the
     *     chain
     */
    static Finished run(
            BenchOptions options, Consumer<String> notes, Consumer<Progress> progress, Interruption interruption)
            throws InterruptedException {
        // Outcomes that arrive after the end of the run are dropped.
        ScheduledExecutorService loop = new ScheduledThreadPoolExecutor(1, new ThreadPoolExecutor.DiscardPolicy());
        try {
            return new BenchRun(options, loop, notes, progress, interruption).run();
        } finally {
            loop.shutdownNow();
        }
    }

    private Finished run() throws InterruptedException {
        ChainProbe probe = ChainProbe.of(options.nodes(), notes);
        // In a closed loop, one node must be able to take all clients, in case no other answers.
        int maxPending =
                options.pace() instanceof Pace.Closed closed ? closed.clients() : BenchCommand.MAX_CLIENTS_PER_NODE;
        List<RpcConnection.Node> nodes = new ArrayList<>(probe.nodes());
        List<NodeLink> links = new ArrayList<>();
        if (options.nodeSigns()) {
            long keys = Math.max(1, (long) options.senders() * options.shape().keys() / nodes.size());
            for (RpcConnection.Node node : nodes) {
                PutWorkload writes = new PutWorkload(options.shape().valueBytes(), keys);
                links.add(RpcLink.putting(loop, writes, node, maxPending, options.timeout()));
            }
            return measure(links, probe, OptionalInt.empty());
        }
        BenchWorkload benchWorkload = workload(probe, probe.senders(options.signers(), options.senders()));
        int bytes = benchWorkload.get().size();
        try (PresignedTransactions presigned = PresignedTransactions.start(benchWorkload, presignedCount(bytes))) {
            while (links.size() < nodes.size()) {
                links.add(RpcLink.submitting(loop, presigned, nodes, maxPending, options.timeout()));
                Collections.rotate(nodes, -1);
            }
            return measure(links, probe, OptionalInt.of(bytes));
        }
    }

    private BenchWorkload workload(ChainProbe probe, List<BenchSender> senders) {
        BlockTime base = probe.time().plus(TRANSACTION_LIFETIME);
        long start = System.nanoTime();
        Supplier<BlockTime> expiry = () -> base.plus(Duration.ofNanos(System.nanoTime() - start));
        try {
            return new BenchWorkload(options.shape(), probe.chain(), expiry, senders, new SecureRandom());
        } catch (IllegalArgumentException e) {
            throw OperatorException.usage("--size or --operations is too large: " + e.getMessage());
        }
    }

    private int presignedCount(int transactionBytes) {
        double wanted = options.pace() instanceof Pace.Open open
                ? open.perSecond() * PRESIGNED_SECONDS
                : (double) PRESIGNED_PER_CLIENT * ((Pace.Closed) options.pace()).clients();
        int fitting = MAX_PRESIGNED_BYTES / transactionBytes;
        return (int) Math.max(1, Math.min(wanted, Math.min(MAX_PRESIGNED, fitting)));
    }

    private Finished measure(List<NodeLink> links, ChainProbe probe, OptionalInt bytes) throws InterruptedException {
        Timeline timeline = new LoopTimeline(loop);
        long start = timeline.nanos();
        long from = start + options.times().warmup().toNanos();
        long end = from + options.times().duration().toNanos();
        Recorder recorder = new Recorder(from);
        LoadGenerator loadGenerator = options.pace() instanceof Pace.Open open
                ? new OpenLoop(timeline, links, recorder, options.times().rampUp(), open.perSecond())
                : new ClosedLoop(timeline, links, recorder, ((Pace.Closed) options.pace()).clients());
        var _ = onLoop(started(loadGenerator));
        watch(timeline, recorder, start, from);
        List<CompilationProbe> compilers = probe.nodes().stream()
                .map(node -> CompilationProbe.begin(node, loop))
                .toList();
        watch(timeline, recorder, start, end);
        var _ = onLoop(() -> {
            loadGenerator.stop();
            recorder.stop(timeline.nanos());
            return true;
        });
        var compiled = compilers.stream().map(CompilationProbe::end).toList();
        drain(timeline, recorder);
        Measurement measurement = onLoop(() -> recorder.result(timeline.nanos(), loadGenerator.unsent()));
        boolean interrupted = interruption.isRequested();
        Optional<Compilation> compilation = interrupted ? Optional.empty() : CompilationProbe.highest(compiled);
        return new Finished(measurement, compilation, probe.chain().toString(), bytes, links.size(), interrupted);
    }

    private static Callable<Boolean> started(LoadGenerator loadGenerator) {
        return () -> {
            loadGenerator.start();
            return true;
        };
    }

    private void watch(Timeline timeline, Recorder recorder, long start, long end) throws InterruptedException {
        long from = start + options.times().warmup().toNanos();
        while (timeline.nanos() < end) {
            if (interruption.await(Math.min(TICK_NANOS, end - timeline.nanos()))) {
                return;
            }
            progress.accept(onLoop(() -> {
                long now = timeline.nanos();
                double measured = Math.max(0, now - from) / 1e9;
                return new Progress(
                        (now - start) / 1e9,
                        measured > 0,
                        measured == 0 ? 0 : recorder.finalsInTime() / measured,
                        recorder.pending());
            }));
        }
    }

    /** Waits for pending transactions, at most their timeout. An interrupted run does not wait. */
    private void drain(Timeline timeline, Recorder recorder) throws InterruptedException {
        long limit = timeline.nanos() + options.timeout().toNanos();
        while (!interruption.isRequested() && timeline.nanos() < limit && onLoop(recorder::pending) > 0) {
            var _ = interruption.await(DRAIN_TICK_NANOS);
        }
    }

    private <T> T onLoop(Callable<T> task) throws InterruptedException {
        try {
            return loop.submit(task).get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }
}
