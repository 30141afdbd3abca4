package io.quorate.apps.log.node;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.modules.proto.LogProto.Usage;
import io.quorate.node.metrics.NodeMetrics;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.ModuleSpec;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** The metrics of logs. Only shared logs are labels, because one member alone can create many others. Thread-safe. */
final class LogMetrics {
    private final Map<String, LongAdder> appends = Map.of(
            "appended",
            new LongAdder(),
            "repeated",
            new LongAdder(),
            "conflict",
            new LongAdder(),
            "unmet",
            new LongAdder());
    private final Map<String, AtomicLong> newest = new ConcurrentHashMap<>();
    private volatile Usage usage = Usage.getDefaultInstance();

    void showIn(NodeMetrics metrics) {
        newest.clear(); // after a restart from a snapshot, these gauges are in the previous registry
        appends.forEach((outcome, count) -> FunctionCounter.builder("log.appends", count, LongAdder::sum)
                .description("Calls of log.append at this node that became final, by outcome")
                .tag("outcome", outcome)
                .register(metrics.registry()));
        metrics.gauge("log.member.entries", "Entries of this node's member in all logs", () -> usage.getEntries());
        metrics.gauge(
                "log.member.bytes",
                "What the entries of this node's member count against its quota",
                () -> usage.getBytes());
    }

    void count(String outcome) {
        Objects.requireNonNull(appends.get(outcome)).increment();
    }

    /** Reads the state, so that a scrape need not wait for the disk. */
    void update(LogLookup logs, NodeMetrics metrics) {
        ReadableState state = logs.node().blocks().state();
        Optional<ModuleSpec> module = logs.module(state);
        if (module.isEmpty()) {
            return;
        }
        TableReader tables = new TableReader(state);
        logs.names().member().ifPresent(member -> usage = tables.getOrDefault(LogTables.USAGE, member));
        for (SharedLog shared : LogLookup.settings(module.get()).getSharedList()) {
            showNewest(
                    metrics,
                    shared.getName(),
                    LogTables.head(tables, shared.getName()).getNewest());
        }
    }

    void showNewest(NodeMetrics metrics, String log, long index) {
        newest.computeIfAbsent(log, first -> newGauge(metrics, log, index)).set(index);
    }

    private static AtomicLong newGauge(NodeMetrics metrics, String log, long index) {
        AtomicLong value = new AtomicLong(index);
        Gauge.builder("log.newest.index", value, AtomicLong::get)
                .description("The index of the last append to a shared log")
                .tag("log", log)
                .register(metrics.registry());
        return value;
    }
}
