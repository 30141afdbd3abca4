package io.quorate.node.cluster;

import io.quorate.chain.module.Operation;
import io.quorate.client.TransactionBuilder;
import io.quorate.modules.values.KvCalls;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.node.config.KeySource;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.daemon.Servers;
import io.quorate.node.runtime.Node;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import io.quorate.storage.snapshot.Snapshots;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * One run of a member's node in this process, with the same RPC and metrics servers as the daemon has. A restart
 * creates a new instance. Thread-safe.
 */
public final class ClusterNode implements AutoCloseable {
    private static final Duration TRANSACTION_LIFETIME = Duration.ofMinutes(10);

    private final String name;
    private final Servers servers;
    private final Node node;

    /**
     * Starts a node. Tests call this directly only for a node whose files or configuration a cluster cannot describe.
     */
    public ClusterNode(NodeConfig config) {
        this.name = config.identity().name();
        this.servers = Servers.start(config, KeySource.of(config, Map.of(), TestKeyCost.CHEAP));
        this.node = servers.node();
    }

    /** The name of the node and of its member. */
    public String name() {
        return name;
    }

    public Node node() {
        return node;
    }

    /** The address at which the node accepts peers, with its peer id. */
    public Multiaddr address() {
        return Multiaddr.of(InetAddress.getLoopbackAddress(), node.port()).withPeer(node.peerId());
    }

    /** The URL of the RPC server. */
    public String rpcUrl() {
        return "http://127.0.0.1:" + rpcPort();
    }

    public InetSocketAddress rpcAddress() {
        return servers.rpcAddress();
    }

    public int rpcPort() {
        return servers.rpcAddress().getPort();
    }

    public int metricsPort() {
        return servers.metricsAddress().getPort();
    }

    /** The header of the node's newest final block. */
    public BlockHeader head() {
        return node.consensus().head();
    }

    /** The sum of a metric over all values of its labels; empty if the node exports no sample of it. */
    public OptionalDouble metric(String name) {
        return node.scrape()
                .lines()
                .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .reduce(Double::sum);
    }

    /** Writes a value under a key in the member's namespace. Completes like {@link #submit(Transaction)}. */
    public CompletableFuture<FinalTransaction> write(String key, String value) {
        return submit(KvCalls.put(name() + "/" + key, Bytes.ofText(value)));
    }

    /** Signs an operation with the member's operator key. Completes like {@link #submit(Transaction)}. */
    public CompletableFuture<FinalTransaction> submit(Operation operation) {
        BlockTime expiry = new BlockTime(System.currentTimeMillis()).plus(TRANSACTION_LIFETIME);
        return submit(new TransactionBuilder(node.genesis().chain(), expiry)
                .add(operation)
                .sign(node.keys().operator().signer()));
    }

    /**
     * Submits a transaction once. Completes when it is final on this node, whether it succeeded or failed, and with an
     * {@link AssertionError} if the node refuses it.
     */
    public CompletableFuture<FinalTransaction> submit(Transaction transaction) {
        return node.submit(transaction)
                .thenCompose(refusal -> refusal.isEmpty()
                        ? node.whenFinal(transaction.id())
                        : CompletableFuture.failedFuture(
                                new AssertionError(name() + " refused a transaction: " + refusal.get())));
    }

    /** Stops the node cleanly. For a node of a cluster, call {@link InProcessCluster#stop} instead. */
    @Override
    public void close() {
        servers.close();
        // A node waits only briefly for a running snapshot, whose files would keep JUnit from deleting the directory.
        while (isAnyThreadTakingASnapshot()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(25));
        }
    }

    private static boolean isAnyThreadTakingASnapshot() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .anyMatch(frame -> frame.getClassName().equals(Snapshots.class.getName()));
    }

    @Override
    public String toString() {
        return name() + " is at height " + head().height() + " in round "
                + node.consensus().round() + " with " + node.peers().size() + " peers";
    }
}
