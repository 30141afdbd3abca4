package io.quorate.apps.log.node;

import io.micrometer.core.instrument.FunctionCounter;
import io.quorate.apps.log.client.LogAnswers.Appended;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.proto.LogProto.Usage;
import io.quorate.node.metrics.NodeMetrics;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.ModuleSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/** The metrics of logs. {@link LogTraffic} chooses those that are labels. Thread-safe. */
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
    private final OwnLogs ownLogs = new OwnLogs();
    private volatile Usage usage = Usage.getDefaultInstance();

    void showIn(NodeMetrics metrics) {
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

    /** Counts the outcomes of one call, which all concern the same log. */
    void count(List<Appended> outcomes, LogTraffic traffic) {
        long added = 0;
        for (Appended each : outcomes) {
            Objects.requireNonNull(appends.get(each.outcome())).increment();
            added += each.outcome().equals("appended") ? 1 : 0;
        }
        if (added > 0) {
            traffic.appended(outcomes.getFirst().log(), added);
        }
    }

    /** Reads the state, so that a scrape need not wait for the disk. Only one thread at a time may call it. */
    void update(LogLookup logs, LogSeries series) {
        ReadableState state = logs.node().blocks().state();
        Optional<ModuleSpec> module = logs.module(state);
        if (module.isEmpty()) {
            return;
        }
        TableReader tables = new TableReader(state);
        Optional<String> member = logs.names().member();
        List<String> listed = new ArrayList<>();
        LogLookup.settings(module.get()).getSharedList().forEach(shared -> listed.add(shared.getName()));
        member.ifPresent(name -> {
            usage = tables.getOrDefault(LogTables.USAGE, name);
            listed.addAll(ownLogs.first(logs.node().blocks(), name, usage.getLogs()));
        });
        series.show(logs.traffic().choose(member, listed, System.nanoTime()), log -> LogTables.head(tables, log));
    }
}
