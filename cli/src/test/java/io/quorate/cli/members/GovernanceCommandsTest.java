package io.quorate.cli.members;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.quorate.api.json.Json;
import io.quorate.crypto.hash.Sha256;
import io.quorate.network.LogCapture;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.rpc.CounterModule;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** membership.md: three members govern their network, in which any two are a quorum. The last test changes the set. */
@Tag("full")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GovernanceCommandsTest {
    @TempDir
    private static Path directory = Path.of("");

    private static InProcessCluster cluster;
    private static MemberCommandLines net;
    private static LogCapture log;

    @BeforeAll
    static void start() throws Exception {
        log = new LogCapture("quorate.governance", Level.INFO);
        cluster = InProcessCluster.in(directory)
                .shortIntervals()
                .validators("a", "b", "c")
                .absent("c")
                .start();
        cluster.start("c", Map.of("halt-height", "1000000"));
        cluster.awaitBlocks(3);
        net = new MemberCommandLines(cluster, directory);
    }

    @AfterAll
    static void stop() {
        cluster.close();
        log.close();
    }

    private static String field(String line, String pointer) {
        return Json.read(net.output(line + " --json").getBytes(StandardCharsets.UTF_8))
                .at(pointer)
                .asString();
    }

    /** Proposes as a, and approves as b. */
    private static String pass(String actions) {
        String id = field("proposal new +a @a " + actions, "/id");
        return net.output("proposal approve +b @b " + id);
    }

    /** Generates a key in a keystore of its own, writes its proof to DIR/NAME-proof.json, and returns the key. */
    private static String provenKey(String name, String purpose, String options) {
        String key = field(
                "key generate --no-passphrase --base-path DIR/spare --name " + name + " --purpose " + purpose,
                "/publicKey");
        net.output("member prove-key --key-file DIR/spare/keystore/" + name + ".json --out DIR/" + name + "-proof.json "
                + options);
        return key;
    }

    private static String ownerOf(String member) {
        return field("member show @a " + member, "/member/owner");
    }

    @Test
    void aKeyIsAddedWithAProofFromItsHostAndRevokedByAnOfflineOwner() {
        String key = provenKey("leaked", "operator", "--role operator --member b --owner " + ownerOf("b"));
        assertThat(net.error("member add-key DIR/leaked-proof.json +a @a")).contains("the proof is for member b");
        net.output("member add-key DIR/leaked-proof.json +b @a");
        assertThat(net.output("member show b @a")).contains("operator   " + key);
        String write = "kv put b/colour blue --key-file DIR/spare/keystore/leaked.json @a";
        net.output(write);

        net.output("member revoke-key " + key + " --member b --out DIR/request.json @a");
        assertThat(net.error("member submit DIR/request.json @a")).contains("is not signed");
        String sign = "member sign DIR/request.json --owner-key DIR/owners/b.json --out DIR/signed.json";
        assertThat(net.error(sign)).contains("nothing was signed");
        assertThat(net.error(sign + " --yes --chain local")).contains("which is not local");
        assertThat(directory.resolve("signed.json")).doesNotExist();
        assertThat(net.run(sign + " --yes --chain DIR/genesis.json").err())
                .contains("of member b", "revoke key " + key);
        net.output("member submit DIR/signed.json @a");

        assertThat(net.error(write)).contains("KEY_REVOKED");
        assertThat(net.error("member submit DIR/signed.json @a")).contains("WRONG_SEQUENCE");
        assertThat(log.lines()).anyMatch(line -> line.endsWith("operator key " + key + " of member b was revoked"));
    }

    @Test
    void anOwnerIsShownTheRequestAndAskedBeforeItIsSigned() {
        String command = "member set-addresses /dns4/elsewhere.example/tcp/1 --owner-key DIR/owners/c.json @c";

        assertThat(net.error(command))
                .containsSubsequence(
                        "of member c", "on chain", "/dns4/elsewhere.example/tcp/1", "[y/N]", "in a script, pass --yes");
        assertThat(net.error("proposal new --expel b --owner-key DIR/owners/c.json @c"))
                .containsSubsequence("expel member b", "[y/N]");
        assertThat(net.output("member show c @c")).doesNotContain("elsewhere");

        assertThat(net.run(command + " --yes --json").err())
                .contains("/dns4/elsewhere.example/tcp/1")
                .doesNotContain("[y/N]");
        assertThat(net.output("member show c @c")).contains("elsewhere");
    }

    @Test
    void anOperatorKeyCannotSignForTheOwner() {
        assertThat(net.error("validator leave --owner-key DIR/nodes/a/keystore/operator.json @a"))
                .contains("is not the owner key of member a");
    }

    @Test
    void aQuorumChangesAParameterAndAQuota() throws Exception {
        String opened =
                net.output("proposal new --set block-interval=150ms --module-settings kv={\"maxKeys\":77} +a @a");
        String id = opened.lines().findFirst().orElseThrow().substring("proposal ".length());
        assertThat(net.output("proposal show @c " + id))
                .contains(
                        "set block-interval=150ms",
                        "\"maxKeys\":\"77\"",
                        "approved: a\n",
                        "missing:  b, c\n",
                        "power 100, quorum 200");
        assertThat(net.output("proposal list @c")).contains(id, "set block-interval=150ms");

        assertThat(net.output("proposal approve +b @b " + id)).contains("status:   executed");

        assertThat(net.error("proposal approve +c @b " + id)).contains("was executed already");
        net.awaitOutput("proposal parameters @c", "^block-interval +150ms$");
        assertThat(net.output("proposal parameters @c")).contains("\"maxKeys\":\"77\"");
        assertThat(log.lines()).anyMatch(line -> line.endsWith("member b approved proposal " + id));
    }

    @Test
    void aProposalKeepsTheSettingsThatItOmitsAndCannotUndoAnotherOneUnnoticed() {
        String first = field("proposal new --module-settings kv={\"max_bytes\":5000000} +a @a", "/id");
        assertThat(net.error("proposal new --module-settings kv={\"max_bytes\":5000000} +b @a"))
                .contains("has the same actions", "quorate proposal approve " + first);
        String rival = "proposal new --module-settings kv={\"maxKeys\":88} +a @a";
        assertThat(net.error(rival)).contains(first, "would undo the other", "--force");
        // With the same power, the one that expires later comes first.
        String second = field(rival + " --force --expires-in 1h", "/id");
        assertThat(net.error("proposal approve +b @a " + second)).contains(first, "would undo the other");
        net.output("proposal approve " + second + " --force --member b --out DIR/late.json @a");

        assertThat(net.run("proposal approve +b @a " + first).err())
                .containsPattern("kv: changes maxBytes from \\d+ to 5000000");

        assertThat(net.output("proposal show @a " + second)).contains("changes maxBytes from 5000000 to", "may undo");
        assertThat(net.error("proposal approve +b @a " + second))
                .contains("changes maxBytes from 5000000 to", "--force");
        net.output("member sign DIR/late.json --owner-key DIR/owners/b.json --out DIR/late-signed.json --yes");
        assertThat(net.error("member submit DIR/late-signed.json @a")).contains("may undo");

        String again = field("proposal new --module-settings kv={\"maxKeys\":88} +a @a", "/id");
        assertThat(net.output("proposal approve +b @a " + again))
                .contains("executed", "\"maxKeys\":\"88\"", "\"maxBytes\":\"5000000\"");
        assertThat(net.output("proposal approve --force +b @a " + second)).contains("status:   executed");
    }

    @Test
    void aWithdrawnProposalIsGoneAndOneThatWouldFailIsNotMade() {
        String withdrawn = field("proposal new --expel c +a @a", "/id");
        net.output("proposal withdraw +a @a " + withdrawn);
        assertThat(net.error("proposal approve +b @a " + withdrawn)).contains("there is no proposal");

        assertThat(net.error("proposal new --set-stake nobody=1 --force +a @a"))
                .contains("nothing was approved", "UNKNOWN_MEMBER");
    }

    @Test
    void aHaltHeightAndAnApprovedUpgradeAreShown() throws Exception {
        assertThat(net.output("status @c")).containsPattern("halt .*1000000");
        assertThat(net.output("status @a")).doesNotContain("halt", "upgrade");
        Path jar = CounterModule.jar(directory);

        assertThat(
                        pass(
                                "--upgrade count --at 2100-01-01T00:00:00Z --module DIR/counter.jar --module-settings counter=5"))
                .contains(
                        "module counter version 1, jar SHA-256 " + Sha256.hash(Files.readAllBytes(jar)),
                        "settings \"5\"");

        assertThat(net.output("status @b"))
                .contains(
                        "upgrade     count begins with the first epoch after 2100-01-01T00:00:00Z",
                        "counter version 1",
                        "not ready: a, b, c",
                        "this node is not ready");
        cluster.await(
                "the metric is there",
                () -> cluster.node("b").node().scrape().contains("upgrade_ready{member=\"c\"} 0"));
        assertThat(cluster.node("b").node().scrape()).contains("upgrade_time_seconds{name=\"count\"} 4.1024448E9");
        assertThat(log.lines())
                .anyMatch(line -> line.startsWith("upgrade count begins") && line.endsWith("not ready: a, b, c"));
        assertThat(net.output("diagnose @b")).containsPattern("low +this node is not ready for upgrade count");

        assertThat(net.error("proposal new --upgrade second --at 0s --force +a @a"))
                .contains("nothing was approved", "UPGRADE_PENDING", "cancel it first");

        pass("--cancel-upgrade count");

        assertThat(net.output("status @b")).doesNotContain("upgrade");
        cluster.await(
                "the metric is gone", () -> !cluster.node("b").node().scrape().contains("upgrade_ready{"));
        assertThat(net.output("diagnose @b")).doesNotContain("upgrade");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aQuorumReplacesAnOwnerKeyAdmitsOneMemberAndExpelsAnother() throws Exception {
        String owner = provenKey("c-owner", "owner", "--role owner --member c");
        assertThat(pass("--replace-owner DIR/c-owner-proof.json")).contains("replace the owner key of c by " + owner);
        assertThat(net.error("validator leave +c @b")).contains("was revoked");

        net.output(
                "member new --no-passphrase --name d --dir DIR --owner-key DIR/owners/d.json --base-path DIR/nodes/d");
        assertThat(pass("--admit DIR/d.json --stake 100")).contains("admit member d with stake 100");
        cluster.start("d");
        assertThat(net.output("validator join --base-path DIR/nodes/d --no-passphrase @a"))
                .containsPattern("is active from epoch \\d+");
        net.awaitOutput("member list @d", "^d +active +active +100 +100 ");

        String expel = field("proposal new --expel c +a @a", "/id");
        assertThat(net.output("proposal approve +b @a " + expel)).contains("missing:  c, d");
        net.output("proposal approve +d @a " + expel);

        assertThat(net.error("kv put c/colour red --key-file DIR/nodes/c/keystore/operator.json @a"))
                .contains("expelled");
        net.awaitOutput("validator status @d", "^epoch \\d+, power 300,");
        assertThat(net.output("member list @d")).containsPattern("(?m)^c +expelled ");
        assertThat(log.lines()).anyMatch(line -> line.endsWith("member c was expelled"));

        // The node's key is an operator key, and the stake is under the owner's.
        String rotated = field("key rotate @d", "/publicKey");
        net.awaitOutput("member show d @a", "^consensus +" + rotated + "$");
        String replaced = provenKey("d-votes", "consensus", "--role consensus --member d --owner " + ownerOf("d"));
        net.output("member replace-consensus-key DIR/d-votes-proof.json +d @a");
        net.awaitOutput("status @d", "a validator without its key");
        assertThat(net.output("member show d @d")).contains(replaced);

        net.output("validator leave +d @a");
        net.awaitOutput("validator status @a", "^epoch \\d+, power 200,");
    }
}
