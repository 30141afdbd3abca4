package io.quorate.e2e;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.crypto.keystore.DevelopmentKeys.CHARLIE;
import static io.quorate.crypto.keystore.DevelopmentKeys.DAVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.network.http.TestAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The dashboard in a real browser, on real nodes (monitor.md, Dashboard). */
class DashboardBrowserTest {
    private static Path installed = Path.of("");

    @BeforeAll
    static void install(@TempDir Path scripts) throws Exception {
        BrowserScript.install(scripts);
        installed = scripts;
    }

    @Test
    void theDashboardShowsTheNetworkLive(@TempDir Path directory) throws Exception {
        try (TestNetwork testNetwork = new TestNetwork(directory, "local4", ALICE, BOB, CHARLIE, DAVE)) {
            Member alice = testNetwork.member(ALICE);
            Member bob = testNetwork.member(BOB);
            Member charlie = testNetwork.member(CHARLIE);
            Member dave = testNetwork.member(DAVE);
            for (Member member : List.of(alice, bob, charlie)) {
                testNetwork.start(member);
            }
            for (Member member : List.of(alice, bob, charlie)) {
                testNetwork.awaitAnswer(member);
            }
            testNetwork.startByzantine(dave, "equivocate");
            try (BrowserScript script = BrowserScript.start(installed, "network.js", alice)) {
                script.awaitRequest("vote");
                Rpc client = testNetwork.client(bob);
                for (String instance : List.of("one", "two", "three")) {
                    client.result("system.register", Map.of("instanceId", instance));
                }
                vote(client, "one", "<img src=x onerror=\"window.hit=1\">", "<script>window.hit=1</script>");
                vote(client, "one", "lunch", "soup");
                script.done();
                script.awaitRequest("decide");
                vote(client, "two", "lunch", "soup");
                script.done();
                script.awaitRequest("stop all others");
                for (Member member : List.of(bob, charlie, dave)) {
                    testNetwork.process(member).kill();
                }
                script.done();
                script.awaitRequest("stop the node");
                testNetwork.process(alice).kill();
                script.done();
                script.awaitRequest("start the node");
                testNetwork.start(alice);
                script.done();
                script.awaitSuccess();
            }
        }
    }

    private static void vote(Rpc client, String instance, String decision, String value) throws InterruptedException {
        client.result(
                "system.quorum.vote",
                Map.of("instanceId", instance, "decision", decision, "value", value, "totalInstances", 3));
    }

    @Test
    void theHistoryIsLimitedAndFormattedCorrectly(@TempDir Path directory) throws Exception {
        BrowserScript.runWithoutBrowser(directory, "history.test.mjs", List.of("history.js", "format.js"));
    }

    @Test
    void theHeadlineTellsConnectedVotingAndSigningApart(@TempDir Path directory) throws Exception {
        BrowserScript.runWithoutBrowser(directory, "verdict.test.mjs", List.of("verdict.js", "format.js"));
    }

    @Test
    void behindNginxTheDashboardAsksForATokenAndKeepsItInItsTabUntilItIsRevoked(@TempDir Path directory)
            throws Exception {
        Path token = directory.resolve("token");
        try (DevNode node = DevNode.start(directory, "--rpc-behind-proxy");
                Nginx nginx = Nginx.start(
                        directory,
                        new TestAuthority(directory, "ca").issue("EC"),
                        node.member().rpc())) {
            CommandResult created = CommandResult.of(
                    "token",
                    "create",
                    "viewer",
                    "--scope=read",
                    "--out=" + token,
                    "--rpc=" + node.client().url());
            assertThat(created.status()).as(created.toString()).isZero();
            String secret = Files.readString(token).strip();
            try (BrowserScript script = BrowserScript.start(installed, "token.js", nginx.url(), secret)) {
                script.awaitRequest("revoke the token");
                node.client().result("token.revoke", Map.of("name", "viewer"));
                script.done();
                script.awaitSuccess();
            }
            assertThat(node.process().out()).doesNotContain(secret);
        }
    }
}
