package io.quorate.e2e;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.crypto.keystore.DevelopmentKeys.CHARLIE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.cli.CommandResult;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** monitor.md, Health checks: those of load balancers, orchestrators and the container image. */
class HealthTest {
    @TempDir
    private Path directory = Path.of("");

    private static Rpc.Answer get(Member member, String path) throws InterruptedException {
        try {
            return member.client().get(path);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aNodeWithoutAQuorumIsUnhealthyAndNamesTheMissingValidators() throws Exception {
        try (TestNetwork testNetwork = new TestNetwork(directory, "local", ALICE, BOB, CHARLIE)) {
            Member alice = testNetwork.member(ALICE);
            Member bob = testNetwork.member(BOB);
            testNetwork.start(alice);
            testNetwork.start(bob);
            testNetwork.awaitAnswer(alice);
            testNetwork.awaitAnswer(bob);
            testNetwork.awaitStatus(alice, "/health", 200);
            testNetwork.awaitStatus(alice, "/ready", 200);
            assertThat(CommandResult.of(
                                    "diagnose", "--rpc", alice.client().url().toString())
                            .status())
                    .isZero();

            testNetwork.process(bob).kill();
            testNetwork.awaitStatus(alice, "/health", 503);

            JsonNode report = get(alice, "/health").json();
            assertThat(report.path("healthy").asBoolean(true)).isFalse();
            assertThat(report.path("reason").asText())
                    .contains("no block finalized for", "bob", "charlie", "not connected: bob, charlie")
                    .doesNotContain("validator 1", "validators [");
            assertThat(get(alice, "/ready").status()).isEqualTo(503);
            assertThat(CommandResult.of(
                                    "diagnose", "--rpc", alice.client().url().toString())
                            .status())
                    .isEqualTo(1);
            // The warning comes at most every 10 s, and a slow start may have caused one just before.
            Await.until(
                    "the warning",
                    () -> testNetwork.process(alice).out(),
                    () -> testNetwork.process(alice).out().contains("not connected: bob, charlie"));

            testNetwork.start(bob);
            testNetwork.awaitStatus(alice, "/health", 200);
        }
    }
}
