package io.quorate.node.health;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * One thing that a node tells its operator about its health. Anybody who may read can see the texts, so they contain no
 * address of a peer, no path, and no words that a peer has chosen.
 *
 * @param label the code as users see it
 * @param text what the node has found, in one line
 * @param remedy what to do, if anything
 * @param members the members that it is about
 * @param headline present if it describes the node or its chain as a whole
 */
public record Finding(
        FindingCode code,
        String label,
        String text,
        Optional<String> remedy,
        List<String> members,
        Optional<String> headline) {
    static final Comparator<Finding> BY_IMPORTANCE = Comparator.comparing(Finding::code);

    private static final int MAX_NAMES = 10;

    /** A finding that is about no member. */
    public Finding(FindingCode code, String label, String text, Optional<String> remedy) {
        this(code, label, text, remedy, List.of(), code.headline());
    }

    /** A finding of the platform. */
    public Finding(FindingCode code, String text, Optional<String> remedy) {
        this(code, code.label(), text, remedy);
    }

    /** A warning of an application. It fails no probe. */
    public static Finding warning(String label, String text, String remedy) {
        return new Finding(FindingCode.APPLICATION, label, text, Optional.of(remedy));
    }

    Finding about(List<String> names) {
        return new Finding(code, label, text, remedy, List.copyOf(names), headline);
    }

    Finding about(String name) {
        return about(List.of(name));
    }

    Finding headed(String words) {
        return new Finding(code, label, text, remedy, members, Optional.of(words));
    }

    Finding withoutRemedy() {
        return new Finding(code, label, text, Optional.empty(), members, headline);
    }

    /** Lists names in a text, which stays short on a large network. */
    static String names(List<String> all) {
        return all.size() <= MAX_NAMES
                ? String.join(", ", all)
                : String.join(", ", all.subList(0, MAX_NAMES)) + " and " + (all.size() - MAX_NAMES) + " more";
    }
}
