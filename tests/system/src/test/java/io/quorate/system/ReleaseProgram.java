package io.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The {@code quorate} command of one release. It always runs as a process, and its arguments are separated by spaces.
 *
 * @param directory the working directory of its processes, which also receives their output
 * @param version its version and commit, as in {@code 1.2.3+0123456789}
 */
record ReleaseProgram(Path directory, List<String> command, String version) {
    private static final int BUILD_MINUTES = 15;

    /** The previous release. The first call in a checkout builds it. */
    static ReleaseProgram previous(Path directory) throws IOException, InterruptedException {
        return of(
                directory,
                List.of(
                        "JAVA_HOME=" + System.getProperty("java.home"),
                        "QUORATE_JAVA_OPTS=-XX:TieredStopAtLevel=1 -Djava.io.tmpdir=" + directory,
                        Path.of("../../scripts/previous-release").toAbsolutePath().toString()));
    }

    /** The release that this build makes. */
    static ReleaseProgram current(Path directory) throws IOException, InterruptedException {
        List<String> java = new ArrayList<>(List.of(ChildJava.PROGRAM, "-Djava.io.tmpdir=" + directory));
        java.addAll(ChildJava.arguments(ChildJava.MAIN));
        return of(directory, java);
    }

    private static ReleaseProgram of(Path directory, List<String> program) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("env", "--chdir=" + directory));
        command.addAll(program);
        Programs.Ran ran = Programs.run(directory, "", append(command, "--version"), BUILD_MINUTES);
        assertThat(ran.status()).as(ran::toString).isZero();
        return new ReleaseProgram(directory, command, ran.out().strip().replace("quorate ", ""));
    }

    private static List<String> append(List<String> command, String arguments) {
        List<String> all = new ArrayList<>(command);
        all.addAll(List.of(arguments.split(" ", -1)));
        return all;
    }

    NodeProcess start(String name, String arguments) throws IOException {
        return NodeProcess.startCommand(directory, name, append(command, arguments));
    }

    Programs.Ran run(String arguments) throws IOException, InterruptedException {
        try (NodeProcess process = start("command-" + UUID.randomUUID(), arguments)) {
            return new Programs.Ran(process.awaitEnd(), process.out(), process.err());
        }
    }

    /** Runs a command that must succeed, and returns its standard output. */
    String succeed(String arguments) throws IOException, InterruptedException {
        Programs.Ran ran = run(arguments);
        assertThat(ran.status())
                .as("quorate %s: %s: %s", version, arguments, ran)
                .isZero();
        return ran.out();
    }

    /** The same for a command that calls a node. It has three attempts, because a busy machine can stall the chain. */
    String ask(Rpc node, String arguments) throws IOException, InterruptedException {
        String line = arguments + " --rpc-timeout 1m --rpc " + node.url();
        for (int attempt = 1; attempt < 3; attempt++) {
            Programs.Ran ran = run(line);
            if (ran.status() == 0) {
                return ran.out();
            }
        }
        return succeed(line);
    }
}
