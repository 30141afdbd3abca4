package io.quorate.cputime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The CPU seconds of one build, in the form of {@code tests/budget.txt}.
 *
 * @param seconds by row. A row is named by the directory of a module, which a space and the name of a test class may
 *     follow. The row of a module includes all its classes.
 */
record CpuTable(NavigableMap<String, Double> seconds) {
    /** The row for all that is not a test. It counts as a module. */
    static final String BUILD = "(build)";

    /** A class with a smaller share is left out of the text. */
    private static final double LISTED_SHARE = 0.003;

    private static final Pattern LINE = Pattern.compile(" *(\\d+) +(\\S+(?: \\S+)?) *");
    private static final Pattern REPORT = Pattern.compile("(.+)/target/surefire-reports/(?:.*\\.)?(\\w+)\\.cpu");

    /** The reports of a module such as {@code apps/log/core} lie deepest. */
    private static final int REPORT_DEPTH = 6;

    /**
     * Reads what {@link CpuTimeListener} has written in all modules of a source tree.
     *
     * @param allSeconds of the whole build, including the tests
     */
    static CpuTable measured(Path root, double allSeconds) throws IOException {
        NavigableMap<String, Double> seconds = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root, REPORT_DEPTH)) {
            for (Path file : files.toList()) {
                Matcher report = REPORT.matcher(root.relativize(file).toString());
                if (report.matches()) {
                    double ofClass = Double.parseDouble(Files.readString(file).strip());
                    seconds.merge(report.group(1), ofClass, Double::sum);
                    seconds.merge(report.group(1) + " " + report.group(2), ofClass, Double::sum);
                }
            }
        }
        // The total lacks the processes of a build that was stopped.
        seconds.put(BUILD, Math.max(0, allSeconds - new CpuTable(seconds).total()));
        return new CpuTable(seconds);
    }

    /**
     * Reads the form that {@link #text} writes. Empty lines and lines that begin with {@code #} are ignored.
     *
     * @throws IllegalArgumentException if a line has another form, or repeats a row
     */
    static CpuTable parse(String text) {
        NavigableMap<String, Double> seconds = new TreeMap<>();
        for (String line : text.lines().toList()) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            Matcher row = LINE.matcher(line);
            if (!row.matches()) {
                throw new IllegalArgumentException("this line is not of the form SECONDS MODULE [CLASS]: " + line);
            }
            if (seconds.put(row.group(2), Double.valueOf(row.group(1))) != null) {
                throw new IllegalArgumentException("there are two lines for " + row.group(2));
            }
        }
        return new CpuTable(seconds);
    }

    static boolean isModule(String row) {
        return !row.contains(" ");
    }

    double total() {
        return seconds.keySet().stream()
                .filter(CpuTable::isModule)
                .mapToDouble(seconds::get)
                .sum();
    }

    /** A row's part of the total, from 0 to 1. It is 0 if the table lacks the row. */
    double share(String row) {
        double ofRow = seconds.getOrDefault(row, 0.0);
        return ofRow == 0 ? 0 : ofRow / total();
    }

    /**
     * Converts this table to the speed of the machine on which another was measured. The factor is the median over the
     * rows that both have, so that a row that has grown does not shrink the others.
     */
    CpuTable atSpeedOf(CpuTable other) {
        List<Double> factors = seconds.entrySet().stream()
                .filter(row -> row.getValue() >= 1 && other.seconds.containsKey(row.getKey()))
                .map(row -> other.seconds.getOrDefault(row.getKey(), 0.0) / row.getValue())
                .sorted()
                .toList();
        double factor = factors.isEmpty() ? 1 : factors.get(factors.size() / 2);
        NavigableMap<String, Double> converted = new TreeMap<>(seconds);
        converted.replaceAll((row, ofRow) -> ofRow * factor);
        return new CpuTable(converted);
    }

    /** The modules, and then the costly classes, each with the costliest first. */
    String text() {
        return String.format(Locale.ROOT, "# Modules, with %.0f CPU seconds in all.\n", total())
                + lines(seconds.entrySet().stream().filter(row -> isModule(row.getKey())))
                + "\n# Costly classes.\n"
                + lines(seconds.entrySet().stream()
                        .filter(row -> !isModule(row.getKey()) && share(row.getKey()) >= LISTED_SHARE));
    }

    private static String lines(Stream<Map.Entry<String, Double>> rows) {
        return rows.sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(row -> String.format(Locale.ROOT, "%5.0f  %s\n", row.getValue(), row.getKey()))
                .collect(Collectors.joining());
    }
}
