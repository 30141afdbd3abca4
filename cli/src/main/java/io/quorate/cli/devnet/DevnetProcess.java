package io.quorate.cli.devnet;

import io.quorate.crypto.file.FilePresence;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A command of this program in a child process, which ends when this process ends. */
public final class DevnetProcess {
    private static final long STOP_TIMEOUT_SECONDS = 8;
    private static final int TAIL_BYTES = 4096;

    /** More than a node logs before it starts to serve. */
    private static final int LOG_BYTES = 64 * 1024;

    private final String name;
    private final Process process;
    private final Path log;
    private final long logStart;
    private boolean exitReported;

    private DevnetProcess(String name, Process process, Path log, long logStart) {
        this.name = name;
        this.process = process;
        this.log = log;
        this.logStart = logStart;
    }

    /** The options of this virtual machine, which a child gets after its own. */
    static List<String> inheritedOptions() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments();
    }

    /** Starts the process. It may still fail afterwards. */
    static DevnetProcess start(Path directory, String name, List<String> javaOptions, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(javaOptions);
        command.addAll(inheritedOptions());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), "io.quorate.dist.Main"));
        command.addAll(arguments);
        command.add("--exit-with-parent");
        Path log = directory.resolve(name + ".log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        // Settings in this command's environment must not configure its children.
        builder.environment().keySet().removeIf(variable -> variable.startsWith("QUORATE_"));
        try {
            long logStart = FilePresence.exists(log) ? Files.size(log) : 0;
            return new DevnetProcess(name, builder.start(), log, logStart);
        } catch (IOException e) {
            throw OperatorException.failure("cannot start " + name + ": " + FileErrors.reason(e), e);
        }
    }

    String name() {
        return name;
    }

    public long pid() {
        return process.pid();
    }

    /** The file to which its output is appended. */
    public Path log() {
        return log;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Whether it has exited with the status of a failure. A signal such as Ctrl-C gives none. */
    boolean hasFailed() {
        return !process.isAlive() && process.exitValue() > 0 && process.exitValue() < 128;
    }

    /** The beginning of what it has written, without that of earlier runs. */
    public String firstOutput() {
        return read(log, logStart, LOG_BYTES).orElse("");
    }

    /** How far the process has got, in words. */
    String progress() {
        return firstOutput().isBlank() ? "Java is loading it" : "its log says: " + lastLines(log, logStart, 1);
    }

    /** The error to report if the process has exited unexpectedly. Returned only once. */
    public Optional<OperatorException> unexpectedExit() {
        if (exitReported || process.isAlive()) {
            return Optional.empty();
        }
        exitReported = true;
        return Optional.of(OperatorException.failure(name + " stopped with exit status " + process.exitValue()
                + "; last log line: " + lastLines(log, 0, 1) + " (log: " + log + ")"));
    }

    /** The last lines that a log has after an offset in bytes, as one line for an error message. */
    public static String lastLines(Path log, long offset, int count) {
        return read(log, Math.max(offset, log.toFile().length() - TAIL_BYTES), TAIL_BYTES)
                .map(tail -> tail.lines().filter(line -> !line.isBlank()).toList())
                .map(lines -> lines.isEmpty()
                        ? "nothing"
                        : String.join(" | ", lines.subList(Math.max(0, lines.size() - count), lines.size())))
                .orElse("unknown (cannot read the log)");
    }

    private static Optional<String> read(Path log, long from, int maxBytes) {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            file.seek(from);
            byte[] part = new byte[maxBytes];
            int length = Math.max(0, file.read(part));
            return Optional.of(new String(part, 0, length, StandardCharsets.UTF_8));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    void requestStop() {
        process.destroy();
    }

    /** Waits until the process has ended and freed its ports and files. After a timeout, it kills it. */
    void awaitStop() {
        try {
            if (!process.waitFor(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                var _ = process.destroyForcibly().waitFor(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
