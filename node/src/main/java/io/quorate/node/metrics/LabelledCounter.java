package io.quorate.node.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter.MeterProvider;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A counter with one or two labels and a maximum number of series. Label values beyond that number count as
 * {@code other}. Thread-safe.
 */
final class LabelledCounter {
    static final String OTHER = "other";

    private final MeterProvider<Counter> provider;
    private final List<String> labels;
    private final int cap;

    @SuppressWarnings("HashKeys") // the node chooses the labels, and their number is capped
    private final Map<List<String>, Counter> counters = new ConcurrentHashMap<>();

    LabelledCounter(MeterRegistry registry, String name, String help, List<String> labels, int cap) {
        this.provider = Counter.builder(name).description(help).withRegistry(registry);
        this.labels = labels;
        this.cap = cap;
    }

    /** Creates the series of these label values at zero: Prometheus's {@code rate} misses a series' first increase. */
    LabelledCounter startingAtZero(String... values) {
        for (String value : values) {
            var _ = counter(List.of(value));
        }
        return this;
    }

    void add(double amount, String... values) {
        counter(List.of(values)).increment(amount);
    }

    private Counter counter(List<String> values) {
        Counter existing = counters.get(values);
        if (existing != null) {
            return existing;
        }
        if (counters.size() >= cap) {
            return counters.computeIfAbsent(labels.stream().map(label -> OTHER).toList(), this::register);
        }
        return counters.computeIfAbsent(values, this::register);
    }

    private Counter register(List<String> values) {
        Tags tags = Tags.empty();
        for (int i = 0; i < labels.size(); i++) {
            tags = tags.and(labels.get(i), values.get(i));
        }
        return provider.withTags(tags);
    }
}
