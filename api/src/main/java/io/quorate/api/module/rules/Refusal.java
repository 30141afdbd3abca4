package io.quorate.api.module.rules;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A place where a jar breaks the rules for metered jars.
 *
 * @param place the class and member, with the file and line if the jar has them
 * @param subject what the code does there
 * @param reason why it must not, and what to use instead
 * @param dependsOnVersion whether the result may differ between versions of Java
 */
public record Refusal(String place, String subject, String reason, boolean dependsOnVersion) {
    private static final int MAX_SHOWN = 20;

    /** The first refusals, each on an indented line of its own that follows a line break. */
    public static String lines(List<Refusal> refusals) {
        return refusals.stream().limit(MAX_SHOWN).map(each -> "\n  " + each).collect(Collectors.joining())
                + (refusals.size() > MAX_SHOWN ? "\n  and " + (refusals.size() - MAX_SHOWN) + " more" : "");
    }

    @Override
    public String toString() {
        return place + " " + subject + ", but " + reason;
    }
}
