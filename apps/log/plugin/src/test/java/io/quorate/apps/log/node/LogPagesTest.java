package io.quorate.apps.log.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.rpc.DashboardCrawler;
import io.quorate.node.rpc.RpcHarness;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class LogPagesTest {
    @Test
    void everyFileIsServedWithoutAnotherApplication(@TempDir Path directory) {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            assertThat(DashboardCrawler.checkedPaths(rpc))
                    .contains("/dashboard/log/main.js", "/dashboard/log/style.css");
        }
    }
}
