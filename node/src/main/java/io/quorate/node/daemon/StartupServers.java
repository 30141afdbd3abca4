package io.quorate.node.daemon;

import io.quorate.network.transport.Clocks;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.health.SnapshotProgress;
import io.quorate.node.metrics.MetricsServer;
import io.quorate.node.metrics.SnapshotMetrics;
import io.quorate.node.rpc.server.StartupServer;
import io.quorate.protocol.limits.LimitTree;
import java.io.IOException;
import java.util.Optional;

/** Answers on the RPC port and the metrics port during the long steps of a start. Not thread-safe. */
final class StartupServers implements AutoCloseable {
    private final NodeConfig config;
    private final StartupServer rpc;
    private Optional<MetricsServer> metrics = Optional.empty();

    /** Creates servers that listen from the first {@link #report} on. */
    StartupServers(NodeConfig config) {
        this.config = config;
        this.rpc = new StartupServer(config.rpc().listen());
    }

    /** Reports a step in place of an earlier one. */
    void report(String step, SnapshotProgress progress) {
        try {
            rpc.report(() -> step + progress.suffix(), RpcAccess.certificate(config));
        } catch (IOException e) {
            throw Servers.cannotListen("RPC port " + config.rpc().listen().getPort(), "--rpc-port", e);
        }
        if (metrics.isEmpty()) {
            metrics = Optional.of(
                    Servers.metrics(config, SnapshotMetrics.alone(progress), new LimitTree(Clocks.system())));
        }
    }

    /** Frees the ports for the servers of the node. */
    @Override
    public void close() {
        metrics.ifPresent(MetricsServer::close);
        rpc.close();
    }
}
