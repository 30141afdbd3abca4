package io.quorate.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs {@code quorate} command lines in this process. Spaces separate the words of a line. */
public final class Cli {
    private Cli() {}

    /** The words of a line, with the directory in place of {@code DIR}. */
    public static List<String> words(Path directory, String line) {
        return Stream.of(line.split(" "))
                .map(word -> word.replace("DIR", directory.toString()))
                .toList();
    }

    public static CommandResult run(String line) {
        return CommandResult.of(line.split(" "));
    }

    /** Runs a line with the directory in place of {@code DIR}. */
    public static CommandResult run(Path directory, String line) {
        return CommandResult.of(words(directory, line).toArray(String[]::new));
    }

    /** Runs a line that must succeed, and returns its output. */
    public static String succeed(String line) {
        return output(line, run(line));
    }

    /** Runs a line that must succeed with the directory in place of {@code DIR}, and returns its output. */
    public static String succeed(Path directory, String line) {
        return output(line, run(directory, line));
    }

    /** The output of a line that must have succeeded. */
    public static String output(String line, CommandResult result) {
        assertThat(result.status()).as("%s: %s", line, result).isZero();
        return result.out();
    }
}
