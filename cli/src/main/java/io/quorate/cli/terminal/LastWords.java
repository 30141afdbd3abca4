package io.quorate.cli.terminal;

/** What a command reports, on another thread, if a signal such as that of Ctrl-C ends the process during some work. */
public record LastWords(Runnable report) {
    public interface Work<T> {
        T run() throws InterruptedException;
    }

    public <T> T during(Work<T> work) throws InterruptedException {
        Thread hook = new Thread(report, "last-words");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            return work.run();
        } finally {
            try {
                var _ = Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException e) {
                // The signal has just arrived, and the report is being printed.
            }
        }
    }
}
