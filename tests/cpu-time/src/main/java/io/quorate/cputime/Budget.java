package io.quorate.cputime;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Compares a run of the full tier with the table of an earlier one: testing.md, The budget. Machines differ in speed by a
 * factor of two, so it compares only each row's share of its own run.
 */
record Budget(CpuTable table) {
    /** A class that waits for timers needs the same CPU time on a machine that is twice as fast, and so twice its share. */
    private static final double CLASS_FACTOR = 2;

    /** A module has many classes, whose deviations cancel out. */
    private static final double MODULE_FACTOR = 1.5;

    /** Every row gets this share in addition, since any class may be the one that pays for starting and warming up a JVM. */
    private static final double ALLOWANCE = 0.015;

    /** Returns a sentence for each module and class that has taken more than it may. */
    List<String> excesses(CpuTable run) {
        List<String> excesses = new ArrayList<>();
        for (String row : run.seconds().keySet()) {
            double limit = table.share(row) * (CpuTable.isModule(row) ? MODULE_FACTOR : CLASS_FACTOR) + ALLOWANCE;
            if (run.share(row) > limit) {
                String listed = table.seconds().containsKey(row)
                        ? "Its share of the budget is " + percent(table.share(row))
                        : "The budget does not list it";
                excesses.add(row + " took " + percent(run.share(row)) + " of the CPU time. " + listed
                        + ", so it may take " + percent(limit) + ".");
            }
        }
        return excesses;
    }

    private static String percent(double share) {
        return String.format(Locale.ROOT, "%.1f %%", 100 * share);
    }
}
