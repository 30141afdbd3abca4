package io.quorate.cli.devnet;

import io.quorate.cli.terminal.Terminal;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Supplier;

/** Says every few seconds what the devnet is waiting for, so that a slow machine does not look like a hanging one. */
final class WaitNotice {
    private static final Duration PERIOD = Duration.ofSeconds(4);

    private final Terminal terminal;
    private final long began = System.nanoTime();
    private long shown;

    WaitNotice(Terminal terminal) {
        this.terminal = terminal;
    }

    /** The notices go to standard error, like the progress of the build. */
    void showIfDue(Supplier<String> awaited) {
        Duration waited = Duration.ofNanos(System.nanoTime() - began);
        if (waited.dividedBy(PERIOD) > shown) {
            shown = waited.dividedBy(PERIOD);
            terminal.err()
                    .println(String.format(Locale.ROOT, "%5d s  waiting for %s", waited.toSeconds(), awaited.get()));
        }
    }
}
