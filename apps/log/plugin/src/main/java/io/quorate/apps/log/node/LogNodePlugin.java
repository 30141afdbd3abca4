package io.quorate.apps.log.node;

import io.quorate.chain.module.StateReader;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.proto.LogProto.Usage;
import io.quorate.modules.proto.LogV3Proto.Settings;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.dashboard.DashboardPart;
import io.quorate.node.rpc.methods.CallerNames;
import io.quorate.node.rpc.methods.RpcRegistry;
import io.quorate.node.rpc.plugin.NodePlugin;
import io.quorate.node.rpc.plugin.Quota;
import io.quorate.node.runtime.Node;
import io.quorate.protocol.types.ModuleSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Adds logs to a node. */
public final class LogNodePlugin implements NodePlugin {
    private final LogMetrics metrics = new LogMetrics();
    private final LogTraffic traffic = new LogTraffic();

    @Override
    public void addRpc(RpcRegistry rpc) {
        LogLookup logs = new LogLookup(
                rpc.node(),
                new CallerNames(rpc.node(), rpc.keys().operator().publicKey()),
                new Keyring(rpc.node().readerKey()),
                traffic);
        rpc.addMethods(
                new LogAppendMethods(rpc, logs, metrics),
                new LogWriteMethods(rpc, logs),
                new ReaderMethods(rpc, logs),
                new LogReadMethods(rpc.reads(), logs),
                new LogLocateMethod(rpc.reads(), logs),
                new AttestationMethods(rpc, logs, ConcurrentHashMap.newKeySet()));
        rpc.addClaimKind(LogReceiptParameters.kind(logs));
        rpc.addTopic(LogTopic.of(logs));
    }

    @Override
    public void start(Node node, NodeConfig config) {
        LogLookup logs = new LogLookup(
                node,
                new CallerNames(node, node.keys().operator().publicKey()),
                new Keyring(node.readerKey()),
                traffic);
        metrics.showIn(node.metrics());
        LogSeries series = new LogSeries(node.metrics().registry(), traffic);
        DivergenceFindings divergences = new DivergenceFindings();
        node.reportWarnings(DivergenceFindings.LABEL, divergences::current);
        KeyPublisher publisher = new KeyPublisher(
                logs, node.keys().operator().signer(), config.identity().validator());
        node.reportWarnings(KeyPublisher.LABEL, publisher::findings);
        node.followState("log-monitor", () -> {
            metrics.update(logs, series);
            divergences.update(logs);
            publisher.update();
        });
    }

    @Override
    public Optional<DashboardPart> dashboard() {
        return Optional.of(DashboardPart.of("log", "find.js", "main.js", "reading.js", "style.css"));
    }

    @Override
    public List<Quota> quotas(StateReader state, ModuleSpec module, String member) {
        if (!module.name().equals(LogModule.NAME)) {
            return List.of();
        }
        Settings limits = LogLookup.settings(module);
        Usage used = state.getOrDefault(LogTables.USAGE, member);
        List<Quota> quotas = new ArrayList<>(List.of(
                new Quota("maxBytes", "bytes", used.getBytes(), limits.getMaxBytes(), "trim logs"),
                new Quota("maxLogs", "logs", used.getLogs(), limits.getMaxLogs(), "append to existing logs")));
        if (LogLookup.hasBatches(module)) {
            quotas.add(new Quota(
                    "maxProducers",
                    "producers",
                    used.getProducers(),
                    limits.getMaxProducers(),
                    "keep clients open for longer"));
        }
        return quotas;
    }
}
