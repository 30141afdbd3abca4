package io.quorate.system.nightly.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.Await;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.MemberProcess;
import io.quorate.system.support.SlowDisk;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** storage.md, A stalled disk. */
@EnabledOnOs(OS.LINUX)
class StalledDiskTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void logHealthAndDiagnoseNameTheDiskDuringAndAfterABlockedSync() throws Exception {
        SlowDisk disk = new SlowDisk(directory, Duration.ofHours(1));

        try (InProcessCluster cluster = InProcessCluster.in(directory)
                        .shortIntervals()
                        .validators("alice", "bob", "charlie")
                        .absent("charlie")
                        .start();
                MemberProcess charlie = new MemberProcess(cluster, "charlie")) {
            charlie.start(disk.environment());
            charlie.client().awaitStatus("/ready", 200);

            disk.begin();
            // Longer than a node waits before it blames its peers.
            Await.until(
                    "a stall of 20 s",
                    charlie::toString,
                    () -> charlie.client()
                            .result("consensus.health", Map.of())
                            .path("reason")
                            .asString()
                            .matches("the disk is stalled.* [2-9][0-9] s"));
            assertThat(charlie.client().get("/health").status()).isEqualTo(503);
            CommandResult during = diagnose(charlie);
            assertThat(during.status()).isOne();
            assertThat(during.out()).contains("the disk is stalled", "check the disk");

            disk.end();
            charlie.client().awaitHeight(cluster.node("alice").head().height().number());
            charlie.client().awaitStatus("/health", 200);
            CommandResult after = diagnose(charlie);
            assertThat(after.out()).contains("the disk was stalled", "check the disk");
            String log = charlie.process().out();
            assertThat(log).contains("the disk is stalled", "the disk responds again");
            assertThat(log + during.out() + after.out()).doesNotContain("pruned", "left behind", "--sync snapshot");
        }
    }

    private static CommandResult diagnose(MemberProcess member) {
        return CommandResult.of("diagnose", "--rpc", member.client().url().toString());
    }
}
