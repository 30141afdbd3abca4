package io.quorate.simulator.scenario;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The range of message delays.
 *
 * @param kind how delays depend on the nodes
 * @param minMicros minimum one-way delay, in microseconds; with regions, within one region
 * @param maxMicros maximum one-way delay, likewise
 */
public record Delays(Kind kind, long minMicros, long maxMicros) {
    /** A local network: 0.2 to 1 ms. */
    public static final Delays LAN = new Delays(Kind.UNIFORM, 200, 1_000);

    /** Nodes spread over eight regions of the world. */
    public static final Delays WAN = new Delays(Kind.REGIONS, 500, 2_000);

    private static final long LIMIT_MICROS = 60_000_000;
    private static final Pattern RANGE =
            Pattern.compile("(\\d+(?:\\.\\d{1,3})?)(?:(?:\\.\\.|-)(\\d+(?:\\.\\d{1,3})?))?\\s*ms");

    /** How delays depend on the nodes. */
    public enum Kind {
        /** Delays are uniformly distributed between minimum and maximum. */
        UNIFORM,
        /** Nodes are spread over regions; the delay between two regions is added. */
        REGIONS
    }

    /**
     * Checks the range.
     *
     * @throws ScenarioException if it is empty, negative or over a minute
     */
    public Delays {
        if (minMicros < 0 || maxMicros < minMicros || maxMicros > LIMIT_MICROS) {
            throw new ScenarioException("a delay is from 0 to 60000 ms, the minimum first: not " + minMicros / 1e3
                    + ".." + maxMicros / 1e3 + "ms");
        }
    }

    /**
     * Reads {@code lan}, {@code wan}, {@code 5ms} or {@code 5..40ms}.
     *
     * @throws ScenarioException if it is none of them
     */
    public static Delays parse(String text) {
        String low = text.strip().toLowerCase(Locale.ROOT);
        if (low.equals("lan")) {
            return LAN;
        }
        if (low.equals("wan")) {
            return WAN;
        }
        Matcher matcher = RANGE.matcher(low);
        if (!matcher.matches()) {
            throw new ScenarioException(
                    "--delay " + text + ": give lan, wan, a time such as 5ms, or a range such as 5..40ms");
        }
        long min = micros(matcher.group(1));
        return new Delays(
                Kind.UNIFORM,
                min,
                Optional.ofNullable(matcher.group(2)).map(Delays::micros).orElse(min));
    }

    private static long micros(String millis) {
        return new java.math.BigDecimal(millis)
                .movePointRight(3)
                .min(new java.math.BigDecimal(Long.MAX_VALUE))
                .longValue();
    }

    @Override
    public String toString() {
        if (equals(LAN)) {
            return "lan";
        }
        return kind == Kind.REGIONS ? "wan" : number(minMicros) + ".." + number(maxMicros) + "ms";
    }

    private static String number(long micros) {
        return java.math.BigDecimal.valueOf(micros, 3).stripTrailingZeros().toPlainString();
    }
}
