package io.quorate.system.nightly.applications;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.quorate.api.json.Json;
import io.quorate.apps.approvals.node.notify.TestReceiver;
import io.quorate.cli.CommandResult;
import io.quorate.network.LogCapture;
import io.quorate.network.http.TestAuthority;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.BrowserScript;
import io.quorate.system.support.Nginx;
import io.quorate.system.support.Programs;
import io.quorate.system.support.TestPorts;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import tools.jackson.databind.JsonNode;

/**
 * An approver's way from an invitation and a notification to a verified receipt, behind nginx with HTTPS (monitor.md,
 * With a passkey).
 */
class PasskeyBrowserTest {
    private static final String HOST = "node.example.org";
    private static final String RELEASE = "payments-2.4.0";

    @TempDir
    Path directory;

    /** Runs a line, in which a tilde stands for the test's directory, with further arguments that may have spaces. */
    private String succeed(String line, String... more) {
        CommandResult result = CommandResult.of(
                (config, keys, reload) -> {},
                Map.of("PATH", System.getenv("PATH")),
                false,
                Stream.concat(
                                Stream.of(line.split(" ", -1)).map(word -> word.replace("~", directory.toString())),
                                Stream.of(more))
                        .toArray(String[]::new));
        assertThat(result.status()).as("%s: %s", line, result).isZero();
        return result.out();
    }

    private static String at(InProcessCluster cluster, String member) {
        return " --rpc " + cluster.node(member).rpcUrl() + " --rpc-token-file " + cluster.tokenFile(member);
    }

    @Test
    void anInvitedApproverVotesWithAPasskeyAndTheReceiptVerifies() throws Exception {
        Path keygen = Programs.require("ssh-keygen", "apt-get install openssh-client");
        Path scripts = Files.createDirectory(directory.resolve("scripts"));
        BrowserScript.install(scripts);
        for (String name : List.of("art", "bea", "ci")) {
            String key = directory.resolve(name).toString();
            assertThat(Programs.run(
                                    directory,
                                    "",
                                    List.of(keygen.toString(), "-q", "-t", "ed25519", "-N", "", "-f", key))
                            .status())
                    .isZero();
        }
        // A gigabyte, which takes no room on the disk. Its length in bits needs more than 32 bits.
        try (RandomAccessFile release =
                new RandomAccessFile(directory.resolve(RELEASE + ".tar.gz").toFile(), "rw")) {
            release.setLength(1_000_000_007);
        }
        try (LogCapture log = new LogCapture(Logger.ROOT_LOGGER_NAME, Level.INFO);
                TestReceiver receiver = new TestReceiver();
                InProcessCluster cluster = InProcessCluster.in(directory)
                        .validators("acme", "bank")
                        .production()
                        .prepare()) {
            int port = TestPorts.free();
            Path webhooks = TestReceiver.file(directory, receiver.section("tickets", "standard"));
            cluster.start(
                    "acme",
                    Map.of(
                            "policies",
                            "bank/releases,bank/audits",
                            "rpc-behind-proxy",
                            "true",
                            "rpc-hosts",
                            HOST,
                            "webhooks-file",
                            webhooks.toString(),
                            "dashboard-url",
                            "https://" + HOST + ":" + port));
            cluster.start("bank");
            cluster.awaitBlocks(1);
            try (Nginx nginx = Nginx.start(
                    directory,
                    new TestAuthority(directory, "ca").issue("EC"),
                    cluster.node("acme").rpcPort(),
                    port)) {
                String link = succeed(
                                "token invite ann --url https://" + HOST + ":" + nginx.port() + at(cluster, "acme"))
                        .strip();
                assertThat(succeed("token list" + at(cluster, "acme")))
                        .contains("relay (unused invitation of acme/ann)");

                try (BrowserScript script = BrowserScript.start(scripts, "passkey.js", link, directory.toString())) {
                    script.awaitRequest("open a request");
                    assertThat(succeed("token list" + at(cluster, "acme"))).contains("relay (session of acme/ann)");
                    String pin = openRequests(cluster);
                    Files.writeString(directory.resolve("link.txt"), linkToRelease(receiver));
                    script.done();
                    script.awaitRequest("verify the receipt");
                    verify(cluster, pin, keygen);
                    script.done();
                    script.awaitRequest("add her passkeys to a policy");
                    openAmendment(cluster);
                    script.done();
                    script.awaitSuccess();
                }
                assertThat(succeed("token list" + at(cluster, "acme"))).startsWith("no tokens");
                assertThat(log.lines()).noneMatch(line -> line.contains(link.substring(link.indexOf('=') + 1)));
            }
        }
    }

