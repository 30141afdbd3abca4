package io.quorate.api.text;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats durations such as {@code 250ms}, {@code 1s}, {@code 20m}, {@code 1h}. */
public final class Durations {
    private static final Pattern FORMAT = Pattern.compile("([0-9]{1,9})(ms|s|m|h)");

    private Durations() {}

    /**
     * Parses a duration.
     *
     * @throws IllegalArgumentException if the text has another format
     */
    public static Duration parse(String text) {
        Matcher matcher = FORMAT.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "is not a valid duration: expected a value such as 250ms, 20s, 5m or 1h");
        }
        long number = Long.parseLong(matcher.group(1));
        return switch (matcher.group(2)) {
            case "ms" -> Duration.ofMillis(number);
            case "s" -> Duration.ofSeconds(number);
            case "m" -> Duration.ofMinutes(number);
            default -> Duration.ofHours(number);
        };
    }

    /**
     * Like {@link #parse}, and also accepts days of 24 hours and years of 365.25 days, rounded up to whole days, such as {@code 30d} and {@code 7y}. Genesis files and settings do not.
     *
     * @throws IllegalArgumentException if the text has another format
     */
    public static Duration parseWithDays(String text) {
        if (text.matches("[0-9]{1,6}y")) {
            // A retention time of seven years must not end before the seventh anniversary.
            return Duration.ofDays(Math.ceilDiv(Long.parseLong(text, 0, text.length() - 1, 10) * 1_461, 4));
        }
        return text.matches("[0-9]{1,9}d")
                ? Duration.ofDays(Long.parseLong(text, 0, text.length() - 1, 10))
                : parse(text);
    }

    /** Formats a duration in the largest exact unit. Fractions of a millisecond are dropped. */
    public static String format(Duration duration) {
        long millis = duration.toMillis();
        if (millis % 3_600_000 == 0 && millis > 0) {
            return millis / 3_600_000 + "h";
        }
        if (millis % 60_000 == 0 && millis > 0) {
            return millis / 60_000 + "m";
        }
        return millis % 1_000 == 0 ? millis / 1_000 + "s" : millis + "ms";
    }
}
