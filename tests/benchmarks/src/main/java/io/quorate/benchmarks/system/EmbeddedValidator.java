package io.quorate.benchmarks.system;

import com.sun.management.UnixOperatingSystemMXBean;
import io.quorate.api.application.Applications;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.ScryptCost;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.network.transport.Clocks;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.config.Settings;
import io.quorate.node.rpc.RpcConfig;
import io.quorate.node.rpc.methods.InstanceKeys;
import io.quorate.node.rpc.plugin.NodePlugin;
import io.quorate.node.rpc.server.RpcServer;
import io.quorate.node.runtime.Node;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * A validator in the benchmark's process, with its own threads, store, journal and TLS connections. Its consensus
 * starts when all are connected, because the handshakes of a large network occupy the processors for longer than a view
 * may take.
 */
record EmbeddedValidator(Node node, Optional<RpcServer> rpc, List<Runnable> consensusStarts) {
    /** The files of a node besides its connections to peers: its store, its listening sockets and its event loops. */
    private static final int OTHER_FILES = 50;

    static EmbeddedValidator start(ValidatorHome home, boolean servesRpc) throws IOException {
        NodeConfig config = NodeConfig.of(Settings.of(Optional.of(home.settings()), Map.of(), Map.of()), Map.of());
        List<Runnable> consensusStarts = new CopyOnWriteArrayList<>();
        Node node = Node.start(
                config,
                () -> NodeKeys.load(config, Map.of(), ScryptCost.DEFAULT),
                consensusStarts::add,
                (step, progress) -> {});
        try {
            return new EmbeddedValidator(
                    node, servesRpc ? Optional.of(serve(node, config)) : Optional.empty(), consensusStarts);
        } catch (IOException e) {
            node.close();
            throw e;
        }
    }

    private static RpcServer serve(Node node, NodeConfig config) throws IOException {
        InstanceKeys none = new InstanceKeys(
                Keystore.openLazily(
                        NodeKeys.directory(config.storage().basePath()).resolve("instances")),
                Optional.empty(),
                node.keys().operator().signer(),
                SignatureSchemes.ed25519(),
                0);
        return RpcServer.start(
                RpcConfig.at(config.rpc().listen()), node, none, Applications.all(NodePlugin.class), Clocks.system());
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

    /** Call this when all validators are connected to each other. */
    void startConsensus() throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(node.genesis().time().millis() - System.currentTimeMillis());
        consensusStarts.forEach(Runnable::run);
    }

    void close() {
        rpc.ifPresent(RpcServer::close);
        node.close();
    }
}
