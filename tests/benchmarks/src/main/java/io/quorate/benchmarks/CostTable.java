package io.quorate.benchmarks;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/** Table of benchmark results: for each kind of operation, its cost and the state tree's share of that cost. */
final class CostTable {
    private static final String ROW = "%-24s %12s %12s %8s%n";

    private final Map<String, Cost> costs = new TreeMap<>();

    /**
     * Costs of one kind of operation, in microseconds per operation. Empty if not measured.
     *
     * @param all cost of execution, including the state tree
     * @param tree cost of updating the state tree
     */
    private record Cost(OptionalDouble all, OptionalDouble tree) {
        private static final Cost UNKNOWN = new Cost(OptionalDouble.empty(), OptionalDouble.empty());
    }

    /** Adds the measured cost of execution, in microseconds per operation. */
    CostTable executing(String kind, double micros) {
        Cost known = costs.getOrDefault(kind, Cost.UNKNOWN);
        costs.put(kind, new Cost(OptionalDouble.of(micros), known.tree));
        return this;
    }

    CostTable tree(String kind, double micros) {
        Cost known = costs.getOrDefault(kind, Cost.UNKNOWN);
        costs.put(kind, new Cost(known.all, OptionalDouble.of(micros)));
        return this;
    }

    boolean isEmpty() {
        return costs.isEmpty();
    }

    /** The table as text: the kinds in the given order first, then all others. A dash means not measured. */
    String text(List<String> order) {
        StringBuilder out = new StringBuilder(String.format(Locale.ROOT, ROW, "kind", "us/op", "tree us/op", "share"));
        order.forEach(kind -> append(out, kind));
        costs.keySet().stream().filter(kind -> !order.contains(kind)).forEach(kind -> append(out, kind));
        return out.toString();
    }

    private void append(StringBuilder out, String kind) {
        Cost cost = costs.get(kind);
        if (cost == null) {
            return;
        }
        OptionalDouble share = cost.all.isPresent() && cost.tree.isPresent()
                ? OptionalDouble.of(100 * cost.tree.getAsDouble() / cost.all.getAsDouble())
                : OptionalDouble.empty();
        out.append(String.format(
                Locale.ROOT, ROW, kind, number(cost.all, "%.2f"), number(cost.tree, "%.2f"), number(share, "%.0f %%")));
    }

    private static String number(OptionalDouble value, String format) {
        return value.isPresent() ? String.format(Locale.ROOT, format, value.getAsDouble()) : "-";
    }
}
