package io.quorate.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.Await;
import io.quorate.system.support.Cli;
import io.quorate.system.support.NodeProcess;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * compatibility.md, Fixtures: this build reads what each release wrote. The script {@code record} says what that is.
 */
@ParameterizedClass
@ValueSource(strings = {"0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0"})
class CompatibilityTest {
    private static final String CHAIN = " --chain DIR/genesis.json";

    private final Path archive;
    private final boolean hasLog;
    private final boolean hasExportAndBackup;
    private final boolean hasPrivateLogAndModule;

    /** The options of whatever executes the chain's blocks. */
    private final String rules;

    @TempDir
    private Path directory = Path.of("");

    CompatibilityTest(String release) {
        archive = Path.of("src", "test", "compatibility", release + ".tar.gz");
        int minor = Integer.parseInt(release.split("\\.", -1)[1]);
        hasLog = minor >= 4;
        hasExportAndBackup = minor >= 5;
        hasPrivateLogAndModule = minor >= 8;
        rules = hasPrivateLogAndModule ? CHAIN + " --module DIR/metered.jar" : CHAIN;
    }

    @BeforeEach
    void unpack() throws Exception {
        Programs.Ran ran =
                Programs.run(directory, "", Cli.words(directory, "tar --no-same-owner -C DIR -xzf " + archive));
        assertThat(ran.status()).as(ran.toString()).isZero();
    }

    @Test
    void itsReceiptsAreValid() throws IOException {
        assertThat(Cli.succeed(directory, "verify DIR/transaction.receipt" + CHAIN))
                .contains("was executed and succeeded");
        assertThat(Cli.succeed(directory, "verify DIR/value.receipt" + CHAIN)).contains("before-kill", "two");
        assertApproved("approval.receipt", "approved");
        if (hasLog) {
            assertThat(Cli.succeed(directory, "verify DIR/log.receipt" + CHAIN)).contains("placed", "shipped");
            assertThat(Cli.succeed(directory, "verify DIR/agreed.receipt" + CHAIN))
                    .contains("@orders");
        }
        if (hasExportAndBackup) {
            assertThat(Cli.succeed(directory, "verify DIR/log.export" + CHAIN))
                    .containsSubsequence("placed", "shipped");
        }
        if (hasPrivateLogAndModule) {
            assertThat(Cli.succeed(directory, "verify DIR/sealed.receipt" + CHAIN))
                    .contains("entries 1 to 2", "encrypted")
                    .doesNotContain("EUR");
            assertThat(Cli.succeed(directory, "verify DIR/disclosed.receipt --json" + CHAIN))
                    .contains("120 EUR", "order-18", "reminder");
            assertThat(Cli.succeed(directory, "verify DIR/disclosed.export" + CHAIN))
                    .containsSubsequence("950 EUR", "120 EUR");
            assertThat(Cli.succeed(directory, "verify DIR/metered.receipt" + CHAIN))
                    .contains("match 18");
        }
    }

    @Test
    void itsSnapshotSigningHistoryAndBackupAreImported() {
        Cli.succeed(directory, "snapshot import --base-path DIR/restored --in DIR/state.snapshot" + rules);
        Cli.succeed(directory, "key protection import --base-path DIR/data --in DIR/history.json" + CHAIN);

        assertThat(Cli.succeed(directory, "verify --base-path DIR/restored" + rules))
                .startsWith("valid: ");
        if (hasExportAndBackup) {
            String restore = "key restore --in DIR/node.backup --dir DIR/new --passphrase-file DIR/passphrase";
            assertThat(Cli.succeed(directory, restore)).contains("disabled  monitor", "disabled  shop");
            assertThat(directory.resolve("new/data/tokens")).isDirectoryNotContaining("glob:**.json");
            for (String file : List.of("node.toml", "genesis.json", "data/keystore/consensus.json")) {
                assertThat(directory.resolve("new").resolve(file)).hasSameBinaryContentAs(directory.resolve(file));
            }
        }
        if (hasPrivateLogAndModule) {
            for (String file : List.of("issuers.toml", "data/keystore/reader.json")) {
                assertThat(directory.resolve("new").resolve(file)).hasSameBinaryContentAs(directory.resolve(file));
            }
        }
    }

