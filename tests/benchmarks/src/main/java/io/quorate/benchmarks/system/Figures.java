package io.quorate.benchmarks.system;

import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/** The measured values of each figure and build, and their table. */
public final class Figures {
    /** Takes measured values. */
    interface Sink {
        void add(String figure, double value);
    }

    private final List<String> builds;
    private final Map<String, List<List<Double>>> values = new LinkedHashMap<>();

    Figures(List<String> builds) {
        this.builds = List.copyOf(builds);
    }

    synchronized void add(String figure, int build, double value) {
        of(figure).get(build).add(value);
    }

    /** Adds values to a column, and prints each at once. Thread-safe. */
    Sink sink(int build) {
        return (figure, value) -> {
            System.err.println(builds.get(build) + ": " + figure + ": " + number(value));
            add(figure, build, value);
        };
    }

    double medianOf(String figure, int build) {
        return median(of(figure).get(build));
    }

    private List<List<Double>> of(String figure) {
        return values.computeIfAbsent(
                figure,
                none -> builds.stream()
                        .<List<Double>>map(build -> new ArrayList<>())
                        .toList());
    }

    /** The middle value, or the mean of the two in the middle; not a number if there is none. */
    static double median(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        int size = sorted.size();
        return size == 0 ? Double.NaN : (sorted.get((size - 1) / 2) + sorted.get(size / 2)) / 2;
    }

    /**
     * A Markdown table of medians with the lowest and highest value. With two builds, also the first over the second.
     */
    String table() {
        StringBuilder out = new StringBuilder("| figure | " + String.join(" | ", builds));
        out.append(builds.size() == 2 ? " | ratio |\n" : " |\n");
        out.append("|---".repeat(builds.size() == 2 ? 4 : 1 + builds.size())).append("|\n");
        values.forEach((figure, each) -> {
            out.append("| ").append(figure);
            each.forEach(ofBuild -> out.append(" | ").append(cell(ofBuild)));
            if (builds.size() == 2) {
                double ratio = medianRatio(each.get(0), each.get(1));
                out.append(" | ").append(Double.isNaN(ratio) ? "-" : String.format(Locale.ROOT, "%.2f", ratio));
            }
            out.append(" |\n");
        });
        return out.toString();
    }

    /** Values of the same run share the machine's noise, so they are divided first. */
    private static double medianRatio(List<Double> first, List<Double> second) {
        return median(IntStream.range(0, Math.min(first.size(), second.size()))
                .mapToObj(run -> first.get(run) / second.get(run))
                .toList());
    }

    private static String cell(List<Double> values) {
        return values.isEmpty()
                ? "-"
                : number(median(values))
                        + (values.size() == 1
                                ? ""
                                : " (" + number(Collections.min(values)) + ".." + number(Collections.max(values))
                                        + ")");
    }

    static String number(double value) {
        return String.format(Locale.ROOT, Math.abs(value) < 100 ? "%.1f" : "%,.0f", value);
    }

    /** Date and machine of a measurement that begins now, and whether others use the processors. */
    public static String machine() {
        OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
        return String.format(
                Locale.ROOT,
                "%s, %d cores, %s, Java %s; load average before: %.1f",
                LocalDate.now(ZoneOffset.UTC),
                system.getAvailableProcessors(),
                system.getArch(),
                Runtime.version(),
                system.getSystemLoadAverage());
    }
}
