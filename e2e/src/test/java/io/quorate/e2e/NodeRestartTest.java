package io.quorate.e2e;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.crypto.keystore.DevelopmentKeys.CHARLIE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** network.md, Discovery: a node can restart without its bootnode. Uses the documented command lines word for word. */
@TestInstance(Lifecycle.PER_CLASS)
class NodeRestartTest {
    private Path directory = Path.of("");

    private TestNetwork testNetwork = new TestNetwork(directory, "local");
    private Member alice = Member.of(ALICE);
    private Member bob = Member.of(BOB);
    private Member charlie = Member.of(CHARLIE);

    @BeforeAll
    void start(@TempDir Path shared) throws Exception {
        directory = shared;
        testNetwork = new TestNetwork(directory, "local", ALICE, BOB, CHARLIE);
        alice = testNetwork.member(ALICE);
        bob = testNetwork.member(BOB);
        charlie = testNetwork.member(CHARLIE);
        for (Member member : testNetwork.members()) {
            testNetwork.start(member, List.of());
        }
        for (Member member : testNetwork.members()) {
            testNetwork.awaitAnswer(member);
        }
        testNetwork.awaitAllConnected();
    }

    @AfterAll
    void close() {
        testNetwork.close();
    }

    private void stop(Member member) throws InterruptedException {
        testNetwork.process(member).requestStop();
        assertThat(testNetwork.process(member).awaitEnd())
                .as(testNetwork.toString())
                .isZero();
    }

    private void restart(Member... members) throws Exception {
        for (Member member : members) {
            testNetwork.start(member, List.of());
        }
        for (Member member : members) {
            testNetwork.awaitAnswer(member);
        }
    }

    @Test
    void nodesFindEachOtherWhileTheBootnodeIsDownAndTheRestartedBootnodeFindsThem() throws Exception {
        for (Member member : testNetwork.members()) {
            stop(member);
        }
        restart(bob, charlie);

        long height = testNetwork.height(bob);
        testNetwork.awaitHeight(bob, height + 3);
        testNetwork.awaitHeight(charlie, height + 3);
        JsonNode peers = testNetwork.client(bob).result("net.peers", Map.of());
        assertThat(peers.toString()).contains("charlie");

        restart(alice);

        testNetwork.awaitAllConnected();
        testNetwork.awaitHeight(alice, testNetwork.height(bob) + 2);
    }

    @Test
    void withADamagedPeerFileTheNodeUsesItsBootnode() throws Exception {
        stop(charlie);
        Path file = directory.resolve("charlie").resolve("net").resolve("peers");
        Files.writeString(file, "nonsense");
        restart(charlie);

        testNetwork.awaitAllConnected();
        assertThat(testNetwork
                        .process(charlie)
                        .out()
                        .lines()
                        .filter(line -> line.contains("WARN") && line.contains(file + " is damaged")))
                .hasSize(1);
    }
}
