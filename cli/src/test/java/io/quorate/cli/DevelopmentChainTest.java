package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.InProcessCluster;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** start.md: the commands on the built-in chains, whose members have the public development keys. */
class DevelopmentChainTest {
    @TempDir
    private Path directory = Path.of("");

    private static String output(InProcessCluster cluster, String node, String line) {
        CommandResult result = CommandResult.of(Stream.concat(
                        Stream.of(line.split(" ")),
                        Stream.of("--rpc=" + cluster.node(node).rpcUrl()))
                .toArray(String[]::new));
        assertThat(result.status()).as("%s: %s", line, result).isZero();
        return result.out();
    }

    @Test
    void membersShareATopicWithoutASlashAndCompleteAllOtherNames() throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).developmentChain("local").start()) {
            assertThat(output(cluster, "alice", "instance register one")).contains("alice/one");
            assertThat(output(cluster, "bob", "instance register one")).contains("bob/one");
            output(cluster, "alice", "vote --instance one --decision failover --value yes");

            assertThat(output(cluster, "bob", "vote --instance one --decision failover --value yes"))
                    .contains("decided: \"yes\"");
            cluster.assertSameChain();
            assertThat(output(cluster, "charlie", "receipt --decision failover"))
                    .contains("\"failover\"");
            assertThat(output(cluster, "charlie", "kv put colour blue")).contains("\"charlie/colour\"");
        }
    }

    @Test
    @Tag("full")
    void benchFindsTheOperatorKeysInTheSchemeOfTheChain() throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).developmentChain("local4-pq").start()) {
            assertThat(output(cluster, "alice", "bench --duration 500ms --warmup 0s --clients 4 --json"))
                    .containsPattern("\"errors\" *: *[\\[{] *[]}]");
        }
    }
}
