package io.quorate.system.nightly.attacks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.TransactionBuilder;
import io.quorate.modules.values.KvCalls;
import io.quorate.network.p2p.PeerInfo;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.HostileReplica;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestMember;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.system.support.MemberProcess;
import io.quorate.system.support.PreloadedLibrary;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * consensus.md, Idle and Timers. The chain is quiet, and charlie refuses transactions because his disk is nearly full. Dave wastes his
 * views, hides his votes from alice, and gives her alone a transaction whenever charlie leads.
 */
@EnabledOnOs(OS.LINUX)
class RefusingLeaderTest {
    private static final Duration BASE_TIMER = Duration.ofMillis(1_500);
    private static final int TURNS = 4;
    private static final int CHARLIE = 2;

    private static final String FULL_DISK = """
            #define _GNU_SOURCE
            #include <dlfcn.h>
            #include <sys/statvfs.h>
            int statvfs(const char *path, struct statvfs *found) {
              int status = ((int (*)(const char *, struct statvfs *)) dlsym(RTLD_NEXT, "statvfs"))(path, found);
              if (status == 0) found->f_bavail = found->f_bfree = 200000000 / found->f_frsize;
              return status;
            }
            int statvfs64(const char *path, struct statvfs64 *found) { return statvfs(path, (struct statvfs *) found); }
            """;

    private static final class Saboteur implements HostileReplica.Conduct {
        private final HostileReplica replica;
        private final PeerId alice;
        private volatile boolean hasBegun;

        Saboteur(HostileReplica replica, PeerId alice) {
            this.replica = replica;
            this.alice = alice;
        }

        @Override
        public boolean receive(PeerId peer, Message message) {
            return true;
        }

        @Override
        public void send(List<PeerInfo> peers, Message message) {
            peers.stream()
                    .filter(peer -> !(hasBegun
                            && message.carriedVote().isPresent()
                            && peer.id().equals(alice)))
                    .forEach(peer -> replica.network().send(peer.id(), message));
        }

        boolean abstains(VoteSubject vote) {
            return hasBegun && vote.kind() != VoteKind.NULLIFY;
        }
    }

    @ParameterizedTest(name = "alice gets transactions: {0}")
    @ValueSource(booleans = {false, true})
    void theLeaderKeepsHisViewsAndTheTimersStayShort(boolean attacks, @TempDir Path directory) throws Exception {
        Path fullDisk = PreloadedLibrary.build(directory.resolve("full.so"), FULL_DISK);
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("alice", "bob", "charlie", "dave")
                .absent("charlie", "dave")
                .production()
                // The start may double the timers once. They must still expire before an idle leader proposes.
                .genesis(json -> json.put("delta", "250ms").put("blockInterval", "5s"))
                .prepare()) {
            cluster.start("alice");
            cluster.start("bob");
            attack(cluster, fullDisk, attacks);
        }
    }

    private static void attack(InProcessCluster cluster, Path fullDisk, boolean attacks) throws Exception {
        TestMember keys = cluster.keys("dave");
        try (MemberProcess charlie = new MemberProcess(cluster, "charlie");
                HostileReplica replica =
                        new HostileReplica(cluster, "dave", keys.nodes().getFirst(), keys.consensus())) {
            charlie.start(Map.of("LD_PRELOAD", fullDisk.toString()));
            ClusterNode alice = cluster.node("alice");
            Saboteur dave = new Saboteur(replica, alice.node().peerId());
            replica.start(dave, dave::abstains);
            cluster.await("dave signs", () -> replica.published().snapshot().signing() == SigningState.SIGNING);
            cluster.await("a block of charlie", () -> alice.head().proposer().number() == CHARLIE);
            assertThat(charlie.client().answer("consensus.health", Map.of()).toString())
                    .contains("disk");
            long from = alice.head().height().number();

            dave.hasBegun = true;
            for (int turn = 0; turn < TURNS; turn++) {
                Round before = alice.node().consensus().round();
                cluster.await("charlie's next view", () -> {
                    ReplicaSnapshot now = alice.node().consensus();
                    return now.round().isAfter(before) && now.leader().number() == CHARLIE;
                });
                if (attacks) {
                    replica.network().send(dave.alice, new Message.TransactionsMessage(List.of(write(cluster, turn))));
                }
                assertThat(cluster.nodes())
                        .allSatisfy(node -> assertThat(node.node().consensus().viewTimer())
                                .isLessThanOrEqualTo(BASE_TIMER.multipliedBy(2)));
            }

            assertThat(LongStream.rangeClosed(from + 1, alice.head().height().number())
                            .mapToObj(height -> alice.node()
                                    .blocks()
                                    .header(new Height(height))
                                    .orElseThrow()))
                    .filteredOn(header -> header.proposer().number() == CHARLIE)
                    .hasSizeGreaterThanOrEqualTo(TURNS / 2);
        }
    }

    private static Transaction write(InProcessCluster cluster, int number) {
        BlockTime expiry = new BlockTime(System.currentTimeMillis()).plus(Duration.ofMinutes(10));
        return new TransactionBuilder(cluster.genesis().chain(), expiry)
                .add(KvCalls.put("dave/" + number, Bytes.ofText("x")))
                .sign(cluster.keys("dave").operator().signer());
    }
}
