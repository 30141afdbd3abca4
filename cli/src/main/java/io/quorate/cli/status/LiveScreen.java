package io.quorate.cli.status;

import io.quorate.cli.terminal.Terminal;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Draws lines on a terminal, in place of those drawn before. */
final class LiveScreen {

    private static final int MIN_WIDTH = 40;
    private static final int MIN_HEIGHT = 3;
    private static final String CUT = "...";
    private static final int DRAWS_PER_MEASUREMENT = 10;
    private static final Pattern SIZE = Pattern.compile("(\\d+) (\\d+)");

    private final Terminal terminal;
    private int draws;
    private int drawnLines;
    private int width = 80;
    private int height = 24;

    LiveScreen(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Replaces what was drawn last by these lines, which may hold untrusted text. */
    void draw(List<String> lines) throws InterruptedException {
        if (draws % DRAWS_PER_MEASUREMENT == 0) {
            measure();
        }
        draws++;
        clear();
        List<String> fitted = fit(lines, width, height);
        fitted.forEach(terminal::show);
        drawnLines = fitted.size();
    }

    /** A line that wraps or scrolls out of the window would break the cursor movement of the next redraw. */
    static List<String> fit(List<String> lines, int width, int height) {
        List<String> shown = new ArrayList<>(lines);
        if (lines.size() >= height) {
            shown.subList(height - 2, shown.size()).clear();
            shown.add((lines.size() - shown.size()) + " more lines: see quorate status");
        }
        shown.replaceAll(line -> line.length() < width ? line : line.substring(0, width - 1 - CUT.length()) + CUT);
        return shown;
    }

    /** Removes what was drawn last. */
    void clear() {
        if (drawnLines > 0) {
            terminal.out().print("\u001b[" + drawnLines + "A\u001b[J");
            drawnLines = 0;
        }
    }

    private void measure() throws InterruptedException {
        try {
            Process stty = new ProcessBuilder("stty", "size")
                    .redirectInput(new File("/dev/tty"))
                    .start();
            String size = new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip();
            stty.waitFor();
            Matcher matcher = SIZE.matcher(size);
            if (matcher.matches() && Integer.parseInt(matcher.group(2)) >= MIN_WIDTH) {
                height = Math.max(MIN_HEIGHT, Integer.parseInt(matcher.group(1)));
                width = Integer.parseInt(matcher.group(2));
            }
        } catch (IOException e) {
            // Without stty or a controlling terminal, the last size stays in use.
        }
    }
}
