package io.quorate.cli.options;

import io.quorate.api.text.Durations;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.BlockTime;
import java.time.Instant;
import java.time.format.DateTimeParseException;

/** Reads a time that an option names, as a timestamp or as a duration from now, and writes one for people. */
public final class When {
    private When() {}

    /**
     * The time from which durations count: the later of the local clock and the newest block, because an idle chain's
     * block time does not advance.
     */
    public static BlockTime now(BlockTime newestBlock) {
        return new BlockTime(Math.max(System.currentTimeMillis(), newestBlock.millis()));
    }

    /**
     * The time that an option names.
     *
     * @throws OperatorException if the text is neither a timestamp nor a duration
     */
    public static BlockTime parse(String option, String text, BlockTime now) {
        try {
            return text.contains("T")
                    ? new BlockTime(Instant.parse(text).toEpochMilli())
                    : now.plus(Durations.parseWithDays(text));
        } catch (DateTimeParseException | IllegalArgumentException | ArithmeticException e) {
            throw OperatorException.usage(option + " " + text
                    + ": expected a timestamp such as 2030-01-01T12:00:00Z, or a duration such as 10m or 30d");
        }
    }

    /** A time in UTC, without fractions of a second. */
    public static String seconds(BlockTime time) {
        return Instant.ofEpochSecond(time.millis() / 1000).toString();
    }
}
