package io.quorate.system.nightly.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.Await;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.health.NodeSigning;
import io.quorate.system.support.AlertingPrometheus;
import io.quorate.system.support.Rpc;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs dave behind a sentry, as sentries.md describes it, and watches all nodes with a real Prometheus. */
class HiddenValidatorTest {
    private static final String ALERT = "ALERTS{alertname='ValidatorMissing'}";

    @TempDir
    Path directory;

    @Test
    void aValidatorBehindASentryIsMissingOnlyWhenItIsDown() throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("dave", "alice", "bob", "charlie")
                .fullNodes("sentry")
                .absent("dave")
                .genesis(json -> json.put("blockInterval", "100ms").put("epochDuration", "5s"))
                .start()) {
            ClusterNode alice = cluster.node("alice");
            String sentry = cluster.start("sentry").address().toString();
            cluster.awaitConnected();
            ClusterNode dave =
                    cluster.start("dave", Map.of("reserved-nodes", sentry, "reserved-only", "true", "bootnodes", ""));
            cluster.await("dave signs", () -> dave.node().health().signing() == NodeSigning.SIGNING);
            cluster.awaitBlocks(20);

            try (AlertingPrometheus prometheus = new AlertingPrometheus(
                    directory, cluster.nodes(), alerts -> alerts.replace("for: 30s", "for: 5s"))) {
                Await.until(
                        "all nodes to be scraped",
                        prometheus::log,
                        () -> prometheus.query("up == 1").size() == 5);
                cluster.awaitBlocks(60);

                assertThat(dave.node().peers()).hasSize(1);
                assertThat(prometheus.query("last_over_time(" + ALERT + "[1h])"))
                        .as("pending and firing alerts")
                        .isEmpty();
                for (ClusterNode node : List.of(alice, dave)) {
                    assertThat(health(node).get("notConnected")).isEmpty();
                    assertThat(health(node).get("quorumConnected").asBoolean()).isTrue();
                    assertThat(diagnose(node)).doesNotContain("missing", "restart");
                }

                cluster.stop("dave");

                String firing = ALERT + " and ALERTS{alertstate='firing'}";
                Await.until(
                        "the alert",
                        prometheus::log,
                        () -> !prometheus.query(firing).isEmpty());
                assertThat(prometheus.query(firing).findValuesAsString("validator"))
                        .containsExactly("dave");
                Await.until(
                        "alice to miss dave",
                        cluster::toString,
                        () -> !health(alice).get("notConnected").isEmpty());
                assertThat(diagnose(alice)).contains("dave");
            }
        }
    }

    private static JsonNode health(ClusterNode node) throws InterruptedException {
        return new Rpc(node.rpcPort()).result("consensus.health", Map.of());
    }

    private static String diagnose(ClusterNode node) {
        return CommandResult.of("diagnose", "--rpc", node.rpcUrl()).out();
    }
}
