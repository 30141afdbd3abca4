package io.quorate.cli.hostile;

import io.quorate.cli.hostile.Attacker.Role;
import io.quorate.client.QuorateClient;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestMember;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** The validators alice, bob, carol and dave, an attacker and a judge. A test starts them, and they stop after it. */
abstract class AttackFixture {
    @TempDir
    Path directory;

    InProcessCluster cluster;
    Attacker attacker;
    Judge judge;
    Sabotage sabotage;

    /** Describes the honest validators, with a limit for blocks and each member's daily storage budget, in bytes. */
    InProcessCluster.Builder honestValidators(int blockBytes, long budget) {
        return InProcessCluster.in(directory)
                .validators("alice", "bob", "carol", "dave")
                .genesis(json -> json.put("maxBlockBytes", blockBytes))
                .genesis(json ->
                        json.putObject("storageBudget").put("bytes", budget).put("period", "24h"));
    }

    /**
     * Starts the cluster, and gives the attacker its role. In the role {@code MEMBER} it is admitted without stake. In
     * the other roles it must be among the builder's founders.
     */
    void start(InProcessCluster.Builder builder, TestMember keys, Role role) throws IOException, InterruptedException {
        cluster = builder.start();
        attacker = new Attacker(
                cluster.genesis(),
                keys,
                role,
                QuorateClient.at(cluster.node("dave").rpcUrl()));
        judge = new Judge(cluster, keys.name());
        if (role == Role.MEMBER) {
            cluster.admit(keys, 0);
        } else if (role == Role.EXPELLED) {
            cluster.expel(keys.name());
        }
    }

    @AfterEach
    void stop() {
        if (sabotage != null) {
            sabotage.close();
        }
        if (attacker != null) {
            attacker.close();
        }
        try (InProcessCluster running = cluster) {
            if (running != null && judge != null) {
                judge.assertNobodyIsBanned();
            }
        }
    }
}