    /** Returns the pin of the policy under which a release waits for ann. */
    private String openRequests(InProcessCluster cluster) throws InterruptedException {
        String bank = at(cluster, "bank") + " --chain " + cluster.genesisFile();
        String audits = publish("bank/audits --person acme/art=~/art.pub" + bank);
        succeed(
                "request audit-plan --ssh-key ~/ci --policy " + audits + bank,
                "--description",
                "The plan for next year's audits.");
        String pin = publish("bank/releases --person acme/ann=~/ann.keys --person bank/bea=~/bea.pub" + bank);
        String release = RELEASE + " --file ~/" + RELEASE + ".tar.gz --policy " + pin + bank;
        succeed(
                "request " + release
                        + " --ssh-key ~/ci --valid-until 30d --link https://git.example.org/payments/releases/2.4.0",
                "--description",
                "Release 2.4.0 of the payment gateway.\nAdds instant transfers, and fixes the rounding of refunds.");
        succeed(
                "approve " + release + " --ssh-key ~/bea --yes",
                "--comment",
                "Rebuilt from the tag; the digest matches.");
        cluster.assertSameChain();
        return pin;
    }

    private void openAmendment(InProcessCluster cluster) throws InterruptedException {
        String bank = at(cluster, "bank") + " --chain " + cluster.genesisFile();
        String pin = publish("bank/keys --person acme/ann=~/art.pub" + bank);
        succeed("policy amend --name passkeys --add-key acme/ann=~/ann.keys --accept-lock-risk --yes --ssh-key ~/ci"
                + " --policy " + pin + bank);
        cluster.assertSameChain();
    }

    private static String linkToRelease(TestReceiver receiver) throws InterruptedException {
        while (true) {
            JsonNode data = Json.read(receiver.next().body().getBytes(StandardCharsets.UTF_8))
                    .get("data");
            if (data.get("name").stringValue().equals(RELEASE)) {
                return data.get("url").stringValue();
            }
        }
    }

    private String publish(String policy) {
        String created =
                succeed("policy create --accept-lock-risk --requester bank/ci=~/ci.pub --yes --json --name " + policy);
        return Json.read(created.getBytes(StandardCharsets.UTF_8)).get("pin").stringValue();
    }

    private void verify(InProcessCluster cluster, String pin, Path keygen) throws Exception {
        assertThat(succeed("verify ~/" + RELEASE + ".receipt --request " + RELEASE + " --file ~/" + RELEASE
                        + ".tar.gz --export ~/audit --policy " + pin + " --chain " + cluster.genesisFile()))
                .startsWith("APPROVED")
                .contains("acme/ann", HOST);
        Path audit = directory.resolve("audit");
        Path statement;
        try (Stream<Path> files = Files.list(audit)) {
            statement = files.filter(file -> file.toString().endsWith("acme-ann-approve.txt"))
                    .findAny()
                    .orElseThrow();
        }
        Programs.Ran checked = Programs.run(
                directory,
                Files.readString(statement),
                List.of(
                        keygen.toString(),
                        "-Y",
                        "verify",
                        "-f",
                        audit.resolve("allowed_signers").toString(),
                        "-n",
                        "quorate-vote",
                        "-I",
                        "acme/ann",
                        "-s",
                        statement + ".sig"));
        assertThat(checked.status()).as(checked.toString()).isZero();
    }
}
