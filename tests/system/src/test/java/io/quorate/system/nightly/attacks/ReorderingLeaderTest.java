package io.quorate.system.nightly.attacks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.PeerInfo;
import io.quorate.node.cluster.HostileReplica;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestMember;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.sdk.Appended;
import io.quorate.sdk.Log;
import io.quorate.sdk.LogConsumer;
import io.quorate.sdk.Quorate;
import io.quorate.system.support.MemberProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A producer's entries arrive once and in order, while dave reverses or halves his blocks, and the client's node is killed again and again. */
class ReorderingLeaderTest {
    private static final String LOG = "alice/events";
    private static final int ROUND = 20_000;

    private static final class Reordering implements HostileReplica.Conduct {
        private final HostileReplica replica;
        private final Signer key;
        private final AtomicInteger attacks = new AtomicInteger();

        Reordering(HostileReplica replica, Signer key) {
            this.replica = replica;
            this.key = key;
        }

        @Override
        public boolean receive(PeerId peer, Message message) {
            return true;
        }

        @Override
        public boolean replacesVotes() {
            return true;
        }

        @Override
        public void send(List<PeerInfo> peers, Message message) {
            Message sent = message instanceof Message.ProposalMessage own
                            && own.proposal().block().header().proposer().number() == 3
                            && own.proposal().block().transactions().size() > 1
                    ? new Message.ProposalMessage(changed(own.proposal()), own.entry())
                    : message;
            peers.forEach(peer -> replica.network().send(peer.id(), sent));
        }

        private BlockProposal changed(BlockProposal honest) {
            List<Transaction> body = honest.block().transactions();
            BlockHeader header = honest.block().header();
            Block block = attacks.incrementAndGet() % 2 == 0
                    ? replica.withBody(header, body.subList(0, body.size() / 2)).orElse(honest.block())
                    : Block.of(
                            new BlockHeader(
                                    header.version(),
                                    header.chain(),
                                    header.epoch(),
                                    header.height(),
                                    header.parent(),
                                    header.proposer(),
                                    header.time(),
                                    header.transactionCount(),
                                    header.operationCount(),
                                    header.bodySize(),
                                    Block.transactionsRoot(body.reversed()),
                                    header.resultsRoot(),
                                    header.stateRoot(),
                                    header.validators(),
                                    header.nextValidators()),
                            body.reversed());
            VoteSubject subject =
                    VoteSubject.notarize(honest.round(), honest.vote().subject().parentView(), block.id());
            return new BlockProposal(
                    block,
                    new Vote(subject, honest.vote().validator(), key.sign(SigningBytes.of(header.chain(), subject))));
        }
    }

    @Test
    void entriesArriveOnceAndInOrder(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("bob", "charlie")
                .absentValidator(TestMember.of("alice"), 100)
                .absentValidator(TestMember.of("dave"), 100)
                .genesis(json -> json.put("delta", "250ms"))
                .prepare()) {
            cluster.start("bob");
            cluster.start("charlie");
            attack(cluster);
        }
    }

    private static void attack(InProcessCluster cluster) throws Exception {
        try (MemberProcess alice = new MemberProcess(cluster, "alice");
                HostileReplica replica = new HostileReplica(
                        cluster,
                        "dave",
                        cluster.keys("dave").nodes().get(0),
                        cluster.keys("dave").consensus())) {
            Reordering dave =
                    new Reordering(replica, cluster.keys("dave").consensus().signer());
            replica.start(dave);
            alice.start();
            alice.client().awaitHeight(1);
            int count = 0;
            try (Quorate quorate = Quorate.builder()
                    .urls(alice.client().url().toString())
                    .genesis(cluster.genesis())
                    .timeout(Duration.ofMinutes(3))
                    .build()) {
                Log log = quorate.log(LOG);
                for (int round = 0; round < 3 || (dave.attacks.get() < 2 && round < 20); round++) {
                    List<CompletableFuture<Appended>> appends = IntStream.range(count, count + ROUND)
                            .mapToObj(number -> log.append(Integer.toString(number)))
                            .toList();
                    count += ROUND;
                    appends.get(ROUND / 4).join();
                    if (round < 3) {
                        alice.process().kill();
                        alice.start();
                    }
                    quorate.flush();
                }
                LogConsumer all = log.follow();
                while (all.position().index() < count) {
                    assertThat(all.poll(Duration.ofMinutes(1)))
                            .isNotEmpty()
                            .allMatch(entry -> entry.text().equals(Long.toString(entry.index() - 1)));
                }
                assertThat(log.details().newest()).isEqualTo(count);
            }
            assertThat(dave.attacks).hasValueGreaterThan(1);
        }
    }
}
