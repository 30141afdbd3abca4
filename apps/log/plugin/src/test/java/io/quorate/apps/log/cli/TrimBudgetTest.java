package io.quorate.apps.log.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.genesis.DevelopmentChains;
import io.quorate.api.json.Json;
import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.InProcessCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate log trim} on a chain with a small storage budget. */
@Tag("full")
class TrimBudgetTest {
    @AutoClose
    private InProcessCluster cluster;

    private CommandResult run(String line) {
        return CommandResult.of((line + " --rpc=" + cluster.node("alice").rpcUrl()).split(" "));
    }

    private long balance() {
        return Json.read(run("member show alice --json").out().getBytes(UTF_8))
                .at("/member/storage/balance")
                .asLong();
    }

    @Test
    void aTrimThatTheBudgetCannotCarryDeletesNothingAndNamesOneThatItCan(@TempDir Path directory) throws Exception {
        ObjectNode genesis = (ObjectNode) Json.read(DevelopmentChains.bytes("dev"));
        genesis.putObject("storageBudget").put("bytes", 520_000).put("period", "24h");
        cluster = InProcessCluster.in(directory.resolve("cluster"))
                .developmentChain(Files.writeString(directory.resolve("chain.json"), genesis.toString())
                        .toString())
                .start();
        Path lines = Files.writeString(directory.resolve("lines"), "x\n".repeat(2_000));
        assertThat(run("log append events --lines --id i --data-file " + lines).status())
                .isZero();
        long before = balance();

        CommandResult refused = run("log trim events --before 9999");

        assertThat(refused.status()).isOne();
        assertThat(refused.err()).contains("nothing was deleted: deleting 2000 entries of alice/events", "retry in");
        assertThat(run("log read events").out()).hasLineCount(2_000);
        Matcher advice = Pattern.compile("--before \\d+").matcher(refused.err());
        assertThat(advice.find()).isTrue();
        assertThat(run("log trim events " + advice.group()).out()).startsWith("deleted ");
        assertThat(balance()).as("what the estimate has missed").isBetween(-before / 20, before / 20);
    }
}
