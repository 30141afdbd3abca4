package io.quorate.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs a script that drives a real browser. The script asks the test for actions that it cannot do itself, such as
 * stopping a node.
 */
public final class BrowserScript implements AutoCloseable {
    private static final Path SOURCES = Path.of("src", "test", "browser");
    private static final Path PAGE =
            Path.of("../..", "node", "src", "main", "resources", "io", "quorate", "node", "dashboard");

    private final Process process;
    private final BufferedReader out;
    private final Writer in;
    private final Path err;

    private BrowserScript(Process process, Path err) {
        this.process = process;
        this.err = err;
        this.out = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        this.in = process.outputWriter(StandardCharsets.UTF_8);
    }

    /** Installs the scripts and their npm packages in a directory. */
    public static void install(Path directory) throws IOException, InterruptedException {
        try (Stream<Path> files = Files.list(SOURCES)) {
            Programs.npm(
                    SOURCES,
                    directory,
                    files.filter(Files::isRegularFile)
                            .map(file -> file.getFileName().toString())
                            .toArray(String[]::new));
        }
    }

    /** Runs unit tests of the dashboard's own files with Node.js, without a browser. */
    public static void runWithoutBrowser(Path directory, String tests, List<String> files)
            throws IOException, InterruptedException {
        Path runner = Programs.require("node", "install Node.js 26 or newer");
        Files.copy(SOURCES.resolve(tests), directory.resolve(tests));
        for (String file : files) {
            Files.copy(PAGE.resolve(file), directory.resolve(file));
        }
        Files.writeString(directory.resolve("package.json"), "{\"type\": \"module\"}");
        Programs.Ran ran = Programs.run(
                directory,
                "",
                List.of(runner.toString(), "--test", directory.resolve(tests).toString()));
        assertThat(ran.status()).as(ran.toString()).isZero();
        long declared = Files.readAllLines(SOURCES.resolve(tests)).stream()
                .filter(line -> line.startsWith("test("))
                .count();
        assertThat(ran.out()).contains("pass " + declared + "\n");
    }

    /** Starts a script on a node's dashboard, with a new browser profile. */
    public static BrowserScript start(Path directory, String script, String url, String... more) throws IOException {
        Path chromium = Programs.require("chromium", "apt-get install --no-install-recommends chromium");
        Path runner = Programs.require("node", "install Node.js 26 or newer");
        Path home = Files.createTempDirectory(directory, "browser");
        List<String> command = new ArrayList<>(List.of(
                runner.toString(),
                directory.resolve(script).toString(),
                url,
                chromium.toString(),
                home.resolve("profile").toString()));
        command.addAll(List.of(more));
        Path err = home.resolve("err");
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(err.toFile());
        builder.environment().put("HOME", home.toString());
        return new BrowserScript(builder.start(), err);
    }

    /** Waits until the script asks for this action. */
    public void awaitRequest(String what) throws IOException {
        assertThat(out.readLine()).as(this::toString).isEqualTo("please " + what);
    }

    /** Tells the script that the requested action is done. */
    public void done() throws IOException {
        in.write("done\n");
        in.flush();
    }

    /** Waits until the script has ended successfully. */
    public void awaitSuccess() throws IOException, InterruptedException {
        assertThat(out.readLine()).as(this::toString).isNull();
        assertThat(process.waitFor(2, TimeUnit.MINUTES)).as(this::toString).isTrue();
        assertThat(process.exitValue()).as(this::toString).isZero();
    }

    /** Kills the script and its browser. */
    @Override
    public void close() {
        List<ProcessHandle> started = process.descendants().toList();
        process.destroyForcibly();
        started.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
        started.forEach(each -> each.onExit().join());
    }

    @Override
    public String toString() {
        try {
            return "the browser's script says:\n" + Files.readString(err);
        } catch (IOException e) {
            return "what the browser's script says cannot be read: " + e;
        }
    }
}
