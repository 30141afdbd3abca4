package io.quorate.benchmarks.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.NumberFormat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;

/** Line charts side by side in one SVG file, one for each figure. Their y axes begin at zero. Not thread-safe. */
public final class Plot {
    private static final int WIDTH = 340;
    private static final int HEIGHT = 270;
    private static final int LEFT = 55;
    private static final int RIGHT = WIDTH - 25;
    private static final int TOP = 45;
    private static final int BOTTOM = HEIGHT - 50;
    private static final int MAX_STEPS = 5;
    private static final int LABEL_WIDTH = 30;
    private static final int COLUMNS = 3;
    private static final int LEGEND_WIDTH = 110;
    private static final int LEGEND_HEIGHT = 30;
    private static final List<String> COLOURS = List.of("#0969da", "#d55e00", "#009e73", "#cc79a7", "#777");

    /** The scale of the x axis. */
    public enum Scale {
        LINEAR,
        LOGARITHMIC
    }

    private final String xLabel;
    private final Scale scale;
    private final Map<String, Map<String, NavigableMap<Long, Double>>> charts = new LinkedHashMap<>();
    private final List<String> series = new ArrayList<>();

    public Plot(String xLabel, Scale scale) {
        this.xLabel = xLabel;
        this.scale = scale;
    }

    /** Adds a point to the chart of a figure, whose name should end with its unit. {@code x} must be positive. */
    void add(String figure, long x, double y) {
        add(figure, "", x, y);
    }

    /** Adds a point to one of several lines of a chart. A line has the same colour in all charts. */
    public void add(String figure, String line, long x, double y) {
        if (!series.contains(line)) {
            series.add(line);
        }
        charts.computeIfAbsent(figure, first -> new LinkedHashMap<>())
                .computeIfAbsent(line, first -> new TreeMap<>())
                .put(x, y);
    }

    /** Writes the points so far, if {@code --plot} has named a file. */
    void write(Optional<Path> file) throws IOException {
        if (file.isPresent()) {
            Files.writeString(file.get(), svg());
        }
    }

    /** The whole file. */
    public String svg() {
        int height = HEIGHT * ((charts.size() + COLUMNS - 1) / COLUMNS) + (series.size() > 1 ? LEGEND_HEIGHT : 0);
        StringBuilder out = new StringBuilder(
                "<svg xmlns='http://www.w3.org/2000/svg' width='" + WIDTH * Math.min(COLUMNS, charts.size())
                        + "' height='" + height + "' font-family='sans-serif' font-size='12'>\n");
        out.append("<rect width='100%' height='100%' fill='white'/>\n");
        int index = 0;
        for (var chart : charts.entrySet()) {
            out.append("<g transform='translate(" + WIDTH * (index % COLUMNS) + " " + HEIGHT * (index / COLUMNS)
                    + ")'>\n");
            out.append(text((LEFT + RIGHT) / 2, 20, "middle", chart.getKey()));
            out.append(text((LEFT + RIGHT) / 2, HEIGHT - 12, "middle", xLabel));
            draw(chart.getValue(), out);
            out.append("</g>\n");
            index++;
        }
        if (series.size() > 1) {
            int x = LEFT;
            for (String name : series) {
                out.append("<g fill='" + colour(name) + "' font-weight='bold'>" + text(x, height - 12, "start", name)
                        + "</g>\n");
                x += LEGEND_WIDTH;
            }
        }
        return out.append("</svg>\n").toString();
    }

    private void draw(Map<String, NavigableMap<Long, Double>> lines, StringBuilder out) {
        NavigableMap<Long, Double> maxima = new TreeMap<>();
        lines.values().forEach(points -> points.forEach((x, y) -> maxima.merge(x, y, Math::max)));
        double highest = Math.max(0.1, Collections.max(maxima.values()));
        double step = step(highest);
        int steps = (int) Math.ceil(highest / step);
        for (int i = 0; i <= steps; i++) {
            int y = BOTTOM - (BOTTOM - TOP) * i / steps;
            out.append("<path d='M" + LEFT + " " + y + "H" + RIGHT + "' stroke='#ddd'/>\n");
            out.append(text(LEFT - 8, y + 4, "end", compact(i * step)));
        }
        LongUnaryOperator toPixels =
                x -> LEFT + Math.round((RIGHT - LEFT) * position(x, maxima.firstKey(), maxima.lastKey()));
        long labelled = 0;
        for (Long value : maxima.keySet()) {
            long x = toPixels.applyAsLong(value);
            if (x - labelled >= LABEL_WIDTH) {
                out.append(text(x, BOTTOM + 18, "middle", compact(value.doubleValue())));
                labelled = x;
            }
        }
        lines.forEach((name, points) -> {
            StringJoiner line = new StringJoiner(" ");
            for (Map.Entry<Long, Double> point : points.entrySet()) {
                long x = toPixels.applyAsLong(point.getKey());
                long y = BOTTOM - Math.round((BOTTOM - TOP) * point.getValue() / (steps * step));
                line.add(x + "," + y);
                if (lines.size() == 1) {
                    out.append("<circle cx='" + x + "' cy='" + y + "' r='3' fill='" + colour(name) + "'/>\n");
                }
            }
            out.append("<polyline points='" + line + "' fill='none' stroke='" + colour(name) + "' stroke-width='"
                    + (series.indexOf(name) == 0 ? 2 : 1) + "'/>\n");
        });
    }

    private String colour(String name) {
        return COLOURS.get(series.indexOf(name) % COLOURS.size());
    }

    /**
     * From 0 at the left to 1 at the right. A linear axis begins at zero, so that proportional growth is easy to see.
     */
    private double position(long x, long first, long last) {
        return scale == Scale.LINEAR || first == last
                ? (double) x / last
                : Math.log((double) x / first) / Math.log((double) last / first);
    }

    /** The distance of grid lines: 1, 2 or 5 times a power of ten. */
    private static double step(double highest) {
        double power = Math.pow(10, Math.floor(Math.log10(highest / MAX_STEPS)));
        return power
                * IntStream.of(1, 2, 5)
                        .filter(factor -> factor * power * MAX_STEPS >= highest)
                        .findFirst()
                        .orElse(10);
    }

    private static String compact(double value) {
        // The compact format rounds numbers below a thousand to integers.
        NumberFormat format = value < 1_000
                ? NumberFormat.getInstance(Locale.US)
                : NumberFormat.getCompactNumberInstance(Locale.US, NumberFormat.Style.SHORT);
        format.setMaximumFractionDigits(value < 1 ? 2 : 1);
        return format.format(value);
    }

    private static String text(long x, long y, String anchor, String text) {
        return "<text x='" + x + "' y='" + y + "' text-anchor='" + anchor + "'>"
                + text.replace("&", "&amp;").replace("<", "&lt;") + "</text>\n";
    }
}
