package io.quorate.node.runtime;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.crypto.keystore.DevelopmentKeys.CHARLIE;
import static io.quorate.crypto.keystore.DevelopmentKeys.DAVE;
import static io.quorate.crypto.keystore.DevelopmentKeys.FERDIE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.members.Members;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.LogCapture;
import io.quorate.network.p2p.TestPeer;
import io.quorate.network.p2p.admission.Principal;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.Chains;
import io.quorate.node.config.GenesisFile;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.health.PeerSummary;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.VotingPower;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whole nodes on a chain of one member, acme, whose validator is alice: network.md, Admission. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ClosedNodesTest {
    private static final Signer OWNER = FERDIE.operator().signer();

    @TempDir
    Path directory = Path.of("");

    private final int port = TestPeer.freePort();
    private InProcessCluster cluster;
    private long sequence;

    @BeforeEach
    void writeGenesis() throws IOException {
        MemberFile file = MemberFiles.create(
                "acme",
                List.of(
                        Map.entry(Role.OWNER, OWNER),
                        Map.entry(Role.CONSENSUS, ALICE.consensus().signer()),
                        Map.entry(Role.OPERATOR, ALICE.operator().signer()),
                        Map.entry(Role.NODE, ALICE.node().signer())),
                List.of("/ip4/127.0.0.1/tcp/" + port + "/p2p/" + peerId(ALICE)));
        Genesis.Member acme = new Genesis.Member(
                "acme",
                ALICE.consensus().publicKey(),
                OWNER.publicKey(),
                new VotingPower(100),
                Optional.of(file.toByteString()));
        Genesis local = Chains.load("local");
        Genesis genesis = new Genesis(
                        local.chain(),
                        "closed",
                        true,
                        local.time(),
                        local.scheme(),
                        local.delta(),
                        Duration.ofMillis(200),
                        local.epochDuration(),
                        local.limits(),
                        List.of(acme))
                .withModules(local.modules());
        Path written = Files.write(directory.resolve("closed.json"), GenesisFile.write(genesis));
        // Without bootnodes, a node finds alice by her address in the genesis file.
        cluster = InProcessCluster.in(directory)
                .developmentChain(written.toString())
                .setting("bootnodes", "")
                .setting("validator", "false")
                .prepare();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static String peerId(DevelopmentKeys keys) {
        return PeerIds.of(keys.node().publicKey()).toString();
    }

    private Node start(DevelopmentKeys keys, Map<String, String> more) {
        return cluster.start(keys.id(), more).node();
    }

    private Node startValidator() {
        return start(ALICE, Map.of("validator", "true", "port", String.valueOf(port), "snapshot-interval", "2"));
    }

    private static BlockTime soon() {
        return new BlockTime(System.currentTimeMillis()).plus(Duration.ofMinutes(5));
    }

    private static Transaction empty(Node node, Signer sender) {
        return new TransactionBuilder(node.genesis().chain(), soon()).sign(sender);
    }

    private static Height write(Node node, Transaction transaction) throws Exception {
        assertThat(node.submit(transaction).get()).isEmpty();
        assertThat(node.whenFinal(transaction.id()).get().result()).isInstanceOf(TransactionResult.Ok.class);
        return node.durable();
    }

    /** The node carries the owner's request with its node key. */
    private Height govern(Node node, OwnerAction.Builder action) throws Exception {
        var request = OwnerRequests.of(node.genesis().chain(), "acme", ++sequence, soon(), List.of(action.build()));
        return write(
                node,
                new TransactionBuilder(node.genesis().chain(), soon())
                        .add(OwnerRequests.operation(OwnerRequests.sign(request, OWNER)))
                        .sign(node.nodeKey()));
    }

    private static OwnerAction.Builder addNodeKey(DevelopmentKeys keys) {
        OwnerAction.Builder action = OwnerAction.newBuilder();
        action.getAddKeyBuilder()
                .setRole(Role.NODE)
                .setKey(OwnerRequests.newKey(keys.node().signer(), "acme", OWNER.publicKey(), Role.NODE));
        return action;
    }

    private static OwnerAction.Builder revokeNodeKey(DevelopmentKeys keys) {
        OwnerAction.Builder action = OwnerAction.newBuilder();
        action.getRevokeKeyBuilder().setAddress(Members.bytes(keys.node().publicKey()));
        return action;
    }

    private void awaitHeight(Node node, Height height) throws InterruptedException {
        cluster.await("the node is at height " + height, () -> !height.isAfter(node.durable()));
    }

    private void awaitRefusal(LogCapture log, String reason) throws InterruptedException {
        cluster.await(
                "a peer refuses, as " + reason,
                () -> log.lines().stream().anyMatch(line -> line.contains("refused by the peer: " + reason)));
    }

    @Test
    @Tag("full")
    void aNodeWithTheGenesisFileNeitherReadsNorWritesUntilItsKeyIsAddedAndAfterItIsRevoked() throws Exception {
        try (LogCapture log = new LogCapture("quorate.peers")) {
            Node alice = startValidator();
            write(alice, empty(alice, alice.nodeKey()));
            Node bob = start(BOB, Map.of());

            awaitRefusal(log, "the node key belongs to no member");
            assertThat(bob.durable()).isEqualTo(Height.ZERO);
            assertThat(alice.submit(empty(alice, DAVE.operator().signer())).get())
                    .map(Rejection::code)
                    .hasValue("UNKNOWN_SENDER");

            awaitHeight(bob, govern(alice, addNodeKey(BOB)));
            write(bob, empty(bob, bob.nodeKey()));
            assertThat(alice.parts.peers.network.principal(bob.peerId())).isEqualTo(new Principal.Member("acme"));

            govern(alice, revokeNodeKey(BOB));
            awaitRefusal(log, "the node key is revoked");
            cluster.await("alice has no peers", () -> alice.peers().isEmpty());
            assertThat(alice.submit(empty(alice, bob.nodeKey())).get())
                    .map(Rejection::code)
                    .hasValue("KEY_REVOKED");
        }
    }

    @Test
    @Tag("full")
    void aMembersOpenNodeSyncsFromASnapshotAndServesThePublic() throws Exception {
        Node alice = startValidator();
        govern(alice, addNodeKey(BOB));
        while (alice.durable().number() < 6) {
            write(alice, empty(alice, alice.nodeKey()));
        }

        Node open = start(BOB, Map.of("sync", "snapshot", "peers", "open", "snapshot-interval", "2"));
        assertThat(open.blocks().block(new Height(1))).isEmpty();
        Node anybody = start(
                DAVE,
                Map.of(
                        "sync",
                        "snapshot",
                        "bootnodes",
                        cluster.node("bob").address().toString()));

        awaitHeight(anybody, write(alice, empty(alice, alice.nodeKey())));
        Transaction relayed = empty(alice, ALICE.operator().signer());
        assertThat(anybody.submit(relayed).get()).isEmpty();
        assertThat(alice.whenFinal(relayed.id()).get().result()).isInstanceOf(TransactionResult.Ok.class);
        assertThat(open.parts.peers.network.principal(anybody.peerId())).isEqualTo(Principal.PUBLIC);
        assertThat(alice.peers()).extracting(PeerSummary::id).containsExactly(open.peerId());
    }

    @Test
    @Tag("full")
    void aNodeThatIsBehindCatchesUpFromAMemberThatItDoesNotKnowYet() throws Exception {
        Node alice = startValidator();
        govern(alice, addNodeKey(BOB));
        Height last = govern(alice, addNodeKey(CHARLIE));
        Node bob = start(BOB, Map.of());
        awaitHeight(bob, last);
        cluster.stop("alice");

        Node charlie = start(CHARLIE, Map.of());
        bob.addPeer(cluster.node("charlie").address()).get();

        awaitHeight(charlie, last);
        cluster.await(
                "charlie knows bob as a member",
                () -> charlie.parts.peers.network.principal(bob.peerId()).equals(new Principal.Member("acme")));
    }

    @Test
    void aNodeIsClosedByDefaultAndAValidatorAlways() {
        assertThat(cluster.config("bob", Map.of()).network().peers()).isEqualTo(NodeConfig.Peers.MEMBERS);
        assertThatThrownBy(() -> cluster.config("alice", Map.of("validator", "true", "peers", "open")))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining("a validator accepts only members' nodes");
    }
}
