package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.TransactionBuilder;
import io.quorate.modules.values.KvCalls;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * consensus.md, Admission: what a transaction that writes one key costs the database, on its own node and on a peer.
 */
class AdmissionCostTest {
    private static final int TRANSACTIONS = 900;

    @TempDir
    Path directory;

    @Test
    void transactionsShareSnapshotsAndEachReadsOnlyItsKey() throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).validators("alice", "bob").start()) {
            Node alice = cluster.node("alice").node();
            BlockTime expiry = new BlockTime(System.currentTimeMillis()).plus(Duration.ofMinutes(10));
            List<Transaction> writes = IntStream.range(0, TRANSACTIONS)
                    .mapToObj(number -> new TransactionBuilder(alice.genesis().chain(), expiry)
                            .add(KvCalls.put("alice/" + number, Bytes.ofText("value")))
                            .sign(alice.keys().operator().signer()))
                    .toList();
            List<CompletableFuture<FinalTransaction>> finals = cluster.nodes().stream()
                    .flatMap(each -> writes.stream().map(each.node()::whenFinal))
                    .toList();

            alice.submit(writes);
            for (CompletableFuture<FinalTransaction> each : finals) {
                cluster.succeed(each);
            }

            for (ClusterNode each : cluster.nodes()) {
                assertThat(each.metric("storage_views_total").orElseThrow()).isBetween(1.0, 0.1 * TRANSACTIONS);
                assertThat(each.metric("storage_reads_total").orElseThrow())
                        .isBetween(1.0 * TRANSACTIONS, 2.0 * TRANSACTIONS);
            }
        }
    }
}
