package io.quorate.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs a {@code quorate} command line as a child process, which ends when this process ends. */
public final class NodeProcess implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 120;

    private final Process process;
    private final Path out;
    private final Path err;

    private NodeProcess(Process process, Path out, Path err) {
        this.process = process;
        this.out = out;
        this.err = err;
    }

    /** Starts the process. Its output is appended to files in the directory. */
    public static NodeProcess start(Path directory, String name, List<String> words) throws IOException {
        return start(directory, name, ChildJava.MAIN, words);
    }

    /** Starts another main class of this class path in the same way. */
    public static NodeProcess start(Path directory, String name, String program, List<String> words)
            throws IOException {
        return start(List.of(), directory, name, program, words);
    }

    /** Starts it through a program that replaces itself by the command, such as {@code nsenter}. */
    public static NodeProcess start(
            List<String> launcher, Path directory, String name, String program, List<String> words) throws IOException {
        List<String> command = new ArrayList<>(launcher);
        command.add(ChildJava.PROGRAM);
        // The JVM options of this process, such as a coverage agent.
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        // So that the temporary files of a killed node are deleted with the test's directory.
        command.add("-Djava.io.tmpdir=" + directory);
        command.add("-Duser.home=" + directory);
        command.addAll(ChildJava.arguments(program));
        command.addAll(words);
        return startCommand(directory, name, command);
    }

    /** A launcher that gives a node these settings as environment variables. Further variables may follow it. */
    public static List<String> withSettings(Map<String, String> settings) {
        List<String> launcher = new ArrayList<>(List.of("env"));
        settings.forEach((setting, value) ->
                launcher.add("QUORATE_" + setting.toUpperCase(Locale.ROOT).replace('-', '_') + "=" + value));
        return launcher;
    }

    /** Starts a complete command line, such as that of another release. */
    public static NodeProcess startCommand(Path directory, String name, List<String> command) throws IOException {
        Path out = directory.resolve(name + ".out");
        Path err = directory.resolve(name + ".err");
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(out.toFile()))
                .redirectError(ProcessBuilder.Redirect.appendTo(err.toFile()));
        // Java prints a line on standard error if it picks up options from the environment.
        builder.environment()
                .keySet()
                .removeIf(variable -> variable.startsWith("QUORATE_")
                        || variable.endsWith("JAVA_OPTIONS")
                        || variable.equals("JAVA_TOOL_OPTIONS"));
        // The same limits on every machine.
        builder.environment().put("QUORATE_MEMORY", "512MB");
        builder.environment().put("XDG_STATE_HOME", OperatorTokens.STATE_HOME.toString());
        return new NodeProcess(builder.start(), out, err);
    }

    /** Writes a line to its standard input. */
    public void send(String line) throws IOException {
        process.outputWriter().append(line).append('\n').flush();
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Everything printed so far, including the output of earlier processes with the same name. */
    public String out() {
        return read(out);
    }

    /** The same for standard error. */
    public String err() {
        return read(err);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "cannot be read: " + e;
        }
    }

    /** Waits for the end, and returns the exit status. */
    public int awaitEnd() throws InterruptedException {
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new AssertionError("process " + pid() + " has not ended\n" + this);
        }
        return process.exitValue();
    }

    /** The same for a command whose options say how long it runs. */
    public int awaitEndWithoutTimeout() throws InterruptedException {
        return process.waitFor();
    }

    /** Sends SIGTERM like {@code kill}. Process.destroy would also close the process's standard input. */
    public void requestStop() {
        assertThat(process.toHandle().destroy()).isTrue();
    }

    /** Kills the process at once, and waits until it has ended. */
    public void kill() throws InterruptedException {
        process.destroyForcibly();
        awaitEnd();
    }

    /** Kills the process if it still runs, and waits until it has ended. */
    @Override
    public void close() {
        process.destroyForcibly()
                .onExit()
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    @Override
    public String toString() {
        return "pid " + pid() + (isAlive() ? " lives" : " ended with status " + process.exitValue()) + "; it printed:\n"
                + tail(out()) + "\nand as errors:\n" + tail(err());
    }

    private static String tail(String text) {
        int maxLength = 4_000;
        return text.length() <= maxLength ? text : "..." + text.substring(text.length() - maxLength);
    }
}
