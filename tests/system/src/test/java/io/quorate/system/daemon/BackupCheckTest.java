package io.quorate.system.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.system.support.Machine;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** recovery.md: {@code quorate key restore --check} compares the keys with the chain of a running or stopped node. */
class BackupCheckTest {
    private static final String CHECK = "key restore --passphrase-file passphrase --check --config node.toml --in ";

    @Test
    @SuppressWarnings("try") // the node is stopped on the way
    void aBackupIsGoodExactlyIfItHasTheKeysThatTheChainKnows(@TempDir Path directory) throws Exception {
        try (Machine machine =
                Machine.testnet(directory, 1, " --block-interval 200ms").get(0)) {
            machine.follow("echo rpc-port = " + machine.client().url().getPort() + " >> node.toml");
            machine.start(Map.of("doppelganger-check", "false"));
            machine.awaitBlockAbove(1);
            machine.succeed("token create shop --scope append:orders --out " + machine.file("shop.token"));
            machine.succeed("key backup --config node.toml --out good.backup");
            assertThat(machine.succeed(CHECK + "good.backup")).endsWith("is complete and current\n");

            machine.follow("""
                    rm -r data/keystore/consensus.json data/keystore/operator.json data/keystore/instances
                    quorate key generate --purpose consensus --base-path data --passphrase-file passphrase
                    quorate key generate --purpose operator --base-path data --passphrase-file passphrase
                    quorate key backup --config node.toml --out bad.backup
                    """);

            assertOnlyTheGoodOnePasses(machine);
            machine.close();
            assertOnlyTheGoodOnePasses(machine);
        }
    }

    private static void assertOnlyTheGoodOnePasses(Machine machine) {
        CommandResult bad = machine.run(CHECK + "bad.backup");
        assertThat(bad.status()).isOne();
        assertThat(bad.err())
                .contains(
                        "operator.json is no active key",
                        "lacks the consensus key",
                        "lacks the key of instance validator-1/shop, which token shop needs");
        assertThat(machine.succeed(CHECK + "good.backup"))
                .contains(
                        "needed    data/keystore/consensus.json",
                        "needed    data/keystore/instances/shop.",
                        "is usable");
    }
}
