package io.quorate.node.log;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.health.LeaderClocks;
import io.quorate.node.health.ValidatorNames;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs which machine's clock is wrong: when it is found, and then once an hour. For one thread. */
public final class ClockLog {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.consensus");
    private static final long INTERVAL_NANOS = Duration.ofHours(1).toNanos();

    private final ValidatorNames names;
    private final LongSupplier nanos;
    /** When each clock was last logged, by validator; this machine's clock has no key. */
    private final Map<String, Long> logged = new TreeMap<>();

    public ClockLog(ValidatorNames names, LongSupplier nanos) {
        this.names = names;
        this.nanos = nanos;
    }

    /** Logs the clocks that are wrong and were not logged within the last hour. */
    public void check(LeaderClocks.Offsets offsets) {
        long now = nanos.getAsLong();
        logged.values().removeIf(at -> now - at >= INTERVAL_NANOS);
        if (offsets.isOwnWrong() && logged.putIfAbsent("", now) == null) {
            LOG.warn("this machine's clock is {} that of most validators: synchronise it", text(offsets.own()));
        }
        for (Map.Entry<PublicKey, Duration> wrong : offsets.wrong().entrySet()) {
            if (logged.putIfAbsent(wrong.getKey().toHex(), now) == null) {
                LOG.warn(
                        "the clock of {} is {} that of most validators: synchronise that machine's clock",
                        names.of(wrong.getKey()),
                        text(wrong.getValue()));
            }
        }
    }

    private static String text(Duration ahead) {
        String seconds = String.format(Locale.ROOT, "%.1f", Math.abs(ahead.toMillis()) / 1e3);
        return seconds + " s " + (ahead.isNegative() ? "behind" : "ahead of");
    }
}
