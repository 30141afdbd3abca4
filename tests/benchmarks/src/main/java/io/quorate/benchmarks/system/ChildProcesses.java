package io.quorate.benchmarks.system;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Starts processes of {@code quorate}, and ends them all when it is closed. Thread-safe. */
final class ChildProcesses implements AutoCloseable {
    /**
     * The only variable of Quorate that is passed on, and only to nodes: the load must stay the same while options are
     * tried.
     */
    static final String JAVA_OPTIONS = "QUORATE_JAVA_OPTS";

    private final List<Process> started = new ArrayList<>();
    private final ProcessBuilder.Redirect messages;
    private boolean closed;

    /** Sends the standard error of all processes but nodes to {@code messages}. */
    ChildProcesses(ProcessBuilder.Redirect messages) {
        this.messages = messages;
    }

    synchronized Process start(List<String> quorate, List<String> arguments, ProcessBuilder.Redirect output)
            throws IOException {
        if (closed) {
            throw new IOException("the benchmark is being stopped");
        }
        List<String> command = new ArrayList<>(quorate);
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).redirectOutput(output);
        boolean isNode = arguments.get(0).equals("node");
        builder.redirectError(isNode ? output : messages);
        builder.environment()
                .keySet()
                .removeIf(variable -> variable.startsWith("QUORATE_") && !(isNode && variable.equals(JAVA_OPTIONS)));
        Process process = builder.start();
        started.add(process);
        return process;
    }

    /** Waits for a process, and returns its output. If it fails, the error is {@code failure} and that output. */
    static String output(Process process, String failure) throws IOException, InterruptedException {
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(failure + output);
        }
        return output;
    }

    @Override
    public synchronized void close() {
        closed = true;
        started.forEach(Process::destroy);
        try {
            for (Process process : started) {
                if (!process.waitFor(10, TimeUnit.SECONDS)) {
                    process.destroyForcibly().waitFor();
                }
            }
        } catch (InterruptedException e) {
            started.forEach(Process::destroyForcibly);
            Thread.currentThread().interrupt();
        }
    }
}
