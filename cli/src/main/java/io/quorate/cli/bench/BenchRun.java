package io.quorate.cli.bench;

import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.quorate.api.rpc.BuiltInAnswers.Identity;
import io.quorate.cli.bench.BenchOptions.Pace;
import io.quorate.cli.bench.ChainProbe.Found;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.transport.Transport;
import io.quorate.node.config.OperatorException;
import io.quorate.protocol.types.BlockTime;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs one benchmark: asks the nodes for their chain, generates the load and collects the measurement. Blocks the
 * calling thread, which must not be the event loop's.
 */
record BenchRun(
        BenchOptions options,
        EventLoop loop,
        Consumer<String> notes,
        Consumer<Progress> progress,
        Interruption interruption) {
    /** Maximum number of connections to each node in an open loop. */
    private static final int OPEN_CONNECTIONS = 256;

    /** Time until a transaction expires. Short, because nodes remember a transaction until it expires. */
    private static final Duration TRANSACTION_LIFETIME = Duration.ofMinutes(2);

    /** Limits for signing transactions in advance. An open loop needs two seconds of transactions. */
    private static final double PRESIGNED_SECONDS = 2;

    private static final int MAX_PRESIGNED = 8_192;
    private static final int PRESIGNED_PER_CLIENT = 16;
    private static final int MAX_PRESIGNED_BYTES = 64 << 20;
    private static final long TICK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long DRAIN_TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** Real time, on the thread of a Netty event loop. */
    private record LoopTimeline(EventLoop loop) implements Timeline {
        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public void at(long nanos, Runnable task) {
            var unused = loop.schedule(task, Math.max(0, nanos - System.nanoTime()), TimeUnit.NANOSECONDS);
        }
    }

    record Progress(double seconds, boolean measuring, double finalsPerSecond, long pending) {}

    record Finished(Measurement measurement, String chain, int transactionBytes, int nodes, boolean interrupted) {}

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
        MultiThreadIoEventLoopGroup group = Transport.BEST.eventLoops(1, "bench");
        try {
            return new BenchRun(options, group.next(), notes, progress, interruption).run();
        } finally {
            var unused = group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }

    private Finished run() throws InterruptedException {
        Map<NettyHttpPool, Found.Chain> chains = probe();
        NettyHttpPool first = chains.keySet().iterator().next();
        Found.Chain chain = chains.values().iterator().next();
        BenchWorkload benchWorkload = workload(chain, chains.values(), senders(first, chain));
        int bytes = benchWorkload.transaction().size();
        try (PresignedTransactions presigned = PresignedTransactions.start(benchWorkload, presignedCount(bytes))) {
            List<NodeLink> links = new ArrayList<>();
            List<HttpPool> pools = new ArrayList<>(chains.keySet());
            while (links.size() < pools.size()) {
                links.add(
                        new RpcLink(new FailoverPool(List.copyOf(pools), System::nanoTime), options.timeout(), bytes));
                Collections.rotate(pools, -1);
            }
            Measurement measurement = measure(links, presigned);
            return new Finished(measurement, chain.id().toString(), bytes, links.size(), interruption.isRequested());
        }
    }

    private Map<NettyHttpPool, Found.Chain> probe() throws InterruptedException {
        Map<NettyHttpPool, NodeAddress> nodes = new LinkedHashMap<>();
        Map<NettyHttpPool, CompletableFuture<Found>> answers = new LinkedHashMap<>();
        List<String> unavailable = new ArrayList<>();
        for (NodeAddress node : options.nodes()) {
            InetSocketAddress address = node.resolve();
            if (address.isUnresolved()) {
                unavailable.add(node + " (no such host)");
                continue;
            }
            NettyHttpPool pool = new NettyHttpPool(node, address, loop, connections());
            nodes.put(pool, node);
            answers.put(
                    pool,
                    onLoop(() -> ChainProbe.ask(
                            pool,
                            options.signers().stream().map(Signer::publicKey).toList())));
        }
        Map<NettyHttpPool, Found.Chain> chains = new LinkedHashMap<>();
        String advice = "start a node, or specify another with --rpc URL";
        for (Map.Entry<NettyHttpPool, CompletableFuture<Found>> each : answers.entrySet()) {
            Found found = each.getValue().join();
            if (found instanceof Found.Chain chain) {
                chains.put(each.getKey(), chain);
            } else {
                String kind = ((Found.Failed) found).kind();
                Optional<String> hint = FailureKinds.accessReason(kind).map(RpcClient::advice);
                advice = hint.orElse(advice);
                unavailable.add(nodes.get(each.getKey()) + " (" + kind + ")");
            }
        }
        String unavailableText = String.join(", ", unavailable);
        if (chains.isEmpty()) {
            throw OperatorException.failure("cannot connect to " + unavailableText + ": " + advice);
        }
        if (chains.values().stream().map(Found.Chain::id).distinct().count() > 1) {
            throw OperatorException.failure("the --rpc nodes are on different chains: use nodes of a single chain");
        }
        if (!unavailable.isEmpty()) {
            notes.accept("continuing without " + unavailableText);
        }
        return chains;
    }

    private int connections() {
        if (options.pace() instanceof Pace.Closed closed) {
            // One node must be able to take all clients, in case no other answers.
            return closed.clients();
        }
        return OPEN_CONNECTIONS;
    }

    private BenchWorkload workload(Found.Chain chain, Iterable<Found.Chain> chains, List<BenchSender> senders) {
        BlockTime latest = new BlockTime(System.currentTimeMillis());
        for (Found.Chain each : chains) {
            latest = BlockTime.max(latest, each.head());
        }
        BlockTime base = latest.plus(TRANSACTION_LIFETIME);
        long start = System.nanoTime();
        Supplier<BlockTime> expiry = () -> base.plus(Duration.ofNanos(System.nanoTime() - start));
        try {
            return new BenchWorkload(options.shape(), chain.id(), expiry, senders, new SecureRandom());
        } catch (IllegalArgumentException e) {
            throw OperatorException.usage("--size or --operations is too large: " + e.getMessage());
        }
    }

    private List<BenchSender> senders(NettyHttpPool node, Found.Chain chain) throws InterruptedException {
        if (!options.signers().isEmpty()) {
            return senders(options.signers(), chain.keys());
        }
        List<Signer> candidates = chain.operator().development() ? developmentKeys(chain.operator()) : List.of();
        Found found = onLoop(() -> ChainProbe.ask(
                        node, candidates.stream().map(Signer::publicKey).toList()))
                .join();
        if (!(found instanceof Found.Chain answer)) {
            throw OperatorException.failure(
                    "the node stopped answering (" + ((Found.Failed) found).kind() + "): try again");
        }
        List<Signer> signers = new ArrayList<>();
        List<Identity> identities = new ArrayList<>();
        for (int at = 0; at < candidates.size(); at++) {
            if (answer.keys().get(at).operator()) {
                signers.add(candidates.get(at));
                identities.add(answer.keys().get(at));
            }
        }
        if (signers.isEmpty()) {
            throw OperatorException.usage(
                    "only members write to this chain: pass an operator or instance key with --key-file FILE,"
                            + " such as keystore/operator.json in a node's base path");
        }
        return senders(signers, identities);
    }

    private List<BenchSender> senders(List<Signer> signers, List<Identity> identities) {
        SecureRandom random = new SecureRandom();
        return IntStream.range(0, Math.max(options.senders(), signers.size()))
                .map(at -> at % signers.size())
                .mapToObj(at -> BenchSender.of(signers.get(at), identities.get(at), random))
                .toList();
    }

    /** The public operator keys, in the signature scheme of the node's own operator key. */
    private static List<Signer> developmentKeys(Identity ofNode) {
        SignatureScheme scheme = SignatureSchemes.IDS.stream()
                .flatMap(id -> SignatureSchemes.byId(id).stream())
                .filter(ofNode.publicKey()::isHashedAddressIn)
                .findFirst()
                .orElseGet(SignatureSchemes::ed25519);
        return Stream.of(DevelopmentKeys.values())
                .map(keys -> keys.operator(scheme).signer())
                .toList();
    }

    private int presignedCount(int transactionBytes) {
        double wanted = options.pace() instanceof Pace.Open open
                ? open.perSecond() * PRESIGNED_SECONDS
                : (double) PRESIGNED_PER_CLIENT * ((Pace.Closed) options.pace()).clients();
        // A transaction is kept in hexadecimal: two characters for each byte.
        int fitting = MAX_PRESIGNED_BYTES / (2 * transactionBytes);
        return (int) Math.max(1, Math.min(wanted, Math.min(MAX_PRESIGNED, fitting)));
    }

    private Measurement measure(List<NodeLink> links, Supplier<SignedTransaction> transactions)
            throws InterruptedException {
        Timeline timeline = new LoopTimeline(loop);
        long start = timeline.nanos();
        long from = start + options.times().warmup().toNanos();
        long end = from + options.times().duration().toNanos();
        Recorder recorder = new Recorder(from);
        LoadGenerator loadGenerator = options.pace() instanceof Pace.Open open
                ? new OpenLoop(
                        timeline, links, transactions, recorder, options.times().rampUp(), open.perSecond())
                : new ClosedLoop(timeline, links, transactions, recorder, ((Pace.Closed) options.pace()).clients());
        var unused = onLoop(started(loadGenerator));
        watch(timeline, recorder, start, end);
        var unusedToo = onLoop(() -> {
            loadGenerator.stop();
            recorder.stop(timeline.nanos());
            return true;
        });
        drain(timeline, recorder);
        return onLoop(() -> recorder.result(timeline.nanos(), loadGenerator.unsent()));
    }

    private static Callable<Boolean> started(LoadGenerator loadGenerator) {
        return () -> {
            loadGenerator.start();
            return true;
        };
    }

    private void watch(Timeline timeline, Recorder recorder, long start, long end) throws InterruptedException {
        long from = end - options.times().duration().toNanos();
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
            var unused = interruption.await(DRAIN_TICK_NANOS);
        }
    }

    private <T> T onLoop(Callable<T> task) throws InterruptedException {
        return loop.submit(task).sync().getNow();
    }
}
