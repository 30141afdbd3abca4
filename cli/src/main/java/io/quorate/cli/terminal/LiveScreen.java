package io.quorate.cli.terminal;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Draws lines on a terminal, in place of those drawn before. */
public final class LiveScreen {
    /** Terminal codes for the style of a line. */
    public static final String PLAIN = "";

    public static final String BOLD = "1";
    public static final String RED = "31";

    private static final int MIN_WIDTH = 40;
    private static final int DRAWS_PER_MEASUREMENT = 10;
    private static final Pattern SIZE = Pattern.compile("\\d+ (\\d+)");

    private final Terminal terminal;
    private int draws;
    private int drawnLines;
    private int width = 80;

    public LiveScreen(Terminal terminal) {
        this.terminal = terminal;
    }

    /**
     * Replaces the screen by these lines.
     *
     * @param style the style of each line, by its index
     */
    public void draw(List<String> lines, IntFunction<String> style) throws InterruptedException {
        if (draws % DRAWS_PER_MEASUREMENT == 0) {
            width = measuredWidth().orElse(width);
        }
        draws++;
        clear();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            // A wrapped line would break the cursor movement of the next redraw.
            String fitted = line.length() < width ? line : line.substring(0, width - 1);
            String code = terminal.colour() ? style.apply(i) : PLAIN;
            terminal.print(code.isEmpty() ? fitted : "\u001b[" + code + "m" + fitted + "\u001b[0m");
        }
        drawnLines = lines.size();
    }

    /** Removes what was drawn last. */
    public void clear() {
        if (drawnLines > 0) {
            terminal.out().print("\u001b[" + drawnLines + "A\u001b[J");
            drawnLines = 0;
        }
    }

    private static Optional<Integer> measuredWidth() throws InterruptedException {
        try {
            Process stty = new ProcessBuilder("stty", "size")
                    .redirectInput(new File("/dev/tty"))
                    .start();
            String size = new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip();
            stty.waitFor();
            Matcher matcher = SIZE.matcher(size);
            return matcher.matches() && Integer.parseInt(matcher.group(1)) >= MIN_WIDTH
                    ? Optional.of(Integer.parseInt(matcher.group(1)))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
