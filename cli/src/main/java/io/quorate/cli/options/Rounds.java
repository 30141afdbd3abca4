package io.quorate.cli.options;

import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Round;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a round from the command line. */
public final class Rounds {
    private static final Pattern ROUND = Pattern.compile("([0-9]{1,18})/([0-9]{1,18})");

    private Rounds() {}

    /**
     * Parses {@code EPOCH/VIEW}.
     *
     * @throws OperatorException if the text has another form; the message names the option
     */
    public static Round parse(String option, String text) {
        Matcher parts = ROUND.matcher(text);
        if (!parts.matches()) {
            throw OperatorException.usage(option + " " + text + ": expected EPOCH/VIEW, such as 42/1017");
        }
        return Round.of(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)));
    }
}
