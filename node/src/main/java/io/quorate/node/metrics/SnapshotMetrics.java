package io.quorate.node.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorate.node.health.SnapshotProgress;
import java.util.function.Supplier;

/** The gauges of a snapshot that the node fetches. A node that is still starting has no others. */
public final class SnapshotMetrics {
    private SnapshotMetrics() {}

    /** Registers the gauges. */
    public static void show(SnapshotProgress progress, MeterRegistry registry) {
        Gauge.builder("snapshot.sync.progress.ratio", progress::done)
                .description(
                        "Estimated share of the snapshot being fetched that is done, from 0 to 1; 0 if none is fetched")
                .register(registry);
        Gauge.builder(
                        "snapshot.sync.remaining",
                        () -> progress.timeLeft()
                                .map(left -> left.toMillis() / 1e3)
                                .orElse(0.0))
                .description(
                        "Estimated time until the snapshot being fetched is ready; 0 if none is fetched, or it is too early to tell")
                .baseUnit("seconds")
                .register(registry);
    }

    /** Returns the scrape of these gauges alone. */
    public static Supplier<String> alone(SnapshotProgress progress) {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        show(progress, registry);
        return registry::scrape;
    }
}
