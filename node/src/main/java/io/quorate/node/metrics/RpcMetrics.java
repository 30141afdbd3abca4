package io.quorate.node.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.quorate.api.rpc.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * The metrics of the RPC port. Thread-safe. The server passes only the names of its own methods, so callers cannot
 * create series.
 */
public final class RpcMetrics {
    /** The label of calls of a method that does not exist. */
    public static final String UNKNOWN = "unknown";

    /** Registers nothing, for a server without metrics. */
    public static final RpcMetrics NONE = new RpcMetrics(new CompositeMeterRegistry());

    private static final int MAX_ERROR_SERIES = 512;

    /** Fewer than other histograms have, because each method that is in use has its own. */
    private static final Duration[] BUCKETS = LongStream.of(1, 5, 25, 100, 250, 500, 1_000, 2_500, 10_000, 30_000)
            .mapToObj(Duration::ofMillis)
            .toArray(Duration[]::new);

    private final MeterRegistry registry;
    private final Map<String, Timer> durations = new ConcurrentHashMap<>();
    private final LabelledCounter errors;
    private final LabelledCounter refusedTokens;

    RpcMetrics(MeterRegistry registry) {
        this.registry = registry;
        errors = new LabelledCounter(
                registry,
                "rpc.errors",
                "RPC calls that failed, by method and error",
                List.of("method", "error"),
                MAX_ERROR_SERIES);
        refusedTokens = new LabelledCounter(
                        registry,
                        "rpc.refused.tokens",
                        "Requests answered with status 401, because the token was missing, unknown, expired or disabled, or a JWT was refused",
                        List.of("reason"),
                        MAX_ERROR_SERIES)
                .startingAtZero("missing", "unknown", "expired");
        errors.add(0, UNKNOWN, label(ErrorCode.METHOD_NOT_FOUND));
        var _ = duration(UNKNOWN);
    }

    /** Begins to time a call. The result takes the call's error, or nothing if it has succeeded. */
    public Consumer<Optional<ErrorCode>> begin(String method) {
        Timer.Sample sample = Timer.start(registry);
        return error -> {
            sample.stop(duration(method));
            error.ifPresent(code -> errors.add(1, method, label(code)));
        };
    }

    /** Counts a request whose token is {@code missing}, {@code unknown} or {@code expired}. */
    public void refusedToken(String reason) {
        refusedTokens.add(1, reason);
    }

    private Timer duration(String method) {
        return durations.computeIfAbsent(
                method,
                name -> Timer.builder("rpc.call.duration")
                        .description(
                                "Time from the start of an RPC call to its answer, by method; the count is the number of calls")
                        .tag("method", name)
                        .serviceLevelObjectives(BUCKETS)
                        .register(registry));
    }

    private static String label(ErrorCode code) {
        return code.name().toLowerCase(Locale.ROOT);
    }
}
