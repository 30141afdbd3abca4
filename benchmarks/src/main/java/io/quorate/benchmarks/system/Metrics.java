package io.quorate.benchmarks.system;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** A node's metrics, in the text format of Prometheus. */
record Metrics(String text) {
    static final String NULLIFIED_VIEWS = "consensus_nullified_views_total";

    /** Reads them from a validator's port. */
    static Metrics of(ValidatorHome home) throws IOException {
        URI url = URI.create("http://127.0.0.1:" + home.metricsPort() + "/metrics");
        try (InputStream answer = url.toURL().openStream()) {
            return new Metrics(new String(answer.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    /** The sum of a metric over its labels. */
    double sum(String name) {
        return text.lines()
                .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .reduce(Double::sum)
                .orElseThrow(() -> new IllegalStateException("a node has no metric " + name));
    }
}
