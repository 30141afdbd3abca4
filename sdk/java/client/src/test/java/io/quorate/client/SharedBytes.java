package io.quorate.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes byte strings as the README of docs/spec/vectors describes for approvals.json: what repeats is only referred
 * to.
 */
final class SharedBytes {
    /** The hex digits of the shortest run that is worth a reference. */
    private static final int MIN_RUN = 24;

    private final StringBuilder all = new StringBuilder();
    private final Map<String, List<Integer>> places = new HashMap<>();
    private int indexed;

    String abbreviate(byte[] bytes) {
        StringBuilder words = new StringBuilder();
        int at = all.length();
        all.append(VectorFiles.hex(bytes));
        while (at < all.length()) {
            for (; indexed + MIN_RUN <= at; indexed += 2) {
                places.computeIfAbsent(runAt(indexed), first -> new ArrayList<>())
                        .add(indexed);
            }
            int from = 0;
            int length = 0;
            for (int place : places.getOrDefault(runAt(at), List.of())) {
                int common = commonLength(place, at);
                if (common > length) {
                    from = place;
                    length = common;
                }
            }
            words.append(length == 0 ? all.substring(at, at + 2) : " " + from / 2 + "+" + length / 2 + " ");
            at += Math.max(2, length);
        }
        return words.toString().strip().replace("  ", " ");
    }

    private String runAt(int place) {
        return all.substring(place, Math.min(all.length(), place + MIN_RUN));
    }

    /** In hex digits of whole bytes. The earlier run ends before the later one begins. */
    private int commonLength(int earlier, int later) {
        int length = 0;
        while (earlier + length < later
                && later + length < all.length()
                && all.charAt(earlier + length) == all.charAt(later + length)) {
            length++;
        }
        return length - length % 2;
    }
}
