package io.quorate.benchmarks.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine;

/** A node in a process of the real launcher. */
record LaunchedNode(Process process, Path log) implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);

    /** Runs a measurement and exits. After a signal, the measurement ends its nodes and deletes its files. */
    static void runCommand(Object command, String... arguments) {
        Thread main = Thread.currentThread();
        CompletableFuture<Integer> status = new CompletableFuture<>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            main.interrupt();
            status.join();
        }));
        try {
            status.complete(
                    new CommandLine(command).setOverwrittenOptionsAllowed(true).execute(arguments));
        } finally {
            status.complete(1);
        }
        System.exit(status.join());
    }

    /** @param build the checkout whose launcher runs */
    static LaunchedNode start(Path build, Path settings, String... options) throws IOException {
        Path log = settings.resolveSibling("log");
        ProcessBuilder builder =
                new ProcessBuilder(build.resolve("scripts/quorate").toString(), "--config", settings.toString());
        builder.command().addAll(List.of(options));
        return new LaunchedNode(
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start(), log);
    }

    /** Waits until the node serves calls, and returns the peak of its anonymous memory until then, in MB. */
    long awaitService() throws IOException, InterruptedException {
        long peak = 0;
        while (!Files.readString(log).contains("serving RPC on")) {
            if (!process.isAlive()) {
                throw new IllegalStateException("a node has ended:\n" + Files.readString(log));
            }
            peak = Math.max(peak, anonymousMegabytes());
            Thread.sleep(POLL.toMillis());
        }
        return peak;
    }

    /** Shows the log of a new node, and fails unless it has started from a snapshot. */
    void requireSnapshot() throws IOException {
        String text = Files.readString(log);
        System.err.print(text);
        if (!text.contains("the database now begins with the snapshot")) {
            throw new IllegalStateException("the new node has started without a snapshot");
        }
    }

    long anonymousMegabytes() throws IOException {
        return ProcessUsage.status(process.pid(), "RssAnon") * 1024 / 1_000_000;
    }

    double cpuSeconds() throws IOException {
        return ProcessUsage.cpuWithChildren(process.pid()).toMillis() / 1e3;
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
