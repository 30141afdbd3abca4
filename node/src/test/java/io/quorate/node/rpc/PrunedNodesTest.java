package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Consistency;
import io.quorate.client.QuorateClient;
import io.quorate.client.Submission;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.modules.values.KvOperation;
import io.quorate.network.transport.Clocks;
import io.quorate.node.rpc.builtin.InstanceKeys;
import io.quorate.node.rpc.server.RpcServer;
import io.quorate.node.runtime.LocalNodes;
import io.quorate.node.runtime.Node;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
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
        LocalNodes nodes = new LocalNodes(directory);
        try (Node alice = LocalNodes.start(
                nodes.config(DevelopmentKeys.ALICE, Map.of("chain", "dev", "snapshot-interval", "5")))) {
            List<Transaction> executed = IntStream.range(0, 12)
                    .mapToObj(i -> value(alice, Duration.ofMinutes(30)))
                    .toList();
            for (Transaction transaction : executed) {
                assertThat(alice.submit(transaction).get()).isEmpty();
                alice.whenFinal(transaction.id()).get();
            }
            Map<String, String> settings = new HashMap<>(LocalNodes.bootnodes(alice));
            settings.putAll(Map.of("chain", "dev", "validator", "false", "sync", "snapshot"));
            try (Node restored = LocalNodes.start(nodes.config(DevelopmentKeys.DAVE, settings))) {
                check(restored, executed.get(3));
            }
            alice.removeOld(3).get();
            check(alice, executed.get(3));
        }
    }

    private static Transaction value(NodeService node, Duration lifetime) {
        return new TransactionBuilder(
                        node.genesis().chain(), new BlockTime(System.currentTimeMillis() + lifetime.toMillis()))
                .add(new KvOperation.PutValue("k", Bytes.ofText("v"), Optional.empty()))
                .sign(DevelopmentKeys.DAVE.operator().signer());
    }

    private void check(NodeService node, Transaction old) throws Exception {
        InstanceKeys keys = new InstanceKeys(
                Keystore.open(directory.resolve("instances")),
                Optional.empty(),
                DevelopmentKeys.ALICE.operator().signer(),
                SignatureSchemes.ed25519(),
                1);
        try (RpcServer server = RpcServer.start(RpcHarness.defaults(), node, keys, Clocks.system())) {
            QuorateClient client =
                    QuorateClient.at("http://127.0.0.1:" + server.address().getPort());
            Duration minute = Duration.ofMinutes(1);
            assertThat(client.submit(value(node, Duration.ofMinutes(30)), minute))
                    .isInstanceOf(Submission.Final.class);
            Transaction unsent = value(node, Duration.ofMinutes(30));

            assertThat(client.await(old.id(), Optional.empty(), minute)).isInstanceOf(Submission.Pruned.class);
            assertThat(client.submit(old, minute)).isInstanceOf(Submission.Pruned.class);
            assertThat(client.await(unsent, Duration.ZERO)).isInstanceOf(Submission.Pending.class);
            assertThat(client.await(unsent.id(), Optional.empty(), Duration.ZERO))
                    .isInstanceOf(Submission.Unknown.class);
            assertThat(client.submit(value(node, Duration.ofMinutes(-5)), minute))
                    .isInstanceOf(Submission.Expired.class);
            assertThat(client.with(Consistency.LINEARIZABLE).get("k").value()).contains(Bytes.ofText("v"));
        }
    }
}
