package io.quorate.cli.node;

import java.io.IOException;
import java.io.InputStream;

/**
 * Ends this process when its parent process ends, for whatever reason. The parent holds a pipe to our standard input,
 * which then closes.
 */
public final class ParentWatch {
    private ParentWatch() {}

    /** Runs the action that ends the process, on a thread of its own, when the input has ended. */
    public static void start(InputStream in, Runnable stop) {
        Thread watch = new Thread(
                () -> {
                    try {
                        while (in.read() >= 0) {
                            // The content of the pipe is ignored; only its end matters.
                        }
                    } catch (IOException e) {
                        // A broken pipe means the same as its end.
                    }
                    stop.run();
                },
                "parent-watch");
        watch.setDaemon(true);
        watch.start();
    }
}
