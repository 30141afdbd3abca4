package io.quorate.api.text;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;

/** Formats syntax errors of a parser for people. */
public final class Syntax {
    private Syntax() {}

    /** The error in one line, with its position. */
    public static String problem(JsonProcessingException e) {
        String what = e.getOriginalMessage().lines().findFirst().orElse("bad syntax");
        JsonLocation place = e.getLocation();
        return place == null ? what : what + " (line " + place.getLineNr() + ", column " + place.getColumnNr() + ")";
    }
}
