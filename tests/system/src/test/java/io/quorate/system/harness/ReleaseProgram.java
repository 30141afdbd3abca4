package io.quorate.system.harness;

import static io.quorate.system.harness.TestNetwork.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.support.ChildJava;
import io.quorate.system.support.NodeProcess;
import io.quorate.system.support.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The {@code quorate} command of one release. It always runs as a process.
 *
 * @param directory the working directory of its processes, which also receives their output
 * @param version its version and commit, as in {@code 1.2.3+0123456789}
 * @param isThisBuild whether it is the code that this process runs too
 */
public record ReleaseProgram(Path directory, List<String> command, String version, boolean isThisBuild) {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final int BUILD_MINUTES = 15;

    /**
     * A release as a manifest names it. The first call in a checkout may build it.
     *
     * @param name {@code current}, {@code checkpointing}, {@code previous}, or the directory of a source tree
     * @throws IllegalArgumentException if it is none of these
     */
    static ReleaseProgram named(String name, Path directory) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("env", "--chdir=" + directory));
        String temporary = "-Djava.io.tmpdir=" + directory;
        boolean isThisBuild = name.equals("current") || name.equals("checkpointing");
        if (isThisBuild) {
            command.addAll(List.of(ChildJava.PROGRAM, temporary));
            command.addAll(
                    ChildJava.arguments(name.equals("current") ? ChildJava.MAIN : CheckpointingNode.class.getName()));
        } else {
            boolean isPrevious = name.equals("previous");
            Path launcher = isPrevious
                    ? ROOT.resolve("scripts/previous-release")
                    : ROOT.resolve(name).resolve("scripts/quorate");
            if (!Files.isExecutable(launcher)) {
                throw new IllegalArgumentException("the release \"" + name + "\" has no " + launcher
                        + ": name current, checkpointing, previous, or the directory of a source tree");
            }
            command.add("JAVA_HOME=" + System.getProperty("java.home"));
            command.add("QUORATE_JAVA_OPTS=" + (isPrevious ? "-XX:TieredStopAtLevel=1 " : "") + temporary);
            command.add(launcher.toString());
        }
        Programs.Ran ran = Programs.run(directory, "", with(command, List.of("--version")), BUILD_MINUTES);
        assertThat(ran.status()).as(ran::toString).isZero();
        return new ReleaseProgram(directory, command, ran.out().strip().replace("quorate ", ""), isThisBuild);
    }

    private static List<String> words(String line) {
        return List.of(line.split(" ", -1));
    }

    /** Starts a command through a program that replaces itself by it, such as {@code nsenter}, or through none. */
    public NodeProcess start(List<String> launcher, String name, List<String> arguments) throws IOException {
        return NodeProcess.startCommand(directory, name, with(launcher, with(command, arguments)));
    }

    /** Starts a command whose arguments are separated by spaces. */
    public NodeProcess start(String name, String line) throws IOException {
        return start(List.of(), name, words(line));
    }

    public Programs.Ran run(String line) throws IOException, InterruptedException {
        return run(words(line));
    }

    private Programs.Ran run(List<String> arguments) throws IOException, InterruptedException {
        try (NodeProcess process = start(List.of(), "command-" + UUID.randomUUID(), arguments)) {
            return new Programs.Ran(process.awaitEnd(), process.out(), process.err());
        }
    }

    /** Runs a command that must succeed, and returns its standard output. */
    public String succeed(List<String> arguments) throws IOException, InterruptedException {
        Programs.Ran ran = run(arguments);
        assertThat(ran.status())
                .as("quorate %s: %s: %s", version, arguments, ran)
                .isZero();
        return ran.out();
    }

    public String succeed(String line) throws IOException, InterruptedException {
        return succeed(words(line));
    }

    /** The same for a command that calls a node. It has three attempts, because a busy machine can stall the chain. */
    public String ask(TestNode node, String line) throws IOException, InterruptedException {
        List<String> arguments = with(words(line + " --rpc-timeout 1m"), node.rpcOptions());
        for (int attempt = 1; attempt < 3; attempt++) {
            Programs.Ran ran = run(arguments);
            if (ran.status() == 0) {
                return ran.out();
            }
        }
        return succeed(arguments);
    }
}
