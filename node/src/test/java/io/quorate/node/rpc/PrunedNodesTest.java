package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Consistency;
import io.quorate.client.QuorateClient;
import io.quorate.client.Submission;
import io.quorate.client.TransactionBuilder;
import io.quorate.modules.values.KvCalls;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** consistency.md, Transactions: the Java client at real nodes that lack a transaction's block. */
@Tag("full")
@Timeout(300)
class PrunedNodesTest {
    @TempDir
    Path directory;

    @Test
    void aRestoredAndAPrunedNodeKnowWhatWasExecuted() throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("alice")
                .fullNodes("dave")
                .setting("snapshot-interval", "5")
                .start()) {
            ClusterNode alice = cluster.node("alice");
            List<Transaction> executed = IntStream.range(0, 12)
                    .mapToObj(i -> value(alice, Duration.ofMinutes(30)))
                    .toList();
            for (Transaction transaction : executed) {
                cluster.succeed(alice.submit(transaction));
            }
            check(cluster.start("dave", Map.of("sync", "snapshot")), executed.get(3));
            cluster.stop("dave");
            alice.node().removeOld(3).get();
            check(alice, executed.get(3));
        }
    }

    private static Transaction value(ClusterNode node, Duration lifetime) {
        return new TransactionBuilder(
                        node.node().genesis().chain(), new BlockTime(System.currentTimeMillis() + lifetime.toMillis()))
                .add(KvCalls.put("alice/k", Bytes.ofText("v")))
                .sign(node.node().keys().operator().signer());
    }

    private static void check(ClusterNode node, Transaction old) throws Exception {
        QuorateClient client = QuorateClient.at(node.rpcUrl());
        Duration minute = Duration.ofMinutes(1);
        assertThat(client.submit(value(node, Duration.ofMinutes(30)), minute)).isInstanceOf(Submission.Final.class);
        Transaction unsent = value(node, Duration.ofMinutes(30));

        assertThat(client.await(old.id(), Optional.empty(), minute)).isInstanceOf(Submission.Pruned.class);
        assertThat(client.submit(old, minute)).isInstanceOf(Submission.Pruned.class);
        assertThat(client.await(unsent, Duration.ZERO)).isInstanceOf(Submission.Pending.class);
        assertThat(client.await(unsent.id(), Optional.empty(), Duration.ZERO)).isInstanceOf(Submission.Unknown.class);
        assertThat(client.submit(value(node, Duration.ofMinutes(-5)), minute)).isInstanceOf(Submission.Expired.class);
        assertThat(client.with(Consistency.LINEARIZABLE).get("alice/k").value()).contains(Bytes.ofText("v"));
    }
}
