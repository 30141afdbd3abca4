package io.quorate.node.health;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * One thing that a node tells its operator about its health. Anybody who may read can see the texts, so they contain no
 * address of a peer, no path, and no words that a peer has chosen.
 *
 * @param text what the node has found, in one line
 * @param remedy what to do, if anything
 */
public record Finding(FindingCode code, String text, Optional<String> remedy) {
    static final Comparator<Finding> BY_IMPORTANCE = Comparator.comparing(Finding::code);

    private static final int MAX_NAMES = 10;

    /** Lists names in a text, which stays short on a large network. */
    static String names(List<String> all) {
        return all.size() <= MAX_NAMES
                ? String.join(", ", all)
                : String.join(", ", all.subList(0, MAX_NAMES)) + " and " + (all.size() - MAX_NAMES) + " more";
    }
}
