package io.quorate.system.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.LogCapture;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.Cli;
import io.quorate.system.support.Rpc;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** monitor.md, Health checks: those of load balancers, orchestrators and the container image. */
class HealthTest {
    @Test
    void aNodeWithoutAQuorumIsUnhealthyAndNamesTheMissingValidators(@TempDir Path directory) throws Exception {
        try (LogCapture log = new LogCapture("quorate");
                InProcessCluster cluster = InProcessCluster.in(directory)
                        .shortIntervals()
                        .validators("alice", "bob", "charlie")
                        .absent("charlie")
                        .start()) {
            Rpc alice = new Rpc(cluster.node("alice"));
            String diagnose = "diagnose --rpc " + alice.url();
            alice.awaitStatus("/health", 200);
            alice.awaitStatus("/ready", 200);
            Cli.succeed(diagnose);

            cluster.stop("bob");

            alice.awaitStatus("/health", 503);
            JsonNode report = alice.get("/health").json();
            assertThat(report.path("healthy").asBoolean(true)).isFalse();
            assertThat(report.path("reason").asString())
                    .contains("no block finalized for", "not connected: bob, charlie")
                    .doesNotContain("validator 1", "validators [");
            assertThat(alice.get("/ready").status()).isEqualTo(503);
            assertThat(alice.get("/live").status()).isEqualTo(200);
            assertThat(Cli.run(diagnose).status()).isOne();
            cluster.await(
                    "alice warns",
                    () -> log.lines().stream().anyMatch(line -> line.contains("not connected: bob, charlie")));

            cluster.start("bob", Map.of());
            alice.awaitStatus("/health", 200);
        }
    }
}
