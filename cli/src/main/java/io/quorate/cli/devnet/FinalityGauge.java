package io.quorate.cli.devnet;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.stream.Stream;

/** Reads the mean finality latency since the last reading from a node's metrics. */
final class FinalityGauge {
    private static final String METRIC = "finality_latency_seconds";
    private static final int TIMEOUT_MILLIS = 2_000;

    private final URI url;
    private double sum;
    private double count;
    private String shown = "-";

    FinalityGauge(String url) {
        this.url = URI.create(url);
    }

    /** The latency in milliseconds. Repeats the last value if nothing became final since. */
    String read() throws IOException {
        // Java 17 cannot close an HttpClient, and its selector thread would delay the exit of the command.
        URLConnection connection = url.toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        String text;
        try (InputStream body = connection.getInputStream()) {
            text = new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
        double newSum = total(text.lines(), METRIC + "_sum");
        double newCount = total(text.lines(), METRIC + "_count");
        if (newCount > count) {
            shown = String.format(Locale.ROOT, "%.1f ms", 1000 * (newSum - sum) / (newCount - count));
        }
        sum = newSum;
        count = newCount;
        return shown;
    }

    private static double total(Stream<String> lines, String name) {
        return lines.filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
                .mapToDouble(line -> number(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    private static double number(String text) {
        try {
            return Double.parseDouble(text);
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
