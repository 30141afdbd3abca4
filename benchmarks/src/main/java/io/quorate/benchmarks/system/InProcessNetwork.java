package io.quorate.benchmarks.system;

import com.sun.management.UnixOperatingSystemMXBean;
import io.quorate.client.TransactionBuilder;
import io.quorate.modules.values.KvOperation;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.config.Settings;
import io.quorate.node.runtime.Node;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The validators of a {@link GeneratedChain} in this process. Each has its own threads, store, journal and TLS
 * connections on loopback, but no RPC server. Not thread-safe.
 */
final class InProcessNetwork implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final long POLL_MILLIS = 20;
    private static final Executor NEW_THREAD = task -> new Thread(task, "benchmark").start();

    /** A hundred validators need about 70 s on two cores to start and to connect. */
    private static final long MILLIS_PER_PAIR = 7;

    /** The files of a node besides its connections to peers: its store, its listening sockets and its event loops. */
    private static final int OTHER_FILES = 50;

    private final Path directory;
    private final List<Node> validators = new ArrayList<>();
    private final Queue<Runnable> consensusStarts = new ConcurrentLinkedQueue<>();
    private long writes;

    private InProcessNetwork(Path directory) {
        this.directory = directory;
    }

    /** Starts the validators with their files in a directory, connects each to all others, and returns when all of them sign. */
    static InProcessNetwork start(Path directory, int size, Duration delta) throws IOException, InterruptedException {
        InProcessNetwork network = new InProcessNetwork(directory);
        // Nodes whose genesis block is old would ask all their peers for snapshots, so it is dated after the
        // handshakes.
        long genesisMillis = System.currentTimeMillis() + MILLIS_PER_PAIR * size * size;
        try {
            GeneratedChain.write(
                    network.genesisFile(),
                    IntStream.range(0, size).mapToObj(network::basePath).toList(),
                    new BlockTime(genesisMillis),
                    delta);
            network.validators.add(network.startValidator(0, Optional.empty()));
            network.startOthers(size);
            network.awaitAll("connect to all others", node -> node.peers().size() == size - 1);
            TimeUnit.MILLISECONDS.sleep(genesisMillis - System.currentTimeMillis());
            network.consensusStarts.forEach(Runnable::run);
            network.awaitAll("begin to sign", node -> node.consensus().signing() == SigningState.SIGNING);
            return network;
        } catch (IOException | InterruptedException | RuntimeException e) {
            network.close();
            throw e;
        }
    }

    /** Fails if this process may not open enough files. It holds both ends of every connection. */
    static void checkOpenFiles(int size) throws IOException {
        long needed = (long) size * (size + OTHER_FILES);
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                && system.getMaxFileDescriptorCount() < needed) {
            throw new IOException(size + " validators need " + needed + " open files, and the limit is "
                    + system.getMaxFileDescriptorCount() + ": raise it with ulimit -n, or choose other --validators");
        }
    }

    private Path genesisFile() {
        return directory.resolve("genesis.json");
    }

    private static String name(int index) {
        return "validator-" + (index + 1);
    }

    private Path basePath(int index) {
        return directory.resolve(name(index));
    }

    /**
     * Starts them in parallel. The first validator is their only bootnode, so they find each other by peer exchange.
     */
    private void startOthers(int size) throws IOException {
        Node first = validators.get(0);
        Multiaddr bootnode =
                Multiaddr.of(InetAddress.getLoopbackAddress(), first.port()).withPeer(first.peerId());
        List<CompletableFuture<Node>> starts = IntStream.range(1, size)
                .mapToObj(index ->
                        CompletableFuture.supplyAsync(() -> startValidator(index, Optional.of(bootnode)), NEW_THREAD))
                .toList();
        try {
            CompletableFuture.allOf(starts.toArray(CompletableFuture<?>[]::new)).join();
        } catch (CompletionException e) {
            throw new IOException("a validator did not start: " + e.getCause(), e);
        } finally {
            starts.stream()
                    .filter(start -> !start.isCompletedExceptionally())
                    .forEach(start -> validators.add(start.join()));
        }
    }

    private Node startValidator(int index, Optional<Multiaddr> bootnode) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "chain", genesisFile().toString(),
                "base-path", basePath(index).toString(),
                "name", name(index),
                "validator", "true",
                "listen-addr", "127.0.0.1",
                "port", "0",
                "memory", "512MB"));
        bootnode.ifPresent(address -> settings.put("bootnodes", address.toString()));
        NodeConfig config = NodeConfig.of(Settings.of(Optional.empty(), Map.of(), settings), Map.of());
        return Node.start(config, () -> NodeKeys.load(config, Map.of()), consensusStarts::add);
    }

    List<Node> nodes() {
        return List.copyOf(validators);
    }

    /**
     * Writes a new key through the next validator in turn, as its member.
     *
     * @return the time from the submission until the transaction was final and durable on that validator
     */
    Duration write() throws IOException, InterruptedException {
        int index = (int) (writes % validators.size());
        Node node = validators.get(index);
        String key = name(index) + "/bench/" + writes++;
        Transaction transaction = new TransactionBuilder(
                        node.genesis().chain(), new BlockTime(System.currentTimeMillis()).plus(TIMEOUT))
                .add(new KvOperation.PutValue(key, Bytes.ofText("value"), Optional.empty()))
                .sign(node.keys().operator().signer());
        long start = System.nanoTime();
        var refusal = await(node.submit(transaction));
        if (refusal.isPresent()) {
            throw new IOException(name(index) + " refused a transaction: " + refusal.get());
        }
        FinalTransaction outcome = await(node.whenFinal(transaction.id()));
        if (outcome.result() instanceof TransactionResult.Failed) {
            throw new IOException("a transaction failed: " + outcome.result());
        }
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private <T> T await(CompletableFuture<T> future) throws IOException, InterruptedException {
        try {
            return future.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException("a transaction was lost: " + e.getCause(), e);
        } catch (TimeoutException e) {
            checkRunning();
            throw new IOException("a transaction was not final within " + TIMEOUT.toSeconds() + " s", e);
        }
    }

    /** Waits until every validator has the final blocks that any has now, and returns the height of the last. */
    long awaitCaughtUp() throws IOException, InterruptedException {
        long highest =
                nodes().stream().mapToLong(InProcessNetwork::height).max().orElseThrow();
        awaitAll("reach height " + highest, node -> height(node) >= highest);
        return highest;
    }

    private static long height(Node node) {
        return node.durable().number();
    }

    private void awaitAll(String goal, Predicate<Node> isReached) throws IOException, InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        for (int index = 0; index < validators.size(); index++) {
            while (!isReached.test(validators.get(index))) {
                checkRunning();
                if (System.nanoTime() - end > 0) {
                    throw new IOException(name(index) + " did not " + goal + " within " + TIMEOUT.toSeconds() + " s");
                }
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
        }
    }

    private void checkRunning() throws IOException {
        for (int index = 0; index < validators.size(); index++) {
            CompletableFuture<Throwable> failure = validators.get(index).failure();
            if (failure.isDone()) {
                throw new IOException(name(index) + " has stopped: " + failure.join(), failure.join());
            }
        }
    }

    /** Stops all validators at once. Otherwise those that still run would keep dialling the others. */
    @Override
    public void close() {
        CompletableFuture.allOf(validators.stream()
                        .map(validator -> CompletableFuture.runAsync(validator::close, NEW_THREAD))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }
}
