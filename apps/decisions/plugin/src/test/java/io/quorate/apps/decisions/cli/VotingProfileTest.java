package io.quorate.apps.decisions.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.cli.profiles.CommandsWithProfiles;
import io.quorate.node.cluster.InProcessCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands of decisions use a profile (profiles.md). */
@Tag("full")
class VotingProfileTest extends CommandsWithProfiles {
    @Test
    void aProfileIsEnoughToVoteAndToVerify() throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory.resolve("cluster"))
                .validators("alice")
                .production()
                .start()) {
            String url = String.valueOf(cluster.node("alice").rpcUrl());
            output("key generate --purpose=instance --name=ann --no-passphrase --base-path=DIR");
            output("profile set work --rpc " + url + " --rpc-token-file " + cluster.tokenFile("alice") + " --chain "
                    + cluster.genesisFile() + " --instance alice/ann --key-file DIR/keystore/ann.json");

            output("instance register ann --prefix lunch --key-file DIR/keystore/ann.json");
            assertThat(output("vote --decision alice/lunch --value pizza --total-instances 1"))
                    .contains("decided: \"pizza\"");
            CommandResult gate = run("gate alice/lunch --expect pizza --any-rules --receipt DIR/decision.receipt");
            assertThat(gate.out()).contains("(proven from genesis only)");
            assertThat(gate.err()).contains("verifying against " + cluster.genesisFile() + ", from profile \"work\"");
            output("verify DIR/decision.receipt");
        }
    }
}
