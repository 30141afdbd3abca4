package io.quorate.apps.decisions.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.rpc.DashboardCrawler;
import io.quorate.node.rpc.RpcHarness;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DecisionsPanelTest {
    @Test
    void everyFileIsServedWithoutAnotherApplication(@TempDir Path directory) {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            assertThat(DashboardCrawler.checkedPaths(rpc))
                    .contains("/dashboard/decisions/main.js", "/dashboard/decisions/style.css");
        }
    }
}
