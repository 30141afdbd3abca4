package io.quorate.cli.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.members.Members;
import io.quorate.client.QuorateClient;
import io.quorate.network.p2p.connection.FrameKind;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestMember;
import io.quorate.protocol.codec.WireCodec;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The attacks are what they claim to be. One that a change of a format had made malformed would be harmless, and prove
 * nothing.
 */
@Tag("full")
class AttackerTest {
    private static final TestMember MALLORY = TestMember.of("mallory");

    private InProcessCluster cluster;
    private ClusterNode alice;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        cluster = InProcessCluster.in(directory)
                .validators("alice")
                .absentValidator(MALLORY, 1)
                .start();
        alice = cluster.node("alice");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void validAttacksAreWellFormedAndTheirTransactionsAreAdmitted() throws Exception {
        try (Attacker attacker =
                new Attacker(cluster.genesis(), MALLORY, Attacker.Role.VALIDATOR, QuorateClient.at(alice.rpcUrl()))) {
            attacker.prepare();
            Identity sender = attacker.takeIdentity().orElseThrow();
            List<String> refused = new ArrayList<>();
            for (Attack attack : Attacks.of(attacker).all()) {
                attacker.view().refreshMember();
                byte[] frames = attack.source().next(sender);
                if (attack.manner() == Attack.Manner.VALID) {
                    for (Message message : messages(frames)) {
                        if (message instanceof Message.TransactionsMessage batch
                                && !batch.transactions().isEmpty()) {
                            execute(attack, batch.transactions().get(0))
                                    .ifPresent(why -> refused.add(attack + ": " + why));
                        }
                    }
                }
            }
            assertThat(refused).isEmpty();
        }
    }

    private Optional<Rejection> execute(Attack attack, Transaction transaction) throws InterruptedException {
        Optional<Rejection> rejection = alice.node().submit(transaction).join();
        if (rejection.isEmpty()) {
            cluster.await(attack + " is final", alice.node().whenFinal(transaction.id())::isDone);
        }
        return rejection;
    }

    /** Decodes the message in an item's frames, if there is one. */
    private static List<Message> messages(byte[] frames) {
        ByteArrayOutputStream envelope = new ByteArrayOutputStream();
        for (ByteBuffer rest = ByteBuffer.wrap(frames); rest.hasRemaining(); ) {
            int length = rest.getInt() - 1;
            int skipped = switch (FrameKind.ofCode(rest.get())) {
                case MESSAGE -> 0;
                case BEGIN -> 1 + Integer.BYTES;
                case MORE -> 1;
                case HELLO, ACCEPT, REFUSE, PING, PEERS, CLONE -> length;
            };
            envelope.write(frames, rest.position() + skipped, length - skipped);
            rest.position(rest.position() + length);
        }
        return envelope.size() == 0 ? List.of() : List.of(WireCodec.decode(envelope.toByteArray()));
    }

    @Test
    void theCommandAttacksRunningNodesWithTheKeysInAMembersFiles() throws Exception {
        int status = AttackCommand.run(
                "--chain=" + cluster.genesisFile(),
                "--member=" + MALLORY.name(),
                "--base-path=" + cluster.basePath(MALLORY.name()),
                "--owner-key=" + cluster.ownerKeyFile(MALLORY.name()),
                "--rpc=" + alice.rpcUrl(),
                "--node-keys=1",
                "--only=frame.ping .refused",
                "--seconds=1",
                alice.address().toString());

        assertThat(status).isZero();
        assertThat(new Members(alice.node().blocks().state())
                        .require(MALLORY.name())
                        .getServiceKeys()
                        .getActive())
                .as("the operator key, the node keys of the member file, and the added one")
                .isEqualTo(1 + MALLORY.nodes().size() + 1);
    }
}
