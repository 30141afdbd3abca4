package io.quorate.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Finds and runs installed programs that some tests need. */
public final class Programs {
    private Programs() {}

    /** Finds a program on the PATH or among the servers, or fails the test with the command that installs it. */
    public static Path require(String name, String install) {
        return Stream.of((System.getenv().getOrDefault("PATH", "") + ":/usr/sbin").split(File.pathSeparator))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new AssertionError("there is no " + name + " on the PATH: " + install));
    }

    /** Copies the files of an npm package into a directory, and installs the package's dependencies. */
    public static void npm(Path from, Path directory, String... files) throws IOException, InterruptedException {
        Path npm = require("npm", "install Node.js 26 or newer");
        for (String file : files) {
            Files.copy(from.resolve(file), directory.resolve(file));
        }
        String prefix = "--prefix=" + directory;
        List<String> command = List.of(npm.toString(), prefix, "ci", "--ignore-scripts", "--no-audit", "--no-fund");
        Ran installed = run(directory, "", command);
        assertThat(installed.status()).as(installed.toString()).isZero();
    }

    /** Exit status and output of a program. */
    public record Ran(int status, String out, String err) {}

    public static Ran run(Path directory, String input, List<String> command) throws IOException, InterruptedException {
        return run(directory, input, command, 2);
    }

    /**
     * Runs a program.
     *
     * @param minutes timeout
     */
    public static Ran run(Path directory, String input, List<String> command, int minutes)
            throws IOException, InterruptedException {
        Path in = Files.createTempFile(directory, "run", ".in");
        Path out = Files.createTempFile(directory, "run", ".out");
        Path err = Files.createTempFile(directory, "run", ".err");
        Files.writeString(in, input);
        Process process = new ProcessBuilder(command)
                .redirectInput(in.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        try {
            assertThat(process.waitFor(minutes, TimeUnit.MINUTES))
                    .as("%s ends", command)
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        return new Ran(process.exitValue(), Files.readString(out), Files.readString(err));
    }
}
