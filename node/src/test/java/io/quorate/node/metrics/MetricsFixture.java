package io.quorate.node.metrics;

import io.quorate.node.health.DiskHealth;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;

/** Creates metrics whose gauges are constant. */
final class MetricsFixture {
    private MetricsFixture() {}

    static NodeMetrics metrics() {
        NodeMetrics metrics = new NodeMetrics(Path.of("."));
        metrics.show(new Levels(
                () -> 7,
                () -> 1,
                () -> 8,
                () -> 1,
                () -> 2,
                () -> 0,
                () -> 3,
                () -> 300,
                () -> 1,
                () -> 2,
                () -> 1_000,
                () -> 0));
        metrics.showDisk(() -> DiskHealth.GOOD);
        return metrics;
    }

    /** The names of all metrics and of their samples, such as {@code ..._count}. */
    static Set<String> names(String scrape) {
        Set<String> names = new TreeSet<>();
        scrape.lines().forEach(line -> {
            String[] words = line.split("[ {]", -1);
            names.add(line.startsWith("#") ? words[2] : words[0]);
        });
        return names;
    }
}
