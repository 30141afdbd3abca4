package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node makes of its base path and of its genesis when it starts. */
@Tag("full")
class NodeStartTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void aDiskThatIsNotMountedIsNotTakenForAnEmptyOne() throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).validators("a").start()) {
            cluster.stop("a");
            Path database = cluster.basePath("a").resolve("db");
            Files.move(database, directory.resolve("disk"));

            Files.createSymbolicLink(database, directory.resolve("mount/db"));
            assertThatThrownBy(() -> cluster.start("a")).hasMessageContaining("is a link to", "mount its disk");

            Files.createDirectories(directory.resolve("mount/db"));
            assertThatThrownBy(() -> cluster.start("a"))
                    .hasMessageContaining("has no database", "mount its disk", "db.id");
            assertThat(database).isEmptyDirectory();

            Files.delete(cluster.basePath("a").resolve("db.id"));
            cluster.start("a");
        }
    }

    @Test
    void theMetricsStayOnThePortOfTheFirstStart() throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).validators("a", "b").prepare()) {
            NodeConfig second = withDefaultMetrics(cluster, "b");
            int port;
            try (ClusterNode first = new ClusterNode(withDefaultMetrics(cluster, "a"));
                    ClusterNode node = new ClusterNode(second)) {
                port = node.metricsPort();
                assertThat(port).isNotEqualTo(first.metricsPort());
            }

            try (ClusterNode node = new ClusterNode(second)) {
                assertThat(node.metricsPort()).isEqualTo(port);
            }
        }
    }

    private static NodeConfig withDefaultMetrics(InProcessCluster cluster, String member) {
        Map<String, String> settings = new TreeMap<>(cluster.settings(member));
        settings.remove("prometheus-port");
        return NodeConfig.of(Settings.of(Optional.empty(), Map.of(), settings), Map.of());
    }

    private InProcessCluster beginningAt(Instant time) throws IOException {
        return InProcessCluster.in(directory)
                .validators("a", "b")
                .genesis(json -> json.put("time", time.toString()))
                .prepare();
    }

    @Test
    void beforeItsGenesisTimeAChainHasNoBlocksAndItsNodesSayWhenItBegins() throws Exception {
        try (InProcessCluster cluster = beginningAt(Instant.parse("2100-01-01T00:00:00Z"))) {
            String rpc = " --rpc " + cluster.start("a").rpcUrl();
            cluster.start("b");
            cluster.awaitConnected();

            assertThat(CommandResult.of(("status" + rpc).split(" ")).out())
                    .contains(
                            "the chain begins at 2100-01-01T00:00:00Z",
                            "waits for the time at which the chain begins",
                            "0 final");
            assertThat(CommandResult.of(("kv put key value" + rpc).split(" ")).err())
                    .contains("begins at 2100-01-01T00:00:00Z");
            assertThat(CommandResult.of(("member list" + rpc).split(" ")).status())
                    .isZero();
            assertThat(cluster.node("a").node().health().unhealthy()).isEmpty();
        }
    }

    @Test
    void aChainBeginsByItselfAtItsGenesisTime() throws Exception {
        Instant time = Instant.ofEpochSecond(Instant.now().getEpochSecond() + 3);
        try (InProcessCluster cluster = beginningAt(time)) {
            cluster.start("a");
            cluster.start("b");

            cluster.awaitBlocks(1);

            assertThat(Instant.now()).isAfterOrEqualTo(time);
        }
    }
}
