package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.node.cluster.InProcessCluster;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** start.md: the commands on the built-in chains, whose members have the public development keys. */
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
    void membersShareATopicWithoutASlashAndCompleteAllOtherNames() throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).developmentChain("local").start()) {
            assertThat(output(cluster, "alice", "instance register one")).contains("alice/one");
            assertThat(output(cluster, "bob", "instance register one")).contains("bob/one");
            output(cluster, "alice", "vote --instance one --decision failover --value yes");

            assertThat(output(cluster, "bob", "vote --instance one --decision failover --value yes"))
                    .contains("decided: \"yes\"");
            cluster.assertSameChain();
            assertThat(output(cluster, "charlie", "receipt --decision failover"))
                    .contains("failover")
                    .doesNotContain("/failover");
            assertThat(output(cluster, "charlie", "kv put colour blue")).contains("\"charlie/colour\"");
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

            assertThat(output(cluster, "anybody", "kv get alice/colour")).isEqualTo("value\n");
            assertThat(cluster.node("alice").node().peers()).hasSize(1);
        }
    }

    @Test
    @Tag("full")
    void benchFindsTheOperatorKeysInTheSchemeOfTheChain() throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).developmentChain("local4-pq").start()) {
            assertThat(output(cluster, "alice", "bench --duration 500ms --warmup 0s --clients 4 --json"))
                    .containsPattern("\"errors\" *: *[\\[{] *[]}]");
        }
    }
}
