package io.quorate.benchmarks.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.NumberFormat;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Line charts side by side in one SVG file, one for each figure. Their y axes begin at zero. Not thread-safe. */
final class Plot {
    private static final int WIDTH = 340;
    private static final int HEIGHT = 270;
    private static final int LEFT = 55;
    private static final int RIGHT = WIDTH - 25;
    private static final int TOP = 45;
    private static final int BOTTOM = HEIGHT - 50;
    private static final int MAX_STEPS = 5;
    private static final int LABEL_WIDTH = 30;

    /** The scale of the x axis. */
    enum Scale {
        LINEAR,
        LOGARITHMIC
    }

    private final String xLabel;
    private final Scale scale;
    private final Map<String, NavigableMap<Long, Double>> charts = new LinkedHashMap<>();

    Plot(String xLabel, Scale scale) {
        this.xLabel = xLabel;
        this.scale = scale;
    }

    /** Adds a point to the chart of a figure, whose name should end with its unit. {@code x} must be positive. */
    void add(String figure, long x, double y) {
        charts.computeIfAbsent(figure, first -> new TreeMap<>()).put(x, y);
    }

    /** Writes the points so far, if {@code --plot} has named a file. */
    void write(Optional<Path> file) throws IOException {
        if (file.isPresent()) {
            Files.writeString(file.get(), svg());
        }
    }

    String svg() {
        StringBuilder out = new StringBuilder("<svg xmlns='http://www.w3.org/2000/svg' width='" + WIDTH * charts.size()
                + "' height='" + HEIGHT + "' font-family='sans-serif' font-size='12'>\n");
        out.append("<rect width='100%' height='100%' fill='white'/>\n");
        int offset = 0;
        for (Map.Entry<String, NavigableMap<Long, Double>> chart : charts.entrySet()) {
            out.append("<g transform='translate(" + offset + ")'>\n");
            out.append(text((LEFT + RIGHT) / 2, 20, "middle", chart.getKey()));
            out.append(text((LEFT + RIGHT) / 2, HEIGHT - 12, "middle", xLabel));
            draw(chart.getValue(), out);
            out.append("</g>\n");
            offset += WIDTH;
        }
        return out.append("</svg>\n").toString();
    }

    private void draw(NavigableMap<Long, Double> points, StringBuilder out) {
        double highest = Math.max(0.1, Collections.max(points.values()));
        double step = step(highest);
        int steps = (int) Math.ceil(highest / step);
        for (int i = 0; i <= steps; i++) {
            int y = BOTTOM - (BOTTOM - TOP) * i / steps;
            out.append("<path d='M" + LEFT + " " + y + "H" + RIGHT + "' stroke='#ddd'/>\n");
            out.append(text(LEFT - 8, y + 4, "end", compact(i * step)));
        }
        StringJoiner line = new StringJoiner(" ");
        long labelled = 0;
        for (Map.Entry<Long, Double> point : points.entrySet()) {
            long x = LEFT + Math.round((RIGHT - LEFT) * position(point.getKey(), points.firstKey(), points.lastKey()));
            long y = BOTTOM - Math.round((BOTTOM - TOP) * point.getValue() / (steps * step));
            line.add(x + "," + y);
            out.append("<circle cx='" + x + "' cy='" + y + "' r='3' fill='#0969da'/>\n");
            if (x - labelled >= LABEL_WIDTH) {
                out.append(text(x, BOTTOM + 18, "middle", compact(point.getKey().doubleValue())));
                labelled = x;
            }
        }
        out.append("<polyline points='" + line + "' fill='none' stroke='#0969da' stroke-width='2'/>\n");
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
        NumberFormat format = NumberFormat.getCompactNumberInstance(Locale.US, NumberFormat.Style.SHORT);
        format.setMaximumFractionDigits(value < 1 ? 2 : 1);
        return format.format(value);
    }

    private static String text(long x, long y, String anchor, String text) {
        return "<text x='" + x + "' y='" + y + "' text-anchor='" + anchor + "'>"
                + text.replace("&", "&amp;").replace("<", "&lt;") + "</text>\n";
    }
}
