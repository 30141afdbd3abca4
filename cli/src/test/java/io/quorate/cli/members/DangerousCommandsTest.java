package io.quorate.cli.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.json.Json;
import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.InProcessCluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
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
                    .asText();
            assertThat(net.error("proposal approve " + id + " +b @a")).contains("this could halt the chain");
            net.output("proposal new --expel c +a @a");
            assertThat(net.output("peers bans @a")).contains("no bans");
        }
    }

    /** guarantees.md, Fault tolerance. */
    @Test
    void aProposalThatMakesEpochsTooShortForTheirViewsIsWarnedOf(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("a", "b", "c", "d")
                .production()
                .start()) {
            String propose = "proposal new --yes --owner-key " + cluster.ownerKeyFile("a") + " --rpc "
                    + cluster.node("a").rpcUrl() + " --rpc-token-file " + cluster.tokenFile("a") + " --set ";

            CommandResult tooShort = CommandResult.of((propose + "epoch-duration=30s").split(" "));
            CommandResult longEnough = CommandResult.of((propose + "epoch-duration=1m").split(" "));

            assertThat(List.of(tooShort, longEnough))
                    .allSatisfy(result ->
                            assertThat(result.status()).as(result.toString()).isZero());
            assertThat(tooShort.err()).contains("warning: with epochs of 30s", "an epoch duration of at least 1m");
            assertThat(longEnough.err()).doesNotContain("with epochs of");
        }
    }
}
