package io.quorate.benchmarks.system;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.stream.DoubleStream;

/** A node's metrics, in the text format of Prometheus. */
record Metrics(String text) {
    static final String NULLIFIED_VIEWS = "consensus_nullified_views_total";

    private static final int TIMEOUT_MILLIS = 10_000;

    /** Reads them from a validator's port. */
    static Metrics of(ValidatorHome home) throws IOException {
        URI url = URI.create("http://127.0.0.1:" + home.metricsPort() + "/metrics");
        URLConnection connection = url.toURL().openConnection();
        connection.setReadTimeout(TIMEOUT_MILLIS);
        try (InputStream answer = connection.getInputStream()) {
            return new Metrics(new String(answer.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    /** The sum of a metric over its labels. */
    double sum(String name) {
        return values(name, "")
                .reduce(Double::sum)
                .orElseThrow(() -> new IllegalStateException("a node has no metric " + name));
    }

    /** The values of those series of a metric whose labels contain a text. */
    DoubleStream values(String name, String label) {
        return text.lines()
                .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
                .filter(line -> line.contains(label))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)));
    }
}
