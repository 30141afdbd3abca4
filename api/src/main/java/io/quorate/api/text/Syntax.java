package io.quorate.api.text;

import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;

/** Formats a parser's syntax errors for display. */
public final class Syntax {
    private Syntax() {}

    /** The error in one printable line, without the parser's references to its own settings. */
    public static String reason(JacksonException e) {
        return PrintableText.of(e.getOriginalMessage()
                .lines()
                .findFirst()
                .orElse("syntax error")
                .replaceAll(
                        " \\([\\w ]+ at \\[Source: .*|, from `Stream[\\w.()]+`|: enable `.*| \\(not recognized as one since .*",
                        ""));
    }

    /** The {@link #reason}, with its position. */
    public static String problem(JacksonException e) {
        String what = reason(e);
        TokenStreamLocation location = e.getLocation();
        return location == null
                ? what
                : what + " (line " + location.getLineNr() + ", column " + location.getColumnNr() + ")";
    }
}
