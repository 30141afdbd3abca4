package io.quorate.simulator.report;

import java.util.ArrayList;
import java.util.List;

/** Wraps text at spaces. A line is longer than the width only if a single word is. */
final class WrappedText {
    /** Minimum width in columns. */
    static final int MIN_WIDTH = 40;

    private static final String CONTINUATION_INDENT = "   ";

    private WrappedText() {}

    /** The lines of a text. Lines after the first are indented further. */
    static List<String> lines(String text, int width) {
        String plain = text.stripLeading();
        String indent = text.substring(0, text.length() - plain.length());
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder(indent);
        boolean begun = false;
        for (String word : plain.split(" ", -1)) {
            if (begun && visible(line) + 1 + visible(word) > width) {
                lines.add(line.toString().stripTrailing());
                line = new StringBuilder(indent).append(CONTINUATION_INDENT);
                begun = false;
            }
            line.append(begun ? " " : "").append(word);
            begun = begun || !word.isEmpty();
        }
        lines.add(line.toString());
        return lines;
    }

    private static int visible(CharSequence line) {
        return line.toString().replaceAll("\u001b\\[\\d+m", "").length();
    }
}
