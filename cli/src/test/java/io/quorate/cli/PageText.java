package io.quorate.cli;

import java.util.List;
import java.util.regex.Pattern;

/** Reads the text of a page. */
public final class PageText {
    private static final Pattern FENCE = Pattern.compile("(?ms)^```.*?^```");
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");

    private PageText() {}

    /** The page without its blocks of code. */
    public static String prose(String page) {
        return FENCE.matcher(page).replaceAll("");
    }

    /** The targets of the page's relative links, with their fragments. */
    public static List<String> links(String page) {
        return LINK.matcher(prose(page))
                .results()
                .map(link -> link.group(1))
                .filter(target -> !target.contains("://"))
                .toList();
    }
}
