package io.quorate.system.nightly.attacks;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.quorate.network.LogCapture;
import io.quorate.network.p2p.PeerInfo;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.HostileReplica;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestMember;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.SigningState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * consensus.md, Another node with its key. Three honest validators of a production chain restart in turn. The fourth,
 * dave, stops voting when one of them asks for its earlier votes, so that the chain needs the one that is starting.
 */
class RollingRestartTest {
    private static final List<String> HONEST = List.of("alice", "bob", "charlie");

    /** Each write has a view of its own, so that dave has a turn among them. */
    private static final int WRITES = 8;

    @AutoClose
    private final LogCapture log = new LogCapture("quorate", Level.INFO);

    private int written;

    /** From a history request on, it sends only its status, and its answer if it is to give one. */
    private static final class Abstainer implements HostileReplica.Conduct {
        private final HostileReplica replica;
        private final boolean answers;
        private volatile boolean isArmed;
        private volatile OptionalLong abstainsSince = OptionalLong.empty();

        Abstainer(HostileReplica replica, boolean answers) {
            this.replica = replica;
            this.answers = answers;
        }

        @Override
        public boolean receive(PeerId peer, Message message) {
            if (isArmed && message instanceof Message.HistoryRequest && abstainsSince.isEmpty()) {
                abstainsSince = OptionalLong.of(System.nanoTime());
            }
            return true;
        }

        @Override
        public void send(List<PeerInfo> peers, Message message) {
            if (abstainsSince.isEmpty()
                    || message instanceof Message.StatusMessage
                    || (answers && message instanceof Message.HistoryResponse)) {
                peers.forEach(peer -> replica.network().send(peer.id(), message));
            }
        }

        void vote() {
            isArmed = false;
            abstainsSince = OptionalLong.empty();
        }
    }

    @ParameterizedTest(name = "dave answers: {0}")
    @ValueSource(booleans = {true, false})
    void aValidatorWithItsJournalDoesNotWaitForOneThatAbstains(boolean answers, @TempDir Path directory)
            throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("alice", "bob", "charlie", "dave")
                .absent("dave")
                .production()
                .setting("doppelganger-check", "true")
                .genesis(json -> json.put("delta", "250ms").put("blockInterval", "5s"))
                .start()) {
            TestMember keys = cluster.keys("dave");
            try (HostileReplica replica =
                    new HostileReplica(cluster, "dave", keys.nodes().get(0), keys.consensus())) {
                Abstainer dave = new Abstainer(replica, answers);
                replica.start(dave);
                cluster.await("dave signs", () -> replica.published().snapshot().signing() == SigningState.SIGNING);
                int linesBefore = log.lines().size();

                for (String member : HONEST) {
                    Duration stall = restart(cluster, member, dave);
                    System.out.printf(
                            "dave answers: %b; the restart of %s stalled writes for %d ms%n",
                            answers, member, stall.toMillis());
                }

                cluster.assertSameChain();
                assertThat(log.lines().stream().skip(linesBefore))
                        .filteredOn(line -> line.contains("the wait ends after"))
                        .as("the waits with a time limit")
                        .hasSize(HONEST.size())
                        .allMatch(line -> line.contains(SigningState.DOPPELGANGER_CHECK.text()))
                        .allMatch(line -> line.contains("after 10 s"));
            }
        }
    }

    /** Returns the longest time without a final write while dave abstained. */
    private Duration restart(InProcessCluster cluster, String member, Abstainer dave) throws InterruptedException {
        cluster.stop(member);
        ClusterNode witness = cluster.nodes().get(0);
        for (int i = 0; i < WRITES; i++) {
            write(cluster, witness);
        }
        dave.isArmed = true;
        ClusterNode started = cluster.start(member);
        cluster.await("dave is asked", () -> dave.abstainsSince.isPresent());

        long last = dave.abstainsSince.orElseThrow();
        long longest = 0;
        for (int i = 0; i < WRITES; i++) {
            write(cluster, witness);
            long now = System.nanoTime();
            longest = Math.max(longest, now - last);
            last = now;
        }
        write(cluster, started);
        dave.vote();
        return Duration.ofNanos(longest);
    }

    private void write(InProcessCluster cluster, ClusterNode node) throws InterruptedException {
        cluster.succeed(node.write("key-" + written, "value"));
        written++;
    }
}
