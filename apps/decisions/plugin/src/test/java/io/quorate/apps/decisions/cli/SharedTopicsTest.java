package io.quorate.apps.decisions.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.InProcessCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** members.md, Names: topics on a development chain. */
class SharedTopicsTest {
    @TempDir
    private Path directory = Path.of("");

    private static String output(String line) {
        CommandResult result = CommandResult.of(line.split(" "));
        assertThat(result.status()).as("%s: %s", line, result).isZero();
        return result.out();
    }

    private static String output(InProcessCluster cluster, String node, String line) {
        return output(line + " --rpc=" + cluster.node(node).rpcUrl());
    }

    @Test
    void membersShareATopicWithoutASlash() throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).developmentChain("local").start()) {
            assertThat(output(cluster, "alice", "instance register one")).contains("alice/one");
            assertThat(output(cluster, "bob", "instance register one")).contains("bob/one");
            output(cluster, "alice", "vote --instance one --decision failover --value yes");

            assertThat(output(cluster, "bob", "vote --instance one --decision failover --value yes"))
                    .contains("decided: \"yes\"");
            cluster.assertSameChain();
            assertThat(output(cluster, "charlie", "receipt --decision failover"))
                    .contains("failover")
                    .doesNotContain("/failover");
        }
    }
}
