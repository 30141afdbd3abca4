package io.quorate.apps.log.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.metrics.NodeMetrics;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class LogMetricsTest {
    @Test
    void aLogIsShownAgainAfterARestartFromASnapshot() {
        LogMetrics logs = new LogMetrics();
        for (int start = 1; start <= 2; start++) {
            try (NodeMetrics node = new NodeMetrics(Path.of("."))) {
                logs.showIn(node);
                logs.showNewest(node, "@shared", start);

                assertThat(node.scrape()).contains("log_newest_index{log=\"@shared\"} " + start);
            }
        }
    }
}
