package io.quorate.api.text;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;

/** Formats a parser's syntax errors for display. */
public final class Syntax {
    private Syntax() {}

    /** The error in one line, with its position. */
    public static String problem(JsonProcessingException e) {
        String what = e.getOriginalMessage().lines().findFirst().orElse("syntax error");
        JsonLocation location = e.getLocation();
        return location == null
                ? what
                : what + " (line " + location.getLineNr() + ", column " + location.getColumnNr() + ")";
    }
}
