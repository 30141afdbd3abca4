package io.quorate.api.module.runtime;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A module's regular expression, for RE2/J. Unlike the JDK's engine, that takes linear time, recurses no deeper than the expression is
 * long, and has its own tables of Unicode. Immutable.
 *
 * @param size the length of the expression with its counted repetitions written out, which bounds the steps for each character
 * @param hasUnicodeClass whether it has one of the large classes of characters, which take long to compile
 */
public record Regex(Pattern pattern, long size, boolean hasUnicodeClass) {
    // These bound the recursion of RE2/J.
    private static final int MAX_SIZE = 1_000;
    private static final int MAX_COUNT = 256;

    private static final int CACHED = 64;
    private static final Pattern COUNT = Pattern.compile("^\\{(?:\\d*,)?(\\d{1,4}),?\\}");
    private static final Pattern IGNORES_CASE = Pattern.compile("\\(\\?[a-zA-Z]*i");
    private static final Pattern UNICODE_CLASS = Pattern.compile("\\\\[pP]");
    private static final Pattern BEYOND_ASCII = Pattern.compile("[^\\x00-\\x7f]|\\\\[xpP0-7]");

    private static final Map<String, Regex> RECENT = Collections.synchronizedMap(new LinkedHashMap<>(CACHED, 1, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Regex> eldest) {
            return size() > CACHED;
        }
    });

    /**
     * Compiles an expression, or finds it among the recent ones.
     *
     * @throws java.util.regex.PatternSyntaxException if it is malformed or too large, or uses what RE2/J lacks
     */
    public static Regex of(String expression) {
        return RECENT.computeIfAbsent(expression, Regex::compile);
    }

    private static Regex compile(String expression) {
        long size = expression.length() > MAX_SIZE ? expression.length() : size(expression);
        if (size > MAX_SIZE) {
            throw malformed(
                    "with its repetitions written out, it has more than " + MAX_SIZE + " characters", expression);
        }
        // RE2/J asks the JDK for the other case of a letter.
        if (IGNORES_CASE.matcher(expression).find()
                && BEYOND_ASCII.matcher(expression).find()) {
            throw malformed("an expression that ignores case may name only characters of ASCII", expression);
        }
        // RE2/J would take these for plain characters, and so match other texts than the JDK.
        if (expression.contains("&&[")) {
            throw malformed("character classes cannot be intersected", expression);
        }
        try {
            return new Regex(
                    Pattern.compile(expression),
                    size,
                    UNICODE_CLASS.matcher(expression).find());
        } catch (PatternSyntaxException e) {
            throw malformed(e.getDescription(), expression);
        }
    }

    private static long size(String expression) {
        Deque<Long> beforeGroups = new ArrayDeque<>();
        long size = 0;
        long last = 0;
        boolean inClass = false;
        for (int at = 0; at < expression.length() && size <= MAX_SIZE; at++) {
            char next = expression.charAt(at);
            long repeated = last;
            last = 1;
            size++;
            if (next == '\\') {
                at++;
            } else if (inClass || next == '[') {
                inClass = next != ']';
            } else if (next == '(') {
                beforeGroups.push(size);
            } else if (next == ')' && !beforeGroups.isEmpty()) {
                last = size - beforeGroups.pop();
            } else if (next == '{') {
                var count = COUNT.matcher(expression.substring(at));
                if (count.find()) {
                    long times = Long.parseLong(count.group(1));
                    if (times > MAX_COUNT) {
                        throw malformed("it repeats something more than " + MAX_COUNT + " times", expression);
                    }
                    size += repeated * times;
                    at += count.end() - 1;
                }
            }
        }
        return size;
    }

    private static IllegalArgumentException malformed(String reason, String expression) {
        return new java.util.regex.PatternSyntaxException(reason, expression, -1);
    }
}
