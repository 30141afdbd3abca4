package io.quorate.system.nightly.attacks;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.quorate.network.LogCapture;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.ByzantineNode;
import io.quorate.system.support.Cli;
import io.quorate.system.support.Rpc;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Runs one Byzantine validator, dave, beside three honest nodes. The simulator tests the same behaviours in depth. */
class ByzantineValidatorTest {
    private static final int WRITES_UNDER_ATTACK = 30;

    @AutoClose
    private final LogCapture log = new LogCapture("quorate", Level.INFO);

    private InProcessCluster cluster;
    private ByzantineNode dave;

    @BeforeEach
    void startTheHonestNodes(@TempDir Path directory) throws Exception {
        cluster = InProcessCluster.in(directory)
                .shortIntervals()
                .validators("alice", "bob", "charlie", "dave")
                .absent("dave")
                .genesis(json -> json.put("delta", "250ms"))
                .start();
    }

    @AfterEach
    void stop() {
        Optional.ofNullable(dave).ifPresent(ByzantineNode::close);
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({
        "equivocate, Equivocation",
        "nullify-and-finalize, Equivocation",
        "double-notarize+replay, Equivocation",
        "over-limit, InvalidProposal",
        "bad-transaction, InvalidProposal"
    })
    void aProvenOffenderIsPunishedOncePerEpochAndLeavesTheNextSet(String behaviour, String reason) throws Exception {
        dave = ByzantineNode.start(cluster, "dave", behaviour);

        for (ClusterNode node : cluster.nodes()) {
            Rpc client = new Rpc(node);
            client.await(
                    "an epoch without dave", () -> !client.validators("name").contains("dave"));
            JsonNode penalties = client.result("consensus.evidence", Map.of()).path("penalties");
            assertThat(penalties).isNotEmpty().allSatisfy(penalty -> {
                assertThat(penalty.path("name").asString()).isEqualTo("dave");
                assertThat(penalty.path("reason").asString()).isEqualTo(reason);
            });
            assertThat(penalties
                            .valueStream()
                            .map(penalty -> penalty.required("epoch").asString()))
                    .doesNotHaveDuplicates();
            client.await(
                    "the offence in the metrics",
                    () -> metric(node, "byzantine_nodes_detected_total{reason=\"" + reason + "\"}") >= 1);
        }
        assertThat(log.lines()).anyMatch(line -> line.contains("dave") && line.contains(reason));
        assertHonestNodesFinalize();
    }

    @ParameterizedTest
    @ValueSource(strings = {"forge-certificates", "frame", "forge-evidence"})
    void aForgerLosesItsConnectionsButIsNotBannedAndFinalityContinues(String behaviour) throws Exception {
        dave = ByzantineNode.start(cluster, "dave", behaviour);
        String closed = "closed the connection to "
                + PeerIds.of(cluster.keys("dave").nodes().get(0).publicKey()).text();

        cluster.await(
                "all have disconnected dave",
                () -> cluster.nodes().stream()
                                .allMatch(node -> metric(node, "peer_faults_total{reason=\"invalid_") >= 1)
                        && log.lines().stream().anyMatch(line -> line.contains(closed)));

        assertHonestNodesFinalize();
        assertZero("byzantine_nodes_detected_total");
        assertZero("peer_bans_total");
    }

    /** network.md, Defence: neither a rate, nor a repetition, nor an unrequested block is a fault. */
    @ParameterizedTest
    @ValueSource(strings = {"flood", "push+repeat+replay"})
    void aFloodingValidatorIsNotPenalizedAndFinalityContinues(String attack) throws Exception {
        assertHarmless(attack);
        assertZero("peer_faults_total");
    }

    @Test
    void messagesWithExtremeValuesAreHarmless() throws Exception {
        assertHarmless("brag");
    }

    /** Dave floods alice and bob with signatures ({@code VerifierAttack}), and otherwise follows the protocol. */
    @Test
    void underAFloodOfSignaturesEveryWriteBecomesFinalAndDiagnoseNamesTheSender() throws Exception {
        dave = ByzantineNode.start(cluster, "dave", "occupy-verifiers");
        cluster.await("alice names dave", () -> diagnosis("alice").contains("flooding    dave sends"));

        // Each write waits for the one before, so that it needs a block of its own under the attack.
        for (int number = 0; number < WRITES_UNDER_ATTACK; number++) {
            cluster.succeed(cluster.nodes().get(number % 3).write("key-" + number, "value"));
        }

        cluster.await("bob names dave", () -> diagnosis("bob").contains("flooding    dave sends"));
        cluster.await(
                "the log names dave",
                () -> log.lines().stream().anyMatch(line -> line.contains("validator dave floods this node")));
        assertThat(diagnosis("charlie")).isNotBlank().doesNotContain("flooding");
    }

    private String diagnosis(String member) {
        return Cli.run("diagnose --rpc " + cluster.node(member).rpcUrl()).out();
    }

    private void assertHarmless(String behaviours) throws Exception {
        dave = ByzantineNode.start(cluster, "dave", behaviours);
        cluster.await(
                "all are connected to dave",
                () -> cluster.nodes().stream()
                        .allMatch(node -> node.node().peers().size() == 3));
        cluster.awaitNextEpoch();
        assertHonestNodesFinalize();
        assertZero("byzantine_nodes_detected_total");
    }

    private void assertHonestNodesFinalize() throws InterruptedException {
        cluster.awaitBlocks(5);
        cluster.assertSameChain();
    }

    private void assertZero(String metric) {
        assertThat(cluster.nodes())
                .allSatisfy(node -> assertThat(metric(node, metric)).as(metric).isZero());
    }

    /** The sum of the samples that start with this prefix. */
    private static double metric(ClusterNode node, String prefix) {
        return node.node()
                .scrape()
                .lines()
                .filter(line -> line.startsWith(prefix))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }
}
