package io.quorate.node.daemon;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;

/**
 * Handles {@code SIGHUP}, which asks a node to reload its settings and must never end it. The state is static because a
 * process has only one handler for a signal. Thread-safe.
 *
 * <p>Java exits at this signal until the program installs a handler, so the launcher starts Java with the signal
 * ignored. But Java refuses to handle a signal that is ignored, and only the C library can lift that.
 */
public final class ReloadSignal {
    private static final String NAME = "HUP";
    private static final int NUMBER = 1;

    private static final CompletableFuture<Runnable> ACTION = new CompletableFuture<>();
    private static volatile Optional<Throwable> failure = Optional.empty();

    private ReloadSignal() {}

    /**
     * Installs the handler. Call this before the settings are read: an earlier signal may then be lost without harm,
     * and a later one waits until the node can reload.
     */
    public static void install() {
        Runnable handler = () -> ACTION.join().run();
        if (Signals.on(NAME, handler)) {
            return;
        }
        try {
            stopIgnoring();
            Signals.on(NAME, handler);
        } catch (LinkageError | RuntimeException e) {
            failure = Optional.of(e); // logging is not configured yet
        }
    }

    /** Sets the action for all signals, including those that have arrived since {@link #install}. */
    static void handleWith(Runnable reload) {
        ACTION.complete(reload);
        failure.ifPresent(reason -> LoggerFactory.getLogger("quorate.node")
                .warn(
                        "SIGHUP is ignored and will not reload the settings ({}): restart the node instead",
                        reason.toString()));
    }

    private static void stopIgnoring() {
        // The default action would end the process if a signal came before Java's handler. Until then the handler is
        // getpid, a function that has no effect and is safe to call in a signal handler.
        CLibrary.call("signal", NUMBER, CLibrary.function("getpid"));
    }
}
