package io.quorate.system.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.system.support.Machine;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a chain with secret keys, a call from the node's machine needs a token too (rpc-access.md, Who may call). */
class OperatorTest {
    @Test
    void onlyCommandsOfTheNodesUserFindTheOperatorsToken(@TempDir Path directory, @TempDir Path elsewhere)
            throws Exception {
        Shell shell = Shell.in(directory);
        try (Machine machine =
                Machine.testnet(directory, 1, " --block-interval 1s").get(0)) {
            machine.follow("sed -i '/^owner = /d' node.toml");
            machine.start(Map.of());
            Rpc client = machine.client();
            client.awaitStatus("/ready", 200);
            String register = "quorate instance register mine --rpc " + client.url();
            Programs.Ran own = shell.run(register);
            assertThat(own.status()).as(own.toString()).isZero();
            assertThat(own.out()).contains("registered validator-1/mine");

            assertThat(machine.run("diagnose").out())
                    .as("the node was started without the setting owner of its node.toml")
                    .containsPattern("member +this node's consensus key belongs to member validator-1");

            CommandResult besideTheOwnerKey = machine.run("diagnose");
            assertThat(besideTheOwnerKey.out()).containsPattern("critical +owner_key");
            assertThat(besideTheOwnerKey.status()).isOne();
            client.awaitStatus("/health", 200);
            Files.move(machine.file("owner"), elsewhere.resolve("owner"));
            client.await("the key's removal", () -> machine.run("diagnose").status() == 0);

            Rpc anonymous = client.with(Optional.empty());
            assertThat(anonymous
                            .post(Rpc.body("kv.put", Map.of("key", "k", "value", "v")))
                            .status())
                    .isEqualTo(401);
            assertThat(anonymous.post(Rpc.body("chain.head", Map.of())).status())
                    .isEqualTo(401);

            Shell other = Shell.in(elsewhere);
            String anotherUser = "unset XDG_STATE_HOME; ";
            Programs.Ran withoutToken = other.run(anotherUser + register);
            assertThat(withoutToken.status()).isEqualTo(1);
            assertThat(withoutToken.err()).contains("authentication failed", "--rpc-token-file");
            Programs.Ran withToken = other.run(anotherUser + "quorate kv put k v --rpc " + client.url()
                    + " --rpc-token-file " + machine.file("data/rpc-token"));
            assertThat(withToken.status()).as(withToken.toString()).isZero();

            Path token = directory.resolve("ci.token");
            CommandResult created = CommandResult.of(
                    "token", "create", "ci", "--scope=vote:mine", "--out=" + token, "--rpc=" + client.url());
            assertThat(created.out()).as(created.toString()).contains("(vote:validator-1/mine)");
            client.result("system.quorum.open", Map.of("decision", "release", "instances", List.of("mine")));
            Rpc job = client.with(Optional.of(Files.readString(token).strip()));
            job.result("system.quorum.vote", Map.of("instanceId", "mine", "decision", "release", "value", "yes"));
            assertThat(job.answer(
                                    "system.quorum.vote",
                                    Map.of("instanceId", "other", "decision", "release", "value", "yes"))
                            .at("/error/data/scope")
                            .asString())
                    .isEqualTo("vote:validator-1/other");
        }
    }
}
