package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.DevelopmentAdmission;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Settings;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** start.md: the commands on the built-in chains, whose members have the public development keys. */
@Tag("full")
class DevelopmentChainTest {
    @TempDir
    private Path directory = Path.of("");

    private static String output(String line) {
        CommandResult result = CommandResult.of(line.split(" "));
        assertThat(result.status()).as("%s: %s", line, result).isZero();
        return result.out();
    }

    private static String output(InProcessCluster cluster, String node, String line) {
        return output(line + " --rpc=" + cluster.node(node).rpcUrl());
    }

    @Test
    void eachMemberCompletesNamesWithItsOwn() throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).developmentChain("local").start()) {
            assertThat(output(cluster, "alice", "instance register one")).contains("alice/one");
            assertThat(output(cluster, "bob", "instance register one")).contains("bob/one");
            assertThat(output(cluster, "charlie", "kv put colour blue")).contains("\"charlie/colour\"");
            assertThat(output(cluster, "alice", "proposal new --set-stake bob=7 --alice"))
                    .endsWith(" --bob --charlie\n");
        }
    }

    private static String error(String line) {
        CommandResult result = CommandResult.of(line.split(" "));
        assertThat(result.status()).as("%s: %s", line, result).isNotZero();
        return result.err();
    }

    /** Eve needs the approvals of three members, and ferdie's commands also name eve, who is no member. */
    @ParameterizedTest
    @CsvSource({"local4, eve", "local4-pq, ferdie"})
    void theThreeCommandsOfARefusedNodeAdmitIt(String chain, String name) throws Exception {
        NodeConfig refused = NodeConfig.of(
                Settings.of(
                        Optional.empty(),
                        Map.of(),
                        Map.of("chain", chain, "development-key", name, "validator", "true", "tmp", "true")),
                Map.of());
        String remedy = DevelopmentAdmission.remedy(refused).orElseThrow();
        String[] commands = remedy.replaceFirst(".*: quorate ", "").split(" && quorate ", -1);
        assertThat(commands).hasSize(3);
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).developmentChain(chain).start()) {
            output(commands[0] + " --dir " + directory);
            output(commands[0] + " --dir " + directory); // the user may paste all three again

            assertThat(output(cluster, "alice", commands[1].replace("--admit ", "--admit " + directory + "/")))
                    .contains("status:   executed", "approved: alice, bob, charlie\n");
            assertThat(output(cluster, "alice", "validator status")).containsPattern("(?m)^" + name + " +out ");
            assertThat(output(cluster, "alice", commands[2])).contains("the validator is active from epoch");
        }
    }

    @Test
    void developmentKeysAreNeitherAdmittedNorUsedToEquivocateOnAProductionChain() throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).validators("acme").production().start()) {
            output("member new --dave --dir " + directory);

            assertThat(error("proposal new --admit " + directory + "/dave.json --yes --owner-key "
                            + cluster.ownerKeyFile("acme") + " --rpc "
                            + cluster.node("acme").rpcUrl() + " --rpc-token-file " + cluster.tokenFile("acme")))
                    .contains("nothing was signed", "public development keys");
            assertThat(error("equivocate --dave --chain " + cluster.genesisFile()))
                    .contains("is not a development chain");
        }
    }

    @Test
    void aDevelopmentNameGetsOnlyAMemberFile() {
        assertThat(error("member new --dave --name acme --dir " + directory)).contains("stands for a name");
        assertThat(error("member new --dir " + directory)).contains("specify --name");

        output("member new --dave --dir " + directory);

        assertThat(error("member new --eve --out " + directory + "/dave.json")).contains("with other keys");
        assertThat(directory.toFile().list()).containsExactly("dave.json");
    }

    @Test
    void votesThatAreSentToOneNodeHaveTheirSignerSlashedOnceOnAll() throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).developmentChain("local4").start()) {
            String equivocate = "equivocate --peer " + cluster.node("bob").address() + " --rpc "
                    + cluster.node("charlie").rpcUrl();
            assertThat(error("equivocate --dave --chain local4 --rpc http://127.0.0.1:19944"))
                    .contains("pass --peer");
            assertThat(error(equivocate + " --eve --chain local4")).contains("eve is not an active validator");
            assertThat(error(equivocate + " --dave --chain local")).contains("different chains", "check --chain");

            assertThat(output(equivocate + " --dave --chain local4")).contains(", to bob", "dave loses 5 of 100");

            assertThat(error(equivocate + " --dave --chain local4")).contains("dave is not an active validator");
            cluster.assertSameChain();
            assertThat(output(cluster, "alice", "validator status")).containsPattern("dave +tombstoned .* 95 ");
        }
    }

    /** install.md, A full node. */
    @Test
    void aNodeOfNoMemberFollowsTheChainThroughAPublicFullNode() throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).developmentChain("dev").start()) {
            Path base = cluster.basePath("public");
            output("key generate --purpose node --no-passphrase --base-path " + base);
            output("member prove-key --key-file " + base + "/keystore/node.json --role node --member alice --owner "
                    + DevelopmentKeys.ALICE.owner().publicKey() + " --out " + base + "/proof.json");
            output(cluster, "alice", "member add-key " + base + "/proof.json --alice");
            String open = cluster.start("public", Map.of("validator", "false", "peers", "open"))
                    .address()
                    .toString();
            cluster.start("anybody", Map.of("validator", "false", "bootnodes", open));

            cluster.write("alice", "colour");

            assertThat(output(cluster, "anybody", "kv get alice/colour")).isEqualTo("value");
            assertThat(cluster.node("alice").node().peers()).hasSize(1);
        }
    }

    @Test
    void benchFindsTheOperatorKeysInTheSchemeOfTheChain() throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).developmentChain("local4-pq").start()) {
            assertThat(output(cluster, "alice", "bench --duration 500ms --warmup 0s --clients 4 --json"))
                    .containsPattern("\"errors\" *: *[\\[{] *[]}]");
        }
    }
}
