package io.quorate.e2e;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.crypto.keystore.DevelopmentKeys.CHARLIE;
import static io.quorate.crypto.keystore.DevelopmentKeys.DAVE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.network.p2p.identity.PeerIds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs one Byzantine validator among four real processes. */
class ByzantineValidatorTest {
    @TempDir
    private Path directory = Path.of("");

    private TestNetwork testNetwork = new TestNetwork(directory, "local4");
    private List<Member> honest = List.of();
    private final Map<Member, Rpc> scrapers = new HashMap<>();

    @BeforeEach
    void make() {
        testNetwork = new TestNetwork(directory, "local4", ALICE, BOB, CHARLIE, DAVE);
        honest = testNetwork.members().subList(0, 3);
    }

    @AfterEach
    void stop() {
        testNetwork.close();
    }

    private void startWithDaveAs(String character) throws IOException, InterruptedException {
        for (Member member : honest) {
            testNetwork.start(member);
        }
        for (Member member : honest) {
            testNetwork.awaitAnswer(member);
        }
        testNetwork.startByzantine(testNetwork.member(DAVE), character);
    }

    @ParameterizedTest
    @ValueSource(strings = {"equivocate", "nullify-and-finalize", "double-notarize+replay"})
    void anEquivocatorIsPunishedOnceAndLeavesTheNextSet(String character) throws Exception {
        startWithDaveAs(character);
        for (Member member : honest) {
            Await.until(
                    member.name() + " to see dave's penalty",
                    testNetwork::toString,
                    () -> penalties(member).size() >= 1);
            JsonNode penalty = penalties(member).get(0);
            assertThat(penalty.path("name").asText()).isEqualTo("dave");
            assertThat(penalty.path("reason").asText()).isEqualTo("Equivocation");
            assertThat(testNetwork.process(member).out()).contains("dave").contains("Equivocation");
            Await.until(
                    member.name() + " to count it",
                    testNetwork::toString,
                    () -> metric(member, "byzantine_nodes_detected_total{reason=\"Equivocation\"}") >= 1);
        }
        for (Member member : honest) {
            awaitAnEpochWithoutDave(member);
            // At most one penalty for each epoch with dave in the set. The penalty removes dave from the next epoch's
            // set.
            assertThat(penalties(member).size()).isBetween(1, 2);
        }
        assertHonestNodesFinalize();
    }

    /** Dave is punished once for each epoch, and stays out of the set because it does not ask to be unjailed. */
    @ParameterizedTest
    @ValueSource(strings = {"over-limit", "bad-transaction"})
    void aProposerOfInvalidBlocksIsPunishedOncePerEpochAndLeavesTheNextSet(String character) throws Exception {
        startWithDaveAs(character);
        for (Member member : honest) {
            awaitAnEpochWithoutDave(member);
            Set<String> epochs = new HashSet<>();
            for (JsonNode penalty : penalties(member)) {
                assertThat(penalty.path("name").asText()).isEqualTo("dave");
                assertThat(penalty.path("reason").asText()).isEqualTo("InvalidProposal");
                assertThat(epochs.add(penalty.path("epoch").asText()))
                        .as("punished once in %s", penalty)
                        .isTrue();
            }
            assertThat(epochs).isNotEmpty();
        }
        assertHonestNodesFinalize();
    }

    private void awaitAnEpochWithoutDave(Member member) throws InterruptedException {
        Await.until(
                member.name() + " to be in an epoch without dave",
                testNetwork::toString,
                () -> testNetwork
                                .client(member)
                                .result("consensus.validators", Map.of())
                                .path("validators")
                                .size()
                        == 3);
    }

    private JsonNode penalties(Member member) throws InterruptedException {
        return testNetwork.client(member).result("consensus.evidence", Map.of()).path("penalties");
    }

    @ParameterizedTest
    @ValueSource(strings = {"forge-certificates", "frame", "forge-evidence"})
    void aForgerLosesItsConnectionsButIsNotBannedAndFinalityContinues(String character) throws Exception {
        startWithDaveAs(character);
        String closed = "closed the connection to "
                + PeerIds.of(DAVE.node().publicKey()).text();
        for (Member member : honest) {
            Await.until(
                    member.name() + " to disconnect dave",
                    testNetwork::toString,
                    () -> metric(member, "peer_faults_total{reason=\"invalid_") >= 1
                            && testNetwork.process(member).out().contains(closed));
        }
        assertHonestNodesFinalize();
        assertNobodyIsAccused();
        for (Member member : honest) {
            assertThat(metric(member, "peer_bans_total")).as(member.name()).isZero();
        }
    }

    /** network.md, Defence: neither a rate, nor a repetition, nor an unrequested block is a fault. */
    @ParameterizedTest
    @ValueSource(strings = {"flood", "push", "repeat", "replay"})
    void aFloodingValidatorIsNotPenalizedAndFinalityContinues(String character) throws Exception {
        assertHarmless(character);
        for (Member member : honest) {
            assertThat(metric(member, "peer_faults_total")).as(member.name()).isZero();
        }
    }

    @Test
    void exaggeratedMessagesAreHarmless() throws Exception {
        assertHarmless("brag");
    }

    private void assertHarmless(String character) throws Exception {
        startWithDaveAs(character);
        Await.until(
                "dave to be connected",
                testNetwork::toString,
                () -> testNetwork.process(testNetwork.member(DAVE)).out().contains("connected to charlie"));
        assertHonestNodesFinalize();
        assertNobodyIsAccused();
    }

    private void assertHonestNodesFinalize() throws InterruptedException {
        long height = 0;
        for (Member member : honest) {
            height = Math.max(height, testNetwork.height(member));
        }
        for (Member member : honest) {
            testNetwork.awaitHeight(member, height + 5);
            assertThat(testNetwork.process(member).isAlive()).isTrue();
        }
        testNetwork.assertSameChain(height + 5, honest);
    }

    private void assertNobodyIsAccused() throws InterruptedException {
        for (Member member : honest) {
            assertThat(metric(member, "byzantine_nodes_detected_total"))
                    .as(testNetwork.toString())
                    .isZero();
        }
    }

    /** Sum of the metric's samples that start with this prefix. */
    private double metric(Member member, String prefix) throws InterruptedException {
        try {
            return scrapers.computeIfAbsent(member, one -> new Rpc(one.metrics()))
                    .get("/metrics")
                    .body()
                    .lines()
                    .filter(line -> line.startsWith(prefix))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                    .sum();
        } catch (IOException e) {
            throw new AssertionError(member.name() + " serves no metrics: " + e, e);
        }
    }
}
