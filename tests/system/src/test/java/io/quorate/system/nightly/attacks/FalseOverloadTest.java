package io.quorate.system.nightly.attacks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.TransactionBuilder;
import io.quorate.modules.values.KvCalls;
import io.quorate.network.p2p.PeerInfo;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.HostileReplica;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestMember;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.Transaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * consensus.md, Overload. Dave never proposes. In his view he gives alice transactions that expire before anybody can propose them,
 * while her own member has somewhat less pending than a node always accepts.
 */
class FalseOverloadTest {
    private static final int DAVE = 3;
    private static final int OWN_WRITES = 700;

    /** Longer than the second for which a node accepts any burst. */
    private static final Duration ATTACK = Duration.ofSeconds(3);

    private record Stalling(HostileReplica replica) implements HostileReplica.Conduct {
        @Override
        public boolean receive(PeerId peer, Message message) {
            return !(message instanceof Message.TransactionsMessage);
        }

        @Override
        public void send(List<PeerInfo> peers, Message message) {
            peers.forEach(peer -> replica.network().send(peer.id(), message));
        }
    }

    @ParameterizedTest(name = "dave sends transactions: {0}")
    @ValueSource(booleans = {false, true})
    void aliceRefusesNothing(boolean attacks, @TempDir Path directory) throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("alice", "bob", "charlie", "dave")
                .absent("dave")
                .production()
                .genesis(json -> json.put("delta", "3s").put("blockInterval", "500ms"))
                .start()) {
            TestMember keys = cluster.keys("dave");
            try (HostileReplica replica =
                    new HostileReplica(cluster, "dave", keys.nodes().getFirst(), keys.consensus())) {
                replica.start(
                        new Stalling(replica),
                        vote -> replica.published()
                                .position()
                                .leader(vote.round())
                                .filter(leader -> leader.number() == DAVE)
                                .isPresent());
                ClusterNode alice = cluster.node("alice");
                cluster.await("dave signs", () -> replica.published().snapshot().signing() == SigningState.SIGNING);
                cluster.await(
                        "dave's view", () -> alice.node().consensus().leader().number() == DAVE);

                var writes = IntStream.range(0, OWN_WRITES)
                        .mapToObj(number -> alice.write("key-" + number, "value"))
                        .toList();
                cluster.await(
                        "the writes are pending", () -> alice.node().consensus().pendingTransactions() >= OWN_WRITES);
                assertAcceptsFurtherWrites(cluster, replica, attacks);

                for (var write : writes) {
                    cluster.succeed(write);
                }
            }
        }
    }

    private static void assertAcceptsFurtherWrites(InProcessCluster cluster, HostileReplica dave, boolean attacks)
            throws InterruptedException {
        ClusterNode alice = cluster.node("alice");
        int crowded = attacks ? 2 * OWN_WRITES : 0;
        Transaction further = write(cluster, "alice", Duration.ofMinutes(10));
        for (long end = System.nanoTime() + ATTACK.toNanos(); System.nanoTime() < end; ) {
            cluster.await("alice holds what dave sends", () -> {
                boolean holds = alice.node().consensus().pendingTransactions() >= crowded;
                for (int batch = 0; !holds && batch < 2; batch++) {
                    dave.network().send(alice.node().peerId(), expiringSoon(cluster));
                }
                return holds;
            });
            assertThat(alice.node().checkBacklog(further)).isEmpty();
        }
    }

    private static Message expiringSoon(InProcessCluster cluster) {
        return new Message.TransactionsMessage(Stream.generate(() -> write(cluster, "dave", Duration.ofSeconds(4)))
                .limit(Message.TransactionsMessage.MAX_COUNT)
                .toList());
    }

    private static Transaction write(InProcessCluster cluster, String member, Duration lifetime) {
        return new TransactionBuilder(
                        cluster.genesis().chain(), new BlockTime(System.currentTimeMillis()).plus(lifetime))
                .add(KvCalls.put(member + "/key", Bytes.ofText("x")))
                .sign(cluster.keys(member).operator().signer());
    }
}
