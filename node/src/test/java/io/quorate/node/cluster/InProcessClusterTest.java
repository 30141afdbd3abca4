package io.quorate.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.TransactionBuilder;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.protocol.types.Height;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InProcessClusterTest {
    /** On a slow machine, the block interval may end first. The transaction is then in a later block. */
    @Test
    void anIdleClusterCausesTheBlockThatATestAwaitsByATransaction(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).validators("alice").prepare()) {
            ClusterNode alice = cluster.start("alice");

            cluster.awaitBlocks(2);

            cluster.await("a block has a transaction", () -> hasATransaction(alice));
        }
    }

    private static boolean hasATransaction(ClusterNode node) {
        return LongStream.rangeClosed(1, node.head().height().number())
                .mapToObj(height ->
                        node.node().blocks().header(new Height(height)).orElseThrow())
                .anyMatch(header -> header.transactionCount() > 0);
    }

    @Test
    void nodesRestartAndMembersAreAdmittedAndExpelled(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .shortIntervals()
                .validators("alice", "bob")
                .start()) {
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
