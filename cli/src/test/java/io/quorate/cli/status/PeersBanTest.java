package io.quorate.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.InProcessCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeersBanTest {
    @Test
    void theOperatorIsWarnedIfTheRemainingValidatorsAreNoQuorum(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("alice", "bob", "carol", "dave")
                .absent("dave")
                .start()) {
            cluster.awaitConnected();
            assertThat(peers(cluster, "ban dave")).isEqualTo("banned member dave for 1h");
            assertThat(peers(cluster, "ban alice"))
                    .as("a node keeps its own votes")
                    .doesNotContain("warning");
            assertThat(peers(cluster, "ban bob --force"))
                    .contains("warning: the validators that are not banned", "quorate peers unban bob");

            assertThat(peers(cluster, "unban dave")).isEqualTo("lifted the ban of dave");
            assertThat(peers(cluster, "bans")).contains("member bob").doesNotContain("dave");
            assertThat(peers(cluster, "ban bob --force"))
                    .contains("warning: the validators that are connected and not banned");
        }
    }

    private static String peers(InProcessCluster cluster, String command) {
        CommandResult result = CommandResult.of(
                ("peers " + command + " --rpc " + cluster.node("alice").rpcUrl()).split(" "));
        assertThat(result.status()).as(result.toString()).isZero();
        return result.out().strip();
    }
}
