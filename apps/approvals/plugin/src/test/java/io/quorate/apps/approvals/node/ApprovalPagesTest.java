package io.quorate.apps.approvals.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.rpc.DashboardCrawler;
import io.quorate.node.rpc.RpcHarness;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApprovalPagesTest {
    @Test
    void everyFileIsServedWithoutAnotherApplication(@TempDir Path directory) {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            assertThat(DashboardCrawler.checkedPaths(rpc))
                    .contains("/dashboard/approvals/sha256.js", "/dashboard/approvals/style.css");
        }
    }
}
