package io.quorate.cputime;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * {@code BudgetCommand ROOT SECONDS [BUDGET]} prints the CPU seconds of the last build in the source tree {@code ROOT},
 * which took {@code SECONDS} in all. With the file of a budget, it also checks them. The exit status is 1 if they exceed
 * it, and 2 for wrong arguments.
 */
public final class BudgetCommand {
    private BudgetCommand() {}

    public static void main(String[] arguments) throws IOException {
        System.exit(run(System.out, List.of(arguments)));
    }

    static int run(PrintStream out, List<String> arguments) throws IOException {
        if (arguments.size() < 2 || arguments.size() > 3 || !arguments.get(1).matches("\\d+")) {
            out.println("Usage: BudgetCommand ROOT SECONDS [BUDGET]");
            return 2;
        }
        CpuTable run = CpuTable.measured(Path.of(arguments.get(0)), Double.parseDouble(arguments.get(1)));
        out.print(run.text());
        return arguments.size() == 2 ? 0 : check(out, run, Path.of(arguments.get(2)));
    }

    private static int check(PrintStream out, CpuTable run, Path file) throws IOException {
        CpuTable listed;
        try {
            listed = CpuTable.parse(Files.readString(file));
        } catch (IllegalArgumentException e) {
            out.println("\nCorrect " + file + ": " + e.getMessage());
            return 2;
        }
        List<String> excesses = new Budget(listed).excesses(run);
        if (excesses.isEmpty()) {
            out.println("\nThe run is within the budget of " + file + ".");
            return 0;
        }
        out.println("\nThe run exceeds the budget of " + file + ":");
        excesses.forEach(excess -> out.println("  " + excess));
        out.println("Make these tests cheaper, or move them to the nightly tier. If they must stay, take their seconds"
                + " from other tests, and replace the table in that file by the following one.\n");
        out.print(run.atSpeedOf(listed).text());
        return 1;
    }
}
