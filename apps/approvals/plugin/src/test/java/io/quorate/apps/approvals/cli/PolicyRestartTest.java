package io.quorate.apps.approvals.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.store.RestartedChains;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.config.GenesisFile;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** chain-restart.md, More than a third is lost for good: what becomes of a policy. */
@Tag("full")
class PolicyRestartTest extends RestartedChains {
    @Test
    void aPolicyKeepsItsPinAndItsApprovalsAndCanBeUsedAndAmended() throws Exception {
        succeed("genesis new --development 1 --block-interval 50ms --out @before.json");
        for (String person : List.of("ann", "ben")) {
            succeed("key generate --purpose instance --no-passphrase --base-path @people --name " + person);
        }
        Files.writeString(directory.resolve("app"), "a release");
        String ann = "people/keystore/ann.json";
        String ben = "people/keystore/ben.json";
        String pin;
        try (ClusterNode node = start("alice", "before.json", "before")) {
            pin = pinIn(succeed("policy create --name alice/releases --requester-votes true --yes --accept-lock-risk"
                    + " --person alice/ann=@"
                    + ann + " --requester alice/ann=@" + ann + " --rpc " + node.rpcUrl()));
            String options = " --file @app --policy " + pin + " --chain @before.json --rpc " + node.rpcUrl();
            succeed("request old --key-file @" + ann + options);
            succeed("approve old --yes --key-file @" + ann + options);
        }
        String source = " --old-chain @before.json --in @before.snapshot";
        succeed("snapshot export --base-path @before --chain @before.json --out @before.snapshot");
        succeed("restart plan" + source + " --keep alice --out @after.json");
        succeed("restart apply" + source + " --chain @after.json --base-path @after");
        assertThat(GenesisFile.read(directory.resolve("after.json")).chain())
                .isNotEqualTo(GenesisFile.read(directory.resolve("before.json")).chain());

        try (ClusterNode node = start("alice", "after.json", "after")) {
            put(node, "alice", "restarted");
            String policy = " --policy " + pin + " --chain @after.json";
            String online = policy + " --rpc " + node.rpcUrl();
            succeed("request new --file @app --key-file @" + ann + online);
            succeed("approve new --file @app --yes --key-file @" + ann + online);

            String amend =
                    "policy amend --name successor --accept-lock-risk --remove alice/ann --add-person alice/ben=@" + ben
                            + " --add-requester alice/ben=@" + ben + online;
            String next = pinIn(succeed(amend + " --dry-run"));
            succeed(amend + " --yes --key-file @" + ann);
            for (String key : List.of(ann, ben)) {
                succeed("approve --amendment successor --next-pin " + next + " --yes --key-file @" + key + online);
            }
            succeed("request amended --file @app --key-file @" + ben + online);
            succeed("approve amended --file @app --yes --key-file @" + ben + online);

            for (String request : List.of("old", "new", "amended")) {
                succeed("gate " + request + " --file @app --timeout 1m --receipt @approval.receipt" + online);
                assertThat(succeed("verify @approval.receipt --file @app --request " + request + policy))
                        .startsWith("APPROVED");
            }
        }
    }

    private static String pinIn(String output) {
        return output.replaceFirst("(?s).*pin +([0-9a-f]{64}).*", "$1");
    }
}
