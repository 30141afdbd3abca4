package io.quorate.cli.node;

import java.io.IOException;
import java.io.InputStream;

/**
 * Ends this process when its parent process ends, for whatever reason. The parent holds a pipe to our standard input,
 * which then closes.
 */
final class ParentWatch {
    private ParentWatch() {}

    static void start(InputStream in) {
        Thread watch = new Thread(
                () -> {
                    try {
                        while (in.read() >= 0) {
                            // The content of the pipe is ignored; only its end matters.
                        }
                    } catch (IOException e) {
                        // A broken pipe means the same as its end.
                    }
                    System.exit(0); // runs the shutdown hooks, like SIGTERM
                },
                "parent-watch");
        watch.setDaemon(true);
        watch.start();
    }
}
