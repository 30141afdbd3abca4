package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.json.Json;
import io.quorate.node.config.Chains;
import io.quorate.node.config.GenesisFile;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** members.md, Names: instances, keys and calls on a chain that is not for development. */
@Tag("full")
class NamesCommandsTest extends ProductionChainCommands {
    @Test
    void theNodeCompletesNamesWithItsMemberAndReceiptsHoldTheFullOnes() {
        assertThat(output("instance register ann")).startsWith("registered alice/ann in block");
        assertThat(output("instance register alice/ann")).startsWith("registered alice/ann earlier");
        assertThat(output("kv put colour blue")).startsWith("created \"alice/colour\"");
        assertThat(output("kv get colour")).isEqualTo("blue");
        assertThat(output("receipt --key colour")).contains("alice/colour");
        assertThat(error("instance register bob/ann")).contains("FOREIGN_NAME");
        assertThat(error("kv put bob/colour red")).contains("NOT_OWNER", "namespace");
        assertThat(output("query kv {'key':'alice/colour'}")).contains("626c7565");
    }

    @Test
    void aKeyThatIsNotFoundMayBeInAnotherNamespace() {
        assertThat(error("kv get size")).contains("\"alice/size\" has no value", "begin it with MEMBER/");
        assertThat(error("kv get alise/size")).contains("no member \"alise\"");
        assertThat(error("kv get alice/size")).endsWith("has no value\n");
        assertThat(messages("kv list alice")).contains("no key begins with \"alice/alice\"", "begin it with MEMBER/");
        assertThat(messages("kv list alise/")).contains("no member \"alise\"");
    }

    @Test
    void statusNamesTheChainWithoutAnyApplication() {
        String chain = GenesisFile.read(cluster.genesisFile()).chain().toString();

        assertThat(output("status")).contains("id " + chain.substring(0, 16), "ledger      state root ");
        assertThat(output("status --json")).contains(chain);
    }

    @Test
    void severalCallsTakeEffectTogetherOrNotAtAll() {
        output("instance register batch --prefix batch- KEY");
        String put = " kv {'put':{'key':'alice/batch-1','value':'76'}}";
        String delete = " kv {'delete':{'key':'alice/batch-2'}}";

        assertThat(error("call" + put + delete + " KEY")).contains("NO_SUCH_KEY");
        error("kv get batch-1");
        assertThat(output("call" + put + put.replace("-1", "-2") + delete + " KEY CHAIN"))
                .hasLineCount(4)
                .containsSubsequence("created", "batch-1", "created", "batch-2", "deleted", "batch-2");
        assertThat(output("kv get batch-1")).contains("v");

        assertThat(error("call" + put + delete)).contains("several calls require --key-file");
        assertThat(error("call" + put + " kv KEY")).contains("followed by one JSON message");
        assertThat(error("call" + put + " kv {'putt':{}} KEY")).contains("call 2: ", "putt");
    }

    @Test
    void anOperatorRegistersAKeyThatItNeverSees() {
        String owner = cluster.keys("alice").owner().publicKey().toHex();
        for (String member : List.of("alice", "bob")) {
            CommandResult proved = CommandResult.of(
                    "member",
                    "prove-key",
                    "--key-file=" + directory.resolve("keystore/me.json"),
                    "--role=instance",
                    "--member=" + member,
                    "--owner=" + owner,
                    "--out=" + directory.resolve(member + ".json"));
            assertThat(proved.status()).as(proved.err()).isZero();
        }

        assertThat(error("instance register fay --proof DIR/bob.json")).contains("the proof is for member bob");
        assertThat(output("instance register fay --prefix fay- --proof DIR/alice.json"))
                .startsWith("registered alice/fay");
        assertThat(output("kv put fay-1 v KEY")).contains("\"alice/fay-1\"");
    }

    @Test
    void benchNeedsAKeyThatMayWrite() {
        String bench = "bench --duration 2s --warmup 0s --clients 2 --json";
        output("instance register load --prefix load/ KEY");
        output("instance register idle NEXT");

        assertThat(error(bench)).contains("only members write", "--key-file");
        assertThat(error(bench + " NEXT")).contains("may not write", "--prefix");
        JsonNode report = Json.read(output(bench + " KEY").getBytes(StandardCharsets.UTF_8));
        assertThat(report.path("errors")).isEmpty();
    }

    @Test
    void aNodeOfAnotherChainChangesNothing() {
        String own = GenesisFile.read(cluster.genesisFile()).chain().toString();
        for (String line : List.of(
                "kv put astray v",
                "kv put astray v KEY",
                "kv delete astray",
                "call kv {'put':{'key':'alice/astray','value':'76'}}",
                "instance register astray",
                "instance revoke astray",
                "token create astray --scope read --out DIR/astray.token",
                "token revoke astray",
                "peers ban alice",
                "peers unban alice",
                "snapshot create",
                "key rotate",
                "validator unjail --alice",
                "validator leave --alice",
                "member set-addresses /dns4/astray.example/tcp/1 --alice")) {
            assertThat(error(line + " --chain local"))
                    .as(line)
                    .contains(Chains.load("local").chain().toString(), own, "has done nothing")
                    .doesNotContain("before retrying");
        }

        assertThat(error("kv get astray")).contains("has no value");
        assertThat(output("token list")).doesNotContain("astray");
        assertThat(directory.resolve("astray.token")).doesNotExist();
        assertThat(output("kv put astray v CHAIN")).startsWith("created");
    }
}
