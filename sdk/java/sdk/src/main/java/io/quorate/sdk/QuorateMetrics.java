package io.quorate.sdk;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * The Micrometer meters of a client's appends, or of one consumer. This is the only class that needs {@code io.micrometer:micrometer-core}, which
 * the library does not bring. Reading a meter sends nothing. Thread-safe.
 *
 * <p>Binding replaces any meters with the same names and tags, so a new consumer can take over those of an old one. Give clients, or consumers
 * of one log, different tags if they run side by side.
 */
public final class QuorateMetrics implements MeterBinder, AutoCloseable {
    private final List<Definition> definitions;
    private final List<Runnable> removals = new ArrayList<>();

    private record Definition(Meter.Id id, Function<MeterRegistry, Meter> register) {
        Definition(String name, Tags tags, Function<MeterRegistry, Meter> register) {
            this(new Meter.Id(name, tags, null, null, Meter.Type.OTHER), register);
        }
    }

    /**
     * Measures the appends to all logs: {@code quorate.producer.appends} with the tag {@code result}, {@code quorate.producer.pending} and
     * {@code quorate.producer.buffer.available}.
     *
     * @param tags keys and values in turn, for all these meters
     */
    public QuorateMetrics(Quorate client, String... tags) {
        Objects.requireNonNull(client, "client");
        Tags all = Tags.of(tags);
        String appends = "quorate.producer.appends";
        String outcomes = "Appends that have their outcome";
        definitions = List.of(
                counter(
                        appends,
                        outcomes,
                        all.and("result", "proven"),
                        client,
                        of -> of.appends().proven()),
                counter(
                        appends,
                        outcomes,
                        all.and("result", "failed"),
                        client,
                        of -> of.appends().failed()),
                gauge(
                        "quorate.producer.pending",
                        "Appends that have no outcome yet",
                        "entries",
                        all,
                        client,
                        of -> of.appends().pending()),
                gauge(
                        "quorate.producer.buffer.available",
                        "The free part of the buffer for appends",
                        "bytes",
                        all,
                        client,
                        of -> of.appends().freeBytes()));
    }

    /**
     * Measures a consumer: {@code quorate.consumer.lag}, {@code quorate.consumer.lag.age} and {@code quorate.consumer.entries}, each with the
     * tag {@code log}.
     *
     * @param tags keys and values in turn, for all these meters
     */
    public QuorateMetrics(LogConsumer consumer, String... tags) {
        Tags all = Tags.of("log", consumer.log()).and(tags);
        String age = "quorate.consumer.lag.age";
        definitions = List.of(
                counter(
                        "quorate.consumer.entries",
                        "Entries that polls have returned",
                        all,
                        consumer,
                        of -> of.lastRead().entries()),
                gauge(
                        "quorate.consumer.lag",
                        "Entries after the consumer's position, at its last read",
                        "entries",
                        all,
                        consumer,
                        QuorateMetrics::lag),
                new Definition(
                        age,
                        all,
                        registry -> TimeGauge.builder(
                                        age,
                                        consumer,
                                        TimeUnit.NANOSECONDS,
                                        of -> System.nanoTime() - of.lastRead().nanos())
                                .description("The time since the consumer's last successful read")
                                .tags(all)
                                .register(registry)));
    }

    private static double lag(LogConsumer consumer) {
        return consumer.lag().stream().asDoubleStream().findAny().orElse(Double.NaN);
    }

    private static <T> Definition counter(
            String name, String description, Tags tags, T source, ToDoubleFunction<T> count) {
        return new Definition(
                name,
                tags,
                registry -> FunctionCounter.builder(name, source, count)
                        .description(description)
                        .tags(tags)
                        .register(registry));
    }

    private static <T> Definition gauge(
            String name, String description, String unit, Tags tags, T source, ToDoubleFunction<T> value) {
        return new Definition(
                name,
                tags,
                registry -> Gauge.builder(name, source, value)
                        .description(description)
                        .baseUnit(unit)
                        .tags(tags)
                        .register(registry));
    }

    /** Registers the meters. The registry keeps neither the client nor the consumer from being collected. */
    @Override
    @SuppressWarnings("ReferenceEquality") // a meter equals the one that has replaced it
    public synchronized void bindTo(MeterRegistry registry) {
        for (Definition definition : definitions) {
            // Micrometer would keep the old meter, and so show the lag of a consumer that is gone.
            registry.removeByPreFilterId(definition.id());
            Meter own = definition.register().apply(registry);
            removals.add(() ->
                    registry.getMeters().stream().filter(meter -> meter == own).forEach(registry::remove));
        }
    }

    /** Removes the meters from their registries, unless others have replaced them. It does not close the client. */
    @Override
    public synchronized void close() {
        removals.forEach(Runnable::run);
        removals.clear();
    }
}
