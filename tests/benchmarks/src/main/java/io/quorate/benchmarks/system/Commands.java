package io.quorate.benchmarks.system;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine;

/** What the benchmarks' commands have in common. */
final class Commands {
    private Commands() {}

    /** Runs a picocli command, and exits with its status. */
    static void run(Object command, String[] arguments) {
        System.exit(new CommandLine(command)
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
