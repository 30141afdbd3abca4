package io.quorate.benchmarks.system;

import java.util.stream.DoubleStream;

/** A node's metrics, in the text format of Prometheus. */
public record Metrics(String text) {
    public static final String NULLIFIED_VIEWS = "consensus_nullified_views_total";

    /** The sum of a metric over its labels. */
    public double sum(String name) {
        return values(name, "")
                .reduce(Double::sum)
                .orElseThrow(() -> new IllegalStateException("a node has no metric " + name));
    }

    /** The values of those series of a metric whose labels contain a text. */
    public DoubleStream values(String name, String label) {
        return text.lines()
                .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
                .filter(line -> line.contains(label))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)));
    }
}
