package io.quorate.apps.log.node;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.quorate.modules.proto.LogProto.Log;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** The series with the label {@code log} in one registry. One thread at a time may use it, while others scrape. */
final class LogSeries {
    private final MeterRegistry registry;
    private final LogTraffic traffic;
    private final Map<String, Shown> shown = new TreeMap<>();

    private static final class Shown {
        final List<Meter> meters = new ArrayList<>();
        volatile Log head;

        Shown(Log head) {
            this.head = head;
        }
    }

    LogSeries(MeterRegistry registry, LogTraffic traffic) {
        this.registry = registry;
        this.traffic = traffic;
        var _ = counters(LogTraffic.REST);
    }

    /** Shows these logs, and no others. */
    void show(Set<String> logs, Function<String, Log> heads) {
        shown.forEach((log, series) -> {
            if (!logs.contains(log)) {
                series.meters.forEach(registry::remove);
            }
        });
        shown.keySet().retainAll(logs);
        for (String log : logs) {
            Log head = heads.apply(log);
            shown.computeIfAbsent(log, _ -> register(log, head)).head = head;
        }
    }

    private Shown register(String log, Log first) {
        Shown series = new Shown(first);
        series.meters.addAll(counters(log));
        series.meters.add(Gauge.builder("log.newest.index", () -> series.head.getNewest())
                .description("The index of the last append to a log")
                .tag("log", log)
                .register(registry));
        series.meters.add(Gauge.builder("log.oldest.index", () -> series.head.getOldest())
                .description("The first index of a log that has not been deleted")
                .tag("log", log)
                .register(registry));
        return series;
    }

    private List<Meter> counters(String label) {
        return List.of(
                FunctionCounter.builder("log.appended.entries", traffic, counts -> counts.appendedTo(label))
                        .description("Entries that this node has signed and appended for its callers, without repeats")
                        .tag("log", label)
                        .register(registry),
                FunctionCounter.builder("log.read.entries", traffic, counts -> counts.readFrom(label))
                        .description("Entries that this node has read for log.read, receipts and subscriptions")
                        .tag("log", label)
                        .register(registry));
    }
}
