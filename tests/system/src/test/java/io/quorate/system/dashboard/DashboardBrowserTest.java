package io.quorate.system.dashboard;

import static io.quorate.crypto.keystore.DevelopmentKeys.DAVE;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.quorate.api.application.Applications;
import io.quorate.api.genesis.DevelopmentChains;
import io.quorate.api.json.Json;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.cli.CommandResult;
import io.quorate.network.LogCapture;
import io.quorate.network.http.TestAuthority;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.BrowserScript;
import io.quorate.system.support.ByzantineNode;
import io.quorate.system.support.ChildJava;
import io.quorate.system.support.Nginx;
import io.quorate.system.support.NodeProcess;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.TestPorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import tools.jackson.databind.node.ObjectNode;

/** The dashboard in a real browser, on real nodes (monitor.md, Dashboard). */
class DashboardBrowserTest {
    private static Path installed = Path.of("");

    @BeforeAll
    static void install(@TempDir Path scripts) throws Exception {
        BrowserScript.install(scripts);
        installed = scripts;
    }

    /** The end of an epoch would take the slashed validator out of the set, at any point of the script. */
    private static String local4InOneEpoch(Path directory) throws IOException {
        ObjectNode genesis = (ObjectNode) Json.read(DevelopmentChains.bytes("local4"));
        genesis.put("time", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())
                .put("epochDuration", "1h");
        return Files.writeString(directory.resolve("local4.json"), genesis.toString())
                .toString();
    }

