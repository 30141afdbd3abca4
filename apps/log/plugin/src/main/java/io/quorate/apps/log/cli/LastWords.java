package io.quorate.apps.log.cli;

import io.quorate.cli.terminal.Terminal;

/** A message that is printed if a signal, such as that of Ctrl-C, ends the process during some work. */
record LastWords(Terminal terminal, String message) {
    interface Work<T> {
        T run() throws InterruptedException;
    }

    <T> T during(Work<T> work) throws InterruptedException {
        Thread hook = new Thread(() -> terminal.messages().show(message), "last-words");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            return work.run();
        } finally {
            try {
                var unused = Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException e) {
                // The signal has just arrived, and the message is being printed.
            }
        }
    }
}
