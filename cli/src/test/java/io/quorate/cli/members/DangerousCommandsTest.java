package io.quorate.cli.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.genesis.MemberFileFormat;
import io.quorate.api.json.Json;
import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestMember;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class DangerousCommandsTest {
    /** Of three validators one is down, so the chain needs both of the others. */
    @Test
    void whatWouldHaltTheChainIsRefusedWithoutForce(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("a", "b", "c")
                .absent("c")
                .start()) {
            MemberCommandLines net = new MemberCommandLines(cluster, directory);
            net.output("key generate --purpose consensus --no-passphrase --base-path DIR/spare");
            String owner = cluster.keys("b").owner().publicKey().address().toHex();
            net.output(
                    "member prove-key --key-file DIR/spare/keystore/consensus.json --role consensus --member b --out DIR/proof.json --owner "
                            + owner);
            assertThat(net.run("validator leave --member b --out DIR/request.json @a")
                            .err())
                    .contains("warning: this could halt");
            net.output("member sign DIR/request.json --out DIR/signed.json +b");

            for (String line : List.of(
                    "validator leave +b",
                    "member submit DIR/signed.json",
                    "member replace-consensus-key DIR/proof.json +b",
                    "proposal new --expel b +a",
                    "proposal new --set-stake c=101 +a",
                    "peers ban b",
                    "peers ban "
                            + cluster.node("b").address().peer().orElseThrow().text())) {
                assertThat(net.error(line + " @a"))
                        .contains("nothing was changed: this could halt the chain", "add --force");
            }

            CommandResult forced = net.run("proposal new --expel b +a @a --force --json");
            assertThat(forced.err()).contains("warning: this could halt the chain");
            String id = Json.read(forced.out().getBytes(StandardCharsets.UTF_8))
                    .path("id")
                    .asString();
            assertThat(net.error("proposal approve " + id + " +b @a")).contains("this could halt the chain");
            net.output("proposal new --expel c +a @a");
            assertThat(net.output("peers bans @a")).contains("no bans");
        }
    }

    /** Of four validators one is down, and another is leaving when the epoch ends. */
    @Test
    void theLastToleratedFaultIsNotTakenAwayUnasked(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("a", "b", "c", "d")
                .absent("d")
                .genesis(json -> json.put("epochDuration", "24h"))
                .start()) {
            MemberCommandLines net = new MemberCommandLines(cluster, directory);
            net.output("validator leave +c @a");
            assertThat(net.error("peers ban c @a")).contains("nothing was changed", "without c, d", "add --force");

            // The id of any node of a member bans the member, even if that node is not connected.
            for (String purpose : List.of("node", "operator", "consensus")) {
                net.output("key generate --no-passphrase --base-path DIR/spare --purpose " + purpose);
            }
            Path key = directory.resolve("spare/keystore/node.json");
            net.output("member prove-key --key-file " + key + " --role node --member b --out DIR/proof.json --owner "
                    + cluster.keys("b").owner().publicKey().address().toHex());
            net.output("member add-key DIR/proof.json +b @a");
            String spare = net.output("key inspect --base-path DIR/spare").replaceAll("(?s).*(12D3\\w+).*", "$1");
            assertThat(net.error("peers ban " + spare + " @a")).contains("nothing was changed", "without b, d");
            assertThat(net.output("peers bans @a")).contains("no bans");

            Instant earliest = Instant.now().plus(Duration.ofHours(71));
            String proposed = net.output("proposal new --upgrade usual --protocol-version 2 +a @a");
            assertThat(Instant.parse(proposed.replaceAll("(?s).*first epoch after (\\S+Z).*", "$1")))
                    .isAfter(earliest);
            String hurried = "proposal new --upgrade hurried --at 23h --protocol-version 2 +a @a";
            assertThat(net.error(hurried)).contains("stops each validator that is not ready", "add --force");
            String id = Json.read(net.output(hurried + " --force --json").getBytes(StandardCharsets.UTF_8))
                    .path("id")
                    .asString();
            assertThat(net.error("proposal approve " + id + " +b @a")).contains("24h after the last approval");
        }
    }

    private static CommandResult run(InProcessCluster cluster, String member, String line) {
        return CommandResult.of((line + " --rpc " + cluster.node("a").rpcUrl() + " --rpc-token-file "
                        + cluster.tokenFile("a")
                        + (line.startsWith("proposal") ? " --yes --owner-key " + cluster.ownerKeyFile(member) : ""))
                .split(" "));
    }

    private static void assertTooShort(CommandResult result, String least) {
        assertThat(result.status()).as(result.toString()).isOne();
        assertThat(result.err()).contains("nothing was changed", "--set epoch-duration=" + least, "add --force");
    }

    /** Makes a proposal, and withdraws it, so that it conflicts with no later one. */
    private static void assertHarmless(InProcessCluster cluster, String line) {
        CommandResult result = run(cluster, "a", line);
        assertThat(result.status()).as(result.toString()).isZero();
        assertThat(result.err()).doesNotContain("stop all writes");
        assertThat(run(cluster, "a", "proposal withdraw " + result.out().split("\\s+", -1)[1])
                        .status())
                .isZero();
    }

    /** guarantees.md, Fault tolerance. */
    @Test
    void parametersThatMakeEpochsTooShortAreRefusedWithoutForce(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("a", "b", "c", "d")
                .production()
                .start()) {
            String propose = "proposal new --set epoch-duration=";
            assertTooShort(run(cluster, "a", propose + "30s"), "1m");
            assertTooShort(run(cluster, "a", propose + "1m --set block-interval=1m"), "2m");
            assertHarmless(cluster, propose + "1m");

            CommandResult forced = run(cluster, "a", propose + "30s --force --json");
            assertThat(forced.err()).contains("warning: with 4 validators and epochs of 30s");
            String id = Json.read(forced.out().getBytes(StandardCharsets.UTF_8))
                    .path("id")
                    .asString();
            assertTooShort(run(cluster, "b", "proposal approve " + id), "1m");
            for (String member : List.of("b", "c")) {
                assertThat(run(cluster, member, "proposal approve --force " + id)
                                .status())
                        .isZero();
            }

            // The next epoch is too short now, so only a change for the worse is refused.
            assertHarmless(cluster, propose + "40s");
            assertHarmless(cluster, "proposal new --set delta=300ms");
            assertTooShort(run(cluster, "a", propose + "20s"), "1m");
        }
    }

    /** Three validators tolerate no Byzantine one with any epochs, and four are meant to. */
    @Test
    void aValidatorForWhichTheEpochsAreTooShortIsRefusedWithoutForce(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("a", "b", "c")
                .production()
                .genesis(json -> json.put("epochDuration", "30s"))
                .start()) {
            TestMember newcomer = TestMember.of("d");
            String admit = "proposal new --admit "
                    + Files.write(directory.resolve("d.json"), MemberFileFormat.write(newcomer.file()));

            assertTooShort(run(cluster, "a", admit + " --stake 100"), "1m");
            assertHarmless(cluster, admit);
            assertHarmless(cluster, admit + " --stake 100 --set epoch-duration=1m");

            cluster.admit(newcomer, 100);
            String join = "validator join --base-path " + cluster.basePath("d") + " --passphrase-file "
                    + cluster.settings("d").get("passphrase-file");
            assertTooShort(run(cluster, "d", join), "1m");
        }
    }
}
