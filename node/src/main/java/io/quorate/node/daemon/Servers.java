package io.quorate.node.daemon;

import io.netty.util.NetUtil;
import io.quorate.api.application.Applications;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.KeystoreException;
import io.quorate.network.http.HttpLimits;
import io.quorate.network.http.PortInUseException;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.network.transport.Clocks;
import io.quorate.node.config.Chains;
import io.quorate.node.config.KeySource;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.TokenFile;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.errors.Problems;
import io.quorate.node.log.StartupLog;
import io.quorate.node.metrics.MetricsServer;
import io.quorate.node.rpc.RpcConfig;
import io.quorate.node.rpc.methods.InstanceKeys;
import io.quorate.node.rpc.plugin.NodePlugin;
import io.quorate.node.rpc.server.RpcServer;
import io.quorate.node.runtime.Node;
import io.quorate.protocol.limits.LimitTree;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running node with its RPC and metrics servers. */
public final class Servers implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    /** Time for a load balancer to notice that the node is stopping, and then for calls to end; see {@link Daemon}. */
    private static final Duration DRAIN_NOTICE = Duration.ofSeconds(2);

    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(1);

    private final Node node;
    private final RpcServer rpc;
    private final MetricsServer metrics;
    private final RpcAccess access;
    private final List<NodePlugin> plugins;

    private Servers(Node node, RpcServer rpc, MetricsServer metrics, RpcAccess access, List<NodePlugin> plugins) {
        this.plugins = plugins;
        this.access = access;
        this.node = node;
        this.rpc = rpc;
        this.metrics = metrics;
    }

    /**
     * Starts a node and its servers.
     *
     * @param keys reads or generates the keys; called once the base path is locked
     * @throws OperatorException if the node cannot start
     */
    public static Servers start(NodeConfig config, KeySource keys) {
        return start(config, keys, TokenFile.random(), Applications.all(NodePlugin.class));
    }

    /**
     * Starts the node again after {@link #close}, without asking for its passphrase. The operator's token stays valid,
     * and the plugins keep the settings that they have reloaded.
     */
    Servers restart(NodeConfig config) {
        return start(config, node::keys, access.operatorToken(), plugins);
    }

    private static Servers start(NodeConfig config, KeySource keys, String operatorToken, List<NodePlugin> plugins) {
        Deque<AutoCloseable> opened = new ArrayDeque<>();
        try {
            Node node = startNode(config, keys, plugins);
            opened.push(node);
            StartupLog.writeOmissions(config, PeerIds.of(node.keys().node().publicKey()));
            RpcAccess access = RpcAccess.load(config, operatorToken, node.limits());
            opened.push(access);
            RpcConfig settings = settings(config).withAccess(access.rules());
            // Before the port answers, so that a waiting command never meets the new node with the old token.
            access.publishOperatorToken(settings.bind().getPort());
            RpcServer rpc = rpc(settings, node, plugins);
            opened.push(rpc);
            if (settings.bind().getPort() == 0) {
                access.publishOperatorToken(rpc.address().getPort());
            }
            access.watch(node);
            LOG.info(
                    "serving RPC on {}{}",
                    url(config.rpc().tls().isPresent() ? "https" : "http", rpc.address()),
                    loopbackOnly(rpc.address(), "--rpc-external"));
            plugins.forEach(plugin -> plugin.start(node, config));
            MetricsServer metrics = metrics(config, node::scrape, node.limits());
            opened.push(metrics);
            LOG.info(
                    "serving metrics on {}/metrics{}",
                    url(metrics.address()),
                    loopbackOnly(metrics.address(), "--prometheus-external"));
            return new Servers(node, rpc, metrics, access, plugins);
        } catch (RuntimeException e) {
            opened.forEach(Servers::closeQuietly);
            throw e;
        }
    }

    /**
     * The start ends at its first problem. The others are looked for only then, so that a good start does nothing
     * twice.
     */
    private static Node startNode(NodeConfig config, KeySource keys, List<NodePlugin> plugins) {
        try (StartupServers startup = new StartupServers(config)) {
            return Node.start(
                    config,
                    () -> {
                        // The servers start last. Their preconditions are checked before the node writes to its base
                        // path.
                        StartChecks.ofServers(config, plugins).forEach(Runnable::run);
                        return keys.get();
                    },
                    Runnable::run,
                    startup::report);
        } catch (OperatorException | KeystoreException first) {
            Problems problems = new Problems();
            problems.add(first);
            if (!Thread.currentThread().isInterrupted()) {
                StartChecks.run(config, keys, problems);
            }
            throw problems.refusal();
        }
    }

    private static RpcConfig settings(NodeConfig config) {
        NodeConfig.Rpc rpc = config.rpc();
        return RpcConfig.at(rpc.listen(), config.settings())
                .withHttp(HttpLimits.DEFAULT
                        .within(config.memory().nodeSize(OptionalInt.empty()))
                        .withConnections(OpenFiles.connections(rpc.connections())));
    }

    private static RpcServer rpc(RpcConfig settings, Node node, List<NodePlugin> plugins) {
        try {
            Keystore instances = node.keys().keystore().subdirectory(InstanceKeys.DIRECTORY);
            InstanceKeys instanceKeys = new InstanceKeys(
                    instances,
                    node.keys().passphrase(),
                    node.keys().operator().signer(),
                    Chains.votes(node.genesis()).newest(),
                    settings.calls().instanceKeys());
            node.reportHeadroom(new ModuleQuotas(node, node.keys().operator().publicKey(), plugins)::read);
            node.reportHeadroom(() -> List.of(instanceKeys.headroom()));
            node.reportHeadroom(() -> settings.access().tokens().headroom(Instant.now()));
            return RpcServer.start(settings, node, instanceKeys, plugins, Clocks.system());
        } catch (IOException e) {
            throw cannotListen("RPC port " + settings.bind().getPort(), "--rpc-port", e);
        }
    }

    private static String loopbackOnly(InetSocketAddress address, String option) {
        return address.getAddress().isLoopbackAddress()
                ? " (to this machine or container only; " + option + " opens it)"
                : "";
    }

    static MetricsServer metrics(NodeConfig config, Supplier<String> scrape, LimitTree limits) {
        MetricsPort port = new MetricsPort(config);
        NodeConfig.Metrics wanted = port.wanted();
        MetricsServer server;
        try {
            server = MetricsServer.startOrSearch(wanted.listen(), wanted.fallback(), scrape, limits);
        } catch (IOException e) {
            throw cannotListen("metrics port " + wanted.listen().getPort(), "--prometheus-port", e);
        }
        try {
            port.remember(server.address().getPort());
            return server;
        } catch (OperatorException e) {
            server.close();
            throw e;
        }
    }

    /** The message names the cause, because a free port can be refused too, such as one below 1024 without root. */
    static OperatorException cannotListen(String port, String option, IOException failure) {
        String what = failure instanceof PortInUseException ? port + " is in use" : failure.getMessage();
        return OperatorException.failure(what + ": choose another with " + option, failure);
    }

    /** The URL of an address, with brackets around IPv6 addresses. */
    static String url(InetSocketAddress address) {
        return url("http", address);
    }

    private static String url(String scheme, InetSocketAddress address) {
        return scheme + "://" + NetUtil.toSocketAddressString(address);
    }

    private static void closeQuietly(AutoCloseable resource) {
        try {
            resource.close();
        } catch (Exception e) {
            LOG.warn("error while stopping: {}", e.toString());
        }
    }

    public Node node() {
        return node;
    }

    List<NodePlugin> plugins() {
        return plugins;
    }

    public InetSocketAddress rpcAddress() {
        return rpc.address();
    }

    public InetSocketAddress metricsAddress() {
        return metrics.address();
    }

    private void drain() {
        try {
            int unanswered = rpc.drain(DRAIN_NOTICE, DRAIN_TIMEOUT);
            if (unanswered > 0) {
                LOG.warn("{} calls were aborted by the shutdown", unanswered);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        drain();
        metrics.close();
        rpc.close();
        access.close();
        node.close();
        reportDropped(node.consensus().pendingTransactions());
    }

    private static void reportDropped(long pending) {
        if (pending > 0) {
            LOG.warn(
                    "dropped {} pending {} at shutdown; what other nodes have received can still become final,"
                            + " and clients must resubmit the rest",
                    pending,
                    pending == 1 ? "transaction" : "transactions");
        }
    }
}
