package io.quorate.api.module.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for the JDK's regular expressions, with a {@link Regex}. A module's {@link Pattern} only carries the expression, and its
 * {@link Matcher} only identifies a search. Compiling is charged at each use, so that no cache shows. Stateless.
 */
public final class Regexes {
    private static final int COMPILING = 2_000;
    private static final int COMPILING_EACH = 100;
    private static final int STEP = 4;
    private static final int MATCH = 500;
    private static final String SPECIAL = ".$|()[{^?*+\\";

    private Regexes() {}

    public static Pattern compile(String expression) {
        regex(expression);
        return Pattern.compile(expression, Pattern.LITERAL);
    }

    public static boolean matches(String text, String expression) {
        return search(expression, text).matches();
    }

    /** For {@link Pattern#matches}. */
    public static boolean expressionMatches(String expression, CharSequence text) {
        return search(expression, text).matches();
    }

    public static String replaceAll(String text, String expression, String replacement) {
        return replace(search(expression, text), text.length(), replacement, Integer.MAX_VALUE);
    }

    public static String replaceFirst(String text, String expression, String replacement) {
        return replace(search(expression, text), text.length(), replacement, 1);
    }

    public static String[] split(String text, String expression) {
        return split(text, expression, 0);
    }

    public static String[] split(Pattern pattern, CharSequence text) {
        return split(text.toString(), pattern.pattern(), 0);
    }

    public static String[] split(Pattern pattern, CharSequence text, int limit) {
        return split(text.toString(), pattern.pattern(), limit);
    }

    /** As {@link String#split(String, int)}, from which the method of RE2/J differs for empty parts. */
    public static String[] split(String text, String expression, int limit) {
        Meter meter = Meter.current();
        meter.charge(text.length(), Meter.BYTE);
        if (expression.length() == 1 && expression.charAt(0) < 0x80 && !SPECIAL.contains(expression)) {
            for (int at = text.indexOf(expression); at >= 0; at = text.indexOf(expression, at + 1)) {
                meter.charge(Sizes.ENTRY);
            }
            return text.split(expression, limit);
        }
        var search = search(expression, text);
        List<String> parts = new ArrayList<>();
        int from = 0;
        while ((limit <= 0 || parts.size() < limit - 1) && next(search, text.length() - from)) {
            if (search.end() > 0) {
                parts.add(text.substring(from, search.start()));
                from = search.end();
            }
        }
        parts.add(text.substring(from));
        while (limit == 0 && from > 0 && !parts.isEmpty() && parts.getLast().isEmpty()) {
            parts.removeLast();
        }
        return parts.toArray(String[]::new);
    }

    public static Matcher matcher(Pattern pattern, CharSequence text) {
        Matcher handle = pattern.matcher("");
        Meter.current()
                .note(
                        handle,
                        new Search(
                                search(pattern.pattern(), text),
                                text.length(),
                                Regex.of(pattern.pattern()).size()));
        return handle;
    }

    public static boolean matches(Matcher handle) {
        return Search.of(handle).anew().matches();
    }

    public static boolean lookingAt(Matcher handle) {
        return Search.of(handle).anew().lookingAt();
    }

    public static String replaceAll(Matcher handle, String replacement) {
        return replace(Search.of(handle).anew().reset(), Search.of(handle).length(), replacement, Integer.MAX_VALUE);
    }

    public static String replaceFirst(Matcher handle, String replacement) {
        return replace(Search.of(handle).anew().reset(), Search.of(handle).length(), replacement, 1);
    }

    public static boolean find(Matcher handle) {
        Search search = Search.of(handle);
        return next(search.matcher(), search.length());
    }

    public static @Nullable String group(Matcher handle) {
        return group(handle, 0);
    }

    public static @Nullable String group(Matcher handle, int group) {
        return Search.of(handle).matcher().group(group);
    }

    public static @Nullable String group(Matcher handle, String name) {
        return Search.of(handle).matcher().group(name);
    }

    public static int start(Matcher handle) {
        return Search.of(handle).matcher().start();
    }

    public static int end(Matcher handle) {
        return Search.of(handle).matcher().end();
    }

    private record Search(com.google.re2j.Matcher matcher, int length, long size) {
        static Search of(Matcher handle) {
            return (Search) Objects.requireNonNull(Meter.current().noteOf(handle));
        }

        com.google.re2j.Matcher anew() {
            Meter.current().charge(length, STEP * size);
            return matcher;
        }
    }

    private static Regex regex(String expression) {
        Meter meter = Meter.current();
        meter.charge(COMPILING + (long) COMPILING_EACH * expression.length());
        Regex regex = Regex.of(expression);
        meter.charge(regex.size(), regex.hasUnicodeClass() ? 10 * COMPILING_EACH : COMPILING_EACH);
        return regex;
    }

    /** Charges for one pass over the text. */
    private static com.google.re2j.Matcher search(String expression, CharSequence text) {
        Regex regex = regex(expression);
        Meter.current().charge(text.length(), Meter.BYTE + STEP * regex.size());
        return regex.pattern().matcher(text.toString());
    }

    /** An unusual expression looks at the whole rest of the text for each match, which this bounds. */
    private static boolean next(com.google.re2j.Matcher search, int rest) {
        Meter.current().charge(MATCH + 2L * rest);
        return search.find();
    }

    private static String replace(com.google.re2j.Matcher search, int length, String replacement, int limit) {
        long references = replacement.chars().filter(each -> each == '$').count();
        StringBuilder result = new StringBuilder();
        int from = 0;
        for (int count = 0; count < limit && next(search, length - from); count++) {
            Meter.current().charge(replacement.length() + references * (search.end() - search.start()), Meter.BYTE);
            search.appendReplacement(result, replacement);
            from = search.end();
        }
        return search.appendTail(result).toString();
    }
}
