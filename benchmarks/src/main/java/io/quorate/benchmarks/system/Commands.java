package io.quorate.benchmarks.system;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import picocli.CommandLine;

/** What the benchmarks' commands have in common. */
final class Commands {
    private Commands() {}

    /** Runs a picocli command, and exits with its status. A duration is a number of seconds. */
    static void run(Object command, String[] arguments) {
        System.exit(new CommandLine(command)
                .registerConverter(Duration.class, text -> Duration.ofSeconds(Integer.parseUnsignedInt(text)))
                .setExecutionExceptionHandler((exception, line, result) -> {
                    System.err.println("scripts/benchmark: " + exception);
                    return 1;
                })
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    /** Prints a result to standard output. Progress goes to standard error. */
    static void print(String result) {
        new PrintStream(System.out, true, StandardCharsets.UTF_8).println(result);
    }
}
