package io.quorate.cli;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds comments that cite pages in {@code docs/}: {@code consensus.md, Notarize},
 * {@code consensus.md, Repair}, or only a page. A citation can continue on the next line.
 */
final class Citations {
    private static final Pattern PAGE = Pattern.compile("\\b([a-z][a-z-]*\\.md)\\b(,\\s+(?=[A-Z]))?");
    private static final Pattern COMMENT_EDGE = Pattern.compile("\\n\\s*(?:\\*(?!/)|//)[ \\t]*");
    private static final Pattern NEXT = Pattern.compile("(?:,| and|, and)\\s+(?=[A-Z])");

    private Citations() {}

    /**
     * A cited page and its cited headings, which may be empty.
     *
     * @param unknown text after the page that matches no heading
     */
    record Citation(String page, List<String> headings, Optional<String> unknown) {}

    /**
     * Finds the citations in a source file.
     *
     * @param headings known headings by page
     */
    static List<Citation> in(String source, Map<String, List<String>> headings) {
        String text = COMMENT_EDGE.matcher(source).replaceAll(" ");
        List<Citation> found = new ArrayList<>();
        Matcher page = PAGE.matcher(text);
        while (page.find()) {
            List<String> known = headings.getOrDefault(page.group(1), List.of());
            if (page.group(2) == null) {
                found.add(new Citation(page.group(1), List.of(), Optional.empty()));
            } else {
                found.add(named(page.group(1), text.substring(page.end()), known));
            }
        }
        return found;
    }

    private static Citation named(String page, String after, List<String> known) {
        List<String> cited = new ArrayList<>();
        String rest = after;
        while (true) {
            Optional<String> heading = headingAt(rest, known);
            if (heading.isEmpty()) {
                String unknown = rest.substring(0, Math.min(60, rest.length())).strip();
                return new Citation(page, List.copyOf(cited), Optional.of(unknown));
            }
            cited.add(heading.get());
            rest = rest.substring(heading.get().length());
            Matcher next = NEXT.matcher(rest);
            if (!next.lookingAt()) {
                return new Citation(page, List.copyOf(cited), Optional.empty());
            }
            rest = rest.substring(next.end());
        }
    }

    /** The longest heading at the start of the text. */
    private static Optional<String> headingAt(String text, List<String> known) {
        return known.stream()
                .filter(heading -> text.toLowerCase(Locale.ROOT).startsWith(heading.toLowerCase(Locale.ROOT)))
                .filter(heading ->
                        text.length() == heading.length() || !Character.isLetterOrDigit(text.charAt(heading.length())))
                .max(Comparator.comparingInt(String::length));
    }
}
