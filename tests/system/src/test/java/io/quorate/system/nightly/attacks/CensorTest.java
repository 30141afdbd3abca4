package io.quorate.system.nightly.attacks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.p2p.PeerInfo;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.HostileReplica;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestMember;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.system.support.Cli;
import io.quorate.system.support.MemberProcess;
import io.quorate.system.support.SlowDisk;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Dave has nearly a third of the stake, and votes only for his own, empty blocks. Every other block needs the vote of charlie, whose
 * disk may be slow. See guarantees.md, The bound on writes.
 */
@EnabledOnOs(OS.LINUX)
class CensorTest {
    private static final int BATCHES = 8;
    private static final int BATCH = 25;
    private static final int DAVE = 3;

    private static final class Censor implements HostileReplica.Conduct {
        private final HostileReplica replica;
        private volatile boolean hasBegun;

        Censor(HostileReplica replica) {
            this.replica = replica;
        }

        @Override
        public boolean receive(PeerId peer, Message message) {
            return !(hasBegun && message instanceof Message.TransactionsMessage);
        }

        @Override
        public void send(List<PeerInfo> peers, Message message) {
            peers.forEach(peer -> replica.network().send(peer.id(), message));
        }

        boolean abstains(VoteSubject vote) {
            boolean isOwnView = replica.published()
                    .position()
                    .leader(vote.round())
                    .filter(leader -> leader.number() != DAVE)
                    .isEmpty();
            return hasBegun && !isOwnView && vote.kind() != VoteKind.NULLIFY;
        }
    }

    @ParameterizedTest(name = "a sync takes {0} ms")
    @ValueSource(ints = {0, 3_000})
    void everyWriteBecomesFinalAndNoMemberIsBlamed(int syncMillis, @TempDir Path directory) throws Exception {
        SlowDisk disk = new SlowDisk(directory, Duration.ofMillis(syncMillis));
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("alice", "bob")
                .absentValidator(TestMember.of("charlie"), 120)
                .absentValidator(TestMember.of("dave"), 150)
                .production()
                .genesis(json -> json.put("delta", "250ms").put("blockInterval", "500ms"))
                .prepare()) {
            cluster.start("alice");
            cluster.start("bob");
            attack(cluster, disk);
        }
    }

    private static void attack(InProcessCluster cluster, SlowDisk disk) throws Exception {
        TestMember keys = cluster.keys("dave");
        try (MemberProcess charlie = new MemberProcess(cluster, "charlie");
                HostileReplica replica =
                        new HostileReplica(cluster, "dave", keys.nodes().get(0), keys.consensus())) {
            charlie.start(disk.environment());
            Censor dave = new Censor(replica);
            replica.start(dave, dave::abstains);
            ClusterNode alice = cluster.node("alice");
            cluster.await("dave signs", () -> replica.published().snapshot().signing() == SigningState.SIGNING);
            cluster.await("a block of charlie", () -> alice.head().proposer().number() == 2);
            long from = alice.head().height().number();

            dave.hasBegun = true;
            disk.begin();
            for (int batch = 0; batch < BATCHES; batch++) {
                writeBatch(cluster, batch);
            }

            assertThat(LongStream.rangeClosed(from + 1, alice.head().height().number())
                            .mapToObj(height -> alice.node()
                                    .blocks()
                                    .header(new Height(height))
                                    .orElseThrow()))
                    .as("the attack has taken place")
                    .anyMatch(header -> header.proposer().number() == DAVE && header.transactionCount() == 0);
            assertThat(cluster.nodes())
                    .allSatisfy(node -> assertThat(
                                    Cli.run("diagnose --rpc " + node.rpcUrl()).out())
                            .isNotBlank()
                            .doesNotContain("isolated"));
            disk.end();
        }
    }

    private static void writeBatch(InProcessCluster cluster, int batch) throws InterruptedException {
        long begin = System.nanoTime();
        var writes = IntStream.range(0, BATCH)
                .mapToObj(number -> cluster.nodes().get(number % 2).write("key-" + batch + "-" + number, "value"))
                .toList();
        for (var write : writes) {
            cluster.succeed(write);
        }
        System.out.printf("%d writes were final after %d ms%n", BATCH, (System.nanoTime() - begin) / 1_000_000);
    }
}
