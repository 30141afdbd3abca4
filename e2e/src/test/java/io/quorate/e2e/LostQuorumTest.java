package io.quorate.e2e;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.crypto.keystore.DevelopmentKeys.CHARLIE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * rpc.md: tests the circuit breaker on real nodes that lose their quorum. Votes time out with the id of
 * their transaction, which may still become final. Then the circuit opens, and when the quorum is back, a probe closes
 * it. The test mostly waits for the circuit.
 */
class LostQuorumTest {
    @TempDir
    private Path directory = Path.of("");

    private static Map<String, String> vote(String decision) {
        return Map.of("instanceId", "a", "decision", decision, "value", "v");
    }

    private static CompletableFuture<JsonNode> voting(Rpc rpc, String decision) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return rpc.answer("system.quorum.vote", vote(decision));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
        });
    }

    @Test
    void votesTimeOutThenTheCircuitOpensAndAProbeClosesIt() throws Exception {
        try (TestNetwork testNetwork = new TestNetwork(directory, "local", ALICE, BOB, CHARLIE)) {
            testNetwork.startAll();
            testNetwork.awaitAllConnected();
            Member alice = testNetwork.member(ALICE);
            Rpc rpc = testNetwork.client(alice);
            rpc.result("system.register", Map.of("instanceId", "a"));
            testNetwork.process(testNetwork.member(BOB)).kill();
            testNetwork.process(testNetwork.member(CHARLIE)).kill();

            List<JsonNode> late = IntStream.range(0, 5).mapToObj(i -> voting(rpc, "lost" + i)).toList().stream()
                    .map(CompletableFuture::join)
                    .toList();
            for (JsonNode answer : late) {
                assertThat(answer.at("/error/code").asInt())
                        .as(answer.toString())
                        .isEqualTo(-32002);
                assertThat(answer.at("/error/data/txId").asText()).hasSize(64);
            }

            JsonNode open = rpc.result("system.quorum.vote", vote("refused"));
            assertThat(open.path("voted").asBoolean(true)).isFalse();
            assertThat(open.path("quorumReached").asBoolean(true)).isFalse();
            assertThat(open.path("reason").asText()).isNotBlank();
            assertThat(open.has("txId")).isFalse();

            testNetwork.start(testNetwork.member(BOB));
            testNetwork.awaitAnswer(testNetwork.member(BOB));
            // The late votes still become final, under the ids in the errors.
            for (JsonNode answer : late) {
                String id = answer.at("/error/data/txId").asText();
                Await.until("transaction " + id + " to be final", testNetwork::toString, () -> {
                    try {
                        return rpc.answer("tx.wait", Map.of("id", id, "timeoutMillis", 10_000))
                                .at("/result/receipt/ok")
                                .asBoolean();
                    } catch (IOException e) {
                        return false;
                    }
                });
            }
            // The circuit stays open for 30 s and rejects all votes. The first vote after that is the probe.
            int[] attempts = {0};
            Await.until("a probe to close the circuit", testNetwork::toString, () -> {
                try {
                    return rpc.answer("system.quorum.vote", vote("probe" + attempts[0]++))
                            .at("/result/voted")
                            .asBoolean();
                } catch (IOException e) {
                    return false;
                }
            });
            assertThat(rpc.result("system.quorum.vote", vote("closed"))
                            .path("voted")
                            .asBoolean())
                    .isTrue();
        }
    }
}
