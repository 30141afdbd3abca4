package io.quorate.junit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The process of {@code quorate devnet}, and its temporary directory (devnet.md). */
final class RunningDevnet {
    private final Path directory;
    private final Process process;

    private RunningDevnet(String program, List<String> options) throws IOException {
        this.directory = Files.createTempDirectory("quorate-junit-");
        List<String> command = new ArrayList<>(List.of(
                program,
                "devnet",
                "--demo=none",
                "--free-ports",
                "--base-path=" + basePath(),
                "--write-profiles=" + profiles(),
                // The system closes the pipe to its standard input however this process ends. No shutdown hook runs
                // after a kill.
                "--exit-with-parent"));
        command.addAll(options);
        try {
            this.process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(output().toFile())
                    .start();
        } catch (IOException e) {
            deleteDirectory();
            throw new IOException(
                    "cannot run " + program
                            + ": put Quorate's bin directory on the PATH, or name the program with -Dquorate=FILE",
                    e);
        }
    }

    /** Returns once the validators take writes. The devnet itself gives up if they do not. */
    static RunningDevnet start(String program, List<String> options) throws IOException, InterruptedException {
        RunningDevnet devnet = new RunningDevnet(program, options);
        try {
            while (!Files.isRegularFile(devnet.profiles())) {
                if (devnet.process.waitFor(50, TimeUnit.MILLISECONDS)) {
                    throw new IOException("the devnet did not start:\n" + Files.readString(devnet.output()));
                }
            }
            return devnet;
        } catch (IOException | InterruptedException e) {
            devnet.stop();
            throw e;
        }
    }

    Path profiles() {
        return directory.resolve("client.toml");
    }

    private Path basePath() {
        return directory.resolve("net");
    }

    private Path output() {
        return directory.resolve("devnet.log");
    }

    void kill(String member) {
        long pid;
        try {
            pid = Long.parseLong(
                    Files.readString(basePath().resolve(member + ".pid")).strip());
        } catch (IOException e) {
            throw new IllegalArgumentException("the devnet has no running validator named " + member, e);
        }
        // After an earlier kill, the number may be that of another process.
        process.children().filter(child -> child.pid() == pid).forEach(validator -> {
            validator.destroyForcibly();
            validator.onExit().join();
        });
    }

    /** The devnet stops its validators before it exits, and kills those that take too long. */
    void stop() throws IOException {
        process.destroy();
        process.onExit().join();
        deleteDirectory();
    }

    private void deleteDirectory() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList().reversed()) {
                Files.delete(file);
            }
        }
    }
}
