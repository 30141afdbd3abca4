package io.quorate.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.TransactionBuilder;
import io.quorate.node.runtime.clients.FinalTransaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InProcessClusterTest {
    @Test
    void nodesRestartAndMembersAreAdmittedAndExpelled(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).validators("alice", "bob").start()) {
            FinalTransaction before = cluster.succeed(cluster.node("bob").write("key", "before"));
            ClusterNode bob = cluster.restart("bob");
            assertThat(bob.node().blocks().header(before.height()))
                    .contains(before.block().header());

            cluster.admit(TestMember.of("carol"), 0);
            ClusterNode carol = cluster.start("carol", Map.of("validator", "false"));
            cluster.awaitNextEpoch();
            cluster.succeed(carol.write("key", "value"));
            cluster.assertSameChain();

            cluster.stop("carol");
            cluster.expel("carol");
            var late = new TransactionBuilder(
                            cluster.genesis().chain(), bob.head().time().plus(Duration.ofMinutes(10)))
                    .sign(cluster.keys("carol").operator().signer());
            assertThatThrownBy(() -> cluster.succeed(bob.submit(late))).hasMessageContaining("was expelled");
        }
    }
}