    @Test
    void theDashboardShowsTheNetworkLive(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .developmentChain(local4InOneEpoch(directory))
                .prepare()) {
            Map<String, String> settings = new TreeMap<>(TestPorts.fixed());
            settings.put("uplink", "100");
            String url = cluster.start("alice", settings).rpcUrl() + "/";
            Path receipt = directory.resolve("block.receipt");
            List.of("bob", "charlie", "dave").forEach(cluster::start);
            try (BrowserScript script = BrowserScript.start(installed, "network.js", url, receipt.toString())) {
                script.awaitRequest("stop dave");
                cluster.stop("dave");
                Rpc client = new Rpc(cluster.node("bob"));
                for (String instance : List.of("one", "two", "three")) {
                    client.result("system.register", Map.of("instanceId", instance));
                }
                script.done();

                script.awaitRequest("vote");
                vote(client, "one", "<img src=x onerror=\"window.hit=1\">", "<script>window.hit=1</script>");
                vote(client, "one", "lunch", "soup");
                script.done();

                script.awaitRequest("decide");
                vote(client, "two", "lunch", "soup");
                script.done();

                script.awaitRequest("let dave equivocate");
                ByzantineNode dave = ByzantineNode.start(cluster, DAVE, "equivocate");
                try {
                    script.done();
                    script.awaitRequest("stop all others");
                } finally {
                    dave.close();
                }
                cluster.stop("bob");
                cluster.stop("charlie");
                script.done();

                script.awaitRequest("stop the node");
                cluster.stop("alice");
                script.done();

                script.awaitRequest("start the node");
                cluster.start("alice", settings);
                script.done();
                script.awaitSuccess();
            }
            CommandResult verified = CommandResult.of(
                    "verify",
                    receipt.toString(),
                    "--chain",
                    cluster.genesisFile().toString());
            assertThat(verified.out()).as("%s", verified).contains("proven");
        }
    }

    @Test
    void aReaderReachesEveryEntryAndNoRefreshDisturbsThem(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster =
                        InProcessCluster.in(directory).developmentChain("dev").start();
                BrowserScript script = BrowserScript.start(
                        installed, "reading.js", cluster.node("alice").rpcUrl() + "/")) {
            script.awaitSuccess();
        }
    }

    @Test
    void anAuditorChecksReceiptsAndAnExportOffline(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).developmentChain("dev").start()) {
            String url = cluster.node("alice").rpcUrl();
            String genesis =
                    Path.of("../../config/chains/dev.json").toAbsolutePath().toString();
            String export = directory.resolve("orders.export").toString();
            try (BrowserScript script = BrowserScript.start(installed, "auditor.js", url + "/", genesis, export)) {
                script.awaitRequest("export");
                CommandResult exported = CommandResult.of("log", "export", "orders", "--out", export, "--rpc", url);
                assertThat(exported.status()).as("%s", exported).isZero();
                script.done();
                script.awaitSuccess();
            }
        }
    }

    @Test
    void onlyWhatCannotBeSeenIsReplaced(@TempDir Path directory) throws Exception {
        BrowserScript.runWithoutBrowser(directory, "unseen.test.mjs", List.of("unseen.js"));
    }

    @Test
    void theDashboardWorksWithoutAnyApplication(@TempDir Path directory) throws Exception {
        // Java looks for a resource on the boot class path first, so this empty list hides that of the program.
        Path list = directory.resolve(Applications.LIST);
        Files.createDirectories(list.getParent());
        Files.createFile(list);
        int port = TestPorts.free();
        try (NodeProcess process = NodeProcess.start(
                List.of("env", "JDK_JAVA_OPTIONS=-Xbootclasspath/a:" + directory),
                directory,
                "node",
                ChildJava.MAIN,
                List.of("--chain=dev", "--tmp", "--port=0", "--rpc-port=" + port))) {
            Rpc node = new Rpc(port, process);
            node.awaitHeight(1);
            String secret = "invitation";
            String sha256 = HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(secret.getBytes(StandardCharsets.UTF_8)));
            long expiry = Instant.now().plus(Duration.ofDays(1)).toEpochMilli();
            node.result(
                    "token.invite", Map.of("name", "ann", "sha256", sha256, "person", "ann", "expiresMillis", expiry));
            try (BrowserScript script = BrowserScript.start(
                    installed, "platform.js", "http://localhost:" + port + "/#invitation=" + secret)) {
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
    void anApproverVotesAndWithdrawsWithSshKeygenAndHostileTextsStayText(@TempDir Path directory) throws Exception {
        Path keygen = Programs.require("ssh-keygen", "apt-get install openssh-client");
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("acme", "bank")
                .production()
                .prepare()) {
            cluster.start("acme", Map.of("policies", "bank/releases"));
            cluster.start("bank");
            cluster.awaitBlocks(1);
            for (String name : List.of("ann", "art", "bea", "ben", "ci")) {
                Path key = directory.resolve(name);
                Programs.Ran made = Programs.run(
                        directory,
                        "",
                        List.of(keygen.toString(), "-q", "-t", "ed25519", "-N", "", "-f", key.toString()));
                assertThat(made.status()).as(made.toString()).isZero();
            }
            try (BrowserScript script = BrowserScript.start(
                    installed,
                    "requests.js",
                    cluster.node("acme").rpcUrl() + "/",
                    cluster.tokenFile("acme").toString(),
                    cluster.node("bank").rpcUrl() + "/",
                    cluster.tokenFile("bank").toString(),
                    directory.toString(),
                    cluster.genesis().chain().hash().toHex())) {
                script.awaitRequest("wait for both nodes");
                cluster.assertSameChain();
                script.done();
                script.awaitRequest("execute one proposal and open another");
                Action.Builder stake = Action.newBuilder();
                stake.getSetStakeBuilder().setMember("bank").setStake(5);
                Action.Builder interval = Action.newBuilder();
                interval.getSetParametersBuilder().getParametersBuilder().setBlockIntervalMillis(1_000);
                cluster.govern(stake.build(), interval.build());
                stake.getSetStakeBuilder().setStake(7);
                cluster.request(
                        "bank",
                        OwnerAction.newBuilder()
                                .setApprove(cluster.proposal(stake.build()))
                                .build());
                script.done();
                script.awaitSuccess();
            }
        }
    }

    @Test
    void theHistoryIsLimitedAndFormattedCorrectly(@TempDir Path directory) throws Exception {
        BrowserScript.runWithoutBrowser(directory, "history.test.mjs", List.of("history.js", "format.js"));
    }

    @Test
    void thePageSaysOnlyWhatTheNodeKnows(@TempDir Path directory) throws Exception {
        BrowserScript.runWithoutBrowser(
                directory,
                "verdict.test.mjs",
                List.of("verdict.js", "participation.js", "dom.js", "patch.js", "format.js"));
    }

    @Test
    void behindNginxTheDashboardAsksForATokenAndKeepsItInItsTabUntilItIsRevoked(@TempDir Path directory)
            throws Exception {
        Path token = directory.resolve("token");
        Rpc node = new Rpc(TestPorts.free());
        try (LogCapture log = new LogCapture(Logger.ROOT_LOGGER_NAME, Level.INFO);
                InProcessCluster cluster = InProcessCluster.in(directory)
                        .developmentChain("dev")
                        .setting("rpc-port", String.valueOf(node.url().getPort()))
                        .setting("rpc-behind-proxy", "true")
                        .start();
                Nginx nginx = Nginx.start(
                        directory,
                        new TestAuthority(directory, "ca").issue("EC"),
                        cluster.node("alice").rpcPort())) {
            CommandResult created = CommandResult.of(
                    "token", "create", "viewer", "--scope=read", "--out=" + token, "--rpc=" + node.url());
            assertThat(created.status()).as(created.toString()).isZero();
            String secret = Files.readString(token).strip();
            try (BrowserScript script = BrowserScript.start(installed, "token.js", nginx.url(), secret)) {
                script.awaitRequest("revoke the token");
                node.result("token.revoke", Map.of("name", "viewer"));
                script.done();
                script.awaitSuccess();
            }
            assertThat(log.lines()).noneMatch(line -> line.contains(secret));
        }
    }
}
