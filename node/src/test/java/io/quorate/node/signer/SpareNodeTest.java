package io.quorate.node.signer;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.keystore.Keystore;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestMember;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.health.NodeSigning;
import io.quorate.protocol.types.Round;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** signer.md, A spare node. The chain has two validators, so no block becomes final without the signer. */
@Tag("full")
class SpareNodeTest {
    private static final TestMember DAVE = TestMember.of("dave", 2);

    @TempDir
    Path directory;

    @Test
    void aNodeWithoutPeersLosesTheSignerToItsSpare() throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                        .shortIntervals()
                        .validators("alice")
                        .absentValidator(DAVE, 100)
                        .prepare();
                SignerServer server = startSigner(cluster)) {
            String signer = "/ip4/127.0.0.1/tcp/" + server.port() + "/p2p/" + home().peerId();
            Files.delete(NodeKeys.directory(cluster.basePath("dave")).resolve("consensus.json"));
            Keystore.open(NodeKeys.directory(cluster.basePath("spare")))
                    .store("node", DAVE.nodes().get(1), Optional.empty());

            String nobody = "/ip4/127.0.0.1/tcp/1/p2p/" + home().peerId();
            ClusterNode cutOff =
                    cluster.start("dave", Map.of("signer", signer, "reserved-only", "true", "reserved-nodes", nobody));
            cluster.await("the signer serves the first node", () -> signing(cutOff) == NodeSigning.AWAITING_QUORUM);
            ClusterNode alice = cluster.start("alice");
            ClusterNode spare = cluster.start("spare", Map.of("signer", signer));

            cluster.await("blocks become final", () -> alice.head().height().number() > 3);
            cluster.await("the first node waits", () -> signing(cutOff) == NodeSigning.SIGNER_BUSY);
            assertThat(signing(spare)).isEqualTo(NodeSigning.SIGNING);
        }
    }

    private static NodeSigning signing(ClusterNode node) {
        return node.node().health().signing();
    }

    private SignerHome home() {
        return new SignerHome(directory.resolve("signer"));
    }

    /** The signer gets the founder's key, which spares the test a rotation. */
    private SignerServer startSigner(InProcessCluster cluster) {
        Path key = directory.resolve("signer/keys/first");
        Keystore.open(NodeKeys.directory(directory.resolve("signer")))
                .store("node", TestMember.of("signer").nodes().get(0), Optional.empty());
        SignerJournal.create(key, cluster.genesis().chain(), Round.GENESIS);
        Keystore.open(NodeKeys.directory(key)).store("consensus", DAVE.consensus(), Optional.empty());
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        return SignerServer.start(
                home(),
                cluster.genesis().chain(),
                Set.of(
                        PeerIds.of(DAVE.nodes().get(0).publicKey()),
                        PeerIds.of(DAVE.nodes().get(1).publicKey())),
                anyPort,
                anyPort);
    }
}