    @Test
    void itsValidatorContinuesTheChainAndANewNodeExecutesAllBlocks() throws Exception {
        assertThat(Cli.succeed(directory, "verify --base-path DIR/data" + rules))
                .startsWith("valid: ");
        String keys = " --base-path DIR/follower --passphrase-file DIR/passphrase";
        Cli.succeed(directory, "key generate --purpose node" + keys);
        int peers = TestPorts.free();
        String reserved = "/ip4/127.0.0.1/tcp/" + peers + "/p2p/"
                + Cli.succeed(directory, "key inspect --base-path DIR/follower")
                        .replaceFirst("(?s).*(12D3KooW\\w+).*", "$1");
        int rpc = TestPorts.free();
        String monitor = " --rpc http://127.0.0.1:" + rpc + " --rpc-token-file DIR/monitor.token";
        String operator = monitor.replace("monitor.token", "data/rpc-token");
        try (NodeProcess validator = start(
                "validator", "--config DIR/node.toml --port 0 --reserved-nodes " + reserved + " --rpc-port " + rpc)) {
            awaitSuccess(validator, "kv get validator-1/before-stop" + monitor);
            assertThat(Cli.succeed(directory, "kv get validator-1/before-stop" + monitor))
                    .contains("one");
            assertThat(Cli.succeed(directory, "kv get validator-1/before-kill" + monitor))
                    .contains("two");
            if (hasLog) {
                assertThatTheLogContinues(new Rpc(rpc));
            }
            if (hasPrivateLogAndModule) {
                assertThatThePrivateLogContinues(new Rpc(rpc));
                assertThat(Cli.succeed(directory, "call metered \"match\\u002019\"" + operator))
                        .contains("19 order");
            }
            String signed = " later --file DIR/app.bin --passphrase-file DIR/passphrase" + policy() + CHAIN + operator
                    + " --key-file DIR/approver/keystore/";
            Cli.succeed(directory, "request" + signed + "security.json");
            Cli.succeed(directory, "approve" + signed + "security.json --yes");
            // Only the amendment has given this key a vote.
            Cli.succeed(directory, "approve" + signed + "audit.json --yes");

            String address = validator.out().replaceFirst("(?s).*?listening on (\\S+).*", "$1");
            int port = TestPorts.free();
            try (NodeProcess follower = start(
                    "follower",
                    "--listen-addr 127.0.0.1 --port " + peers + keys + " --rpc-port " + port + " --bootnodes " + address
                            + rules)) {
                long height = Rpc.JSON
                        .readTree(Cli.succeed(directory, "kv put last three --json" + operator))
                        .required("height")
                        .asLong();
                for (String request : List.of("approved", "later")) {
                    awaitSuccess(
                            follower,
                            "receipt --request " + request + policy() + " --out DIR/" + request
                                    + ".receipt --min-height " + height
                                    + " --rpc-token-file DIR/follower/rpc-token --rpc http://127.0.0.1:" + port);
                    assertApproved(request + ".receipt", request);
                }
            }
        }
    }

    /** The tokens keep their scopes and keys, and the log remembers its ids and its agreed state. */
    private void assertThatTheLogContinues(Rpc node) throws Exception {
        Rpc shop = node.with(token("shop"));
        JsonNode repeated = shop.result("log.append", Map.of("log", "@orders", "data", "shipped", "id", "second"));
        assertThat(repeated.required("outcome").asString()).isEqualTo("repeated");

        JsonNode agreement = shop.result("log.agreement", Map.of("log", "@orders"));
        assertThat(agreement.requiredAt("/agreed/index").asLong()).isEqualTo(1);
        Map<String, Object> state = Map.of("log", "@orders", "index", 2, "digest", "02".repeat(32));
        assertThat(shop.answer("log.attest", state).toString()).contains("error", "scope");
        JsonNode attested = node.with(token("copy")).result("log.attest", state);
        assertThat(attested.required("outcome").asString()).isEqualTo("agreed");

        JsonNode appended = shop.result("log.append", Map.of("log", "@orders", "data", "paid"));
        assertThat(appended.required("index").asLong()).isEqualTo(3);
    }

    /** The node still decrypts, for a JWT too, and the log remembers its keys and its producer. */
    private void assertThatThePrivateLogContinues(Rpc node) throws Exception {
        Rpc billing = node.with(token("billing"));
        Map<String, Object> opening = Map.of("log", "+invoices", "producer", "importer", "session", "02".repeat(16));
        assertThat(billing.result("log.openProducer", opening)
                        .required("lastSequence")
                        .asLong())
                .isEqualTo(10);
        JsonNode appended =
                billing.result("log.append", Map.of("log", "+invoices", "data", "7 EUR", "entryKey", "order-17"));
        assertThat(appended.required("index").asLong()).isEqualTo(3);

        Rpc auditor = node.with(token("auditor"));
        assertThat(auditor.result("log.read", Map.of("log", "validator-1/+invoices", "entryKey", "order-17"))
                        .toString())
                .containsSubsequence("950 EUR", "7 EUR")
                .doesNotContain("120 EUR");
        assertThat(auditor.answer("log.read", Map.of("log", "@orders")).toString())
                .contains("error", "scope");
    }

    private Optional<String> token(String name) throws IOException {
        return Optional.of(Files.readString(directory.resolve(name + ".token")).strip());
    }

    private void assertApproved(String receipt, String request) throws IOException {
        assertThat(Cli.succeed(
                        directory,
                        "verify DIR/" + receipt + policy() + " --max-age 36500d --file DIR/app.bin --request " + request
                                + CHAIN))
                .startsWith("APPROVED");
    }

    /** The pin is that of the first version, so each verification also checks the amendment. */
    private String policy() throws IOException {
        return " --policy " + Files.readString(directory.resolve("pin")).strip();
    }

    private NodeProcess start(String name, String options) throws IOException {
        return NodeProcess.start(
                directory, name, Cli.words(directory, options + " --prometheus-port 0 --exit-with-parent"));
    }

    private void awaitSuccess(NodeProcess node, String line) throws InterruptedException {
        Await.until(line, () -> Cli.run(directory, line) + "\n" + node, () -> {
            assertThat(node.isAlive()).as(node::toString).isTrue();
            return Cli.run(directory, line).status() == 0;
        });
    }
}
