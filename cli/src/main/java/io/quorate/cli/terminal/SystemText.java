package io.quorate.cli.terminal;

import io.quorate.node.errors.OperatorException;
import java.util.List;
import java.util.Map;

/**
 * Checks text from the operating system: arguments, environment variables, the working directory and typed input. The
 * text must be UTF-8, but Java decodes it in the locale's encoding. Text that was damaged that way is refused, because
 * a vote for a damaged value is final and a damaged path names another file. The launcher {@code scripts/quorate} sets
 * a suitable locale.
 */
public final class SystemText {
    private static final char UNREADABLE = '\uFFFD';

    private SystemText() {}

    /**
     * Checks the arguments and the environment of this process.
     *
     * @throws OperatorException if Java could not decode them
     */
    public static void check(List<String> arguments, Map<String, String> environment) {
        arguments.forEach(argument -> check("argument " + (arguments.indexOf(argument) + 1), argument));
        environment.forEach((variable, text) -> {
            if (variable.startsWith("QUORATE_")) {
                check("variable " + variable, text);
            }
        });
        check("the working directory's path", System.getProperty("user.dir"));
    }

    /**
     * Checks one text.
     *
     * @param what name of the text in error messages, which never show the text itself because it may be secret
     * @throws OperatorException if Java could not decode it
     */
    public static void check(String what, CharSequence text) {
        boolean utf8 = "UTF-8".equalsIgnoreCase(System.getProperty("sun.jnu.encoding"));
        if (text.chars().anyMatch(character -> character == UNREADABLE || (character > 0x7F && !utf8))) {
            throw OperatorException.usage(what + " cannot be decoded as UTF-8"
                    + (utf8 ? ": convert it to UTF-8" : " in this locale: set LC_ALL=C.UTF-8"));
        }
    }
}
