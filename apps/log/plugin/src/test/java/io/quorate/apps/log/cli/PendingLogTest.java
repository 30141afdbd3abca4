package io.quorate.apps.log.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.InProcessCluster;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shared log that was decided on a chain whose epoch lasts an hour. */
@Tag("full")
class PendingLogTest {
    private static final String WHEN = "from epoch 2, at 20\\S+Z";

    private static CommandResult run(String line) {
        return CommandResult.of(line.split(" "));
    }

    @Test
    void commandsErrorsAndTheStatusSayWhenTheLogOpens(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("a")
                .genesis(json -> json.put(
                        "time", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString()))
                .start()) {
            cluster.awaitBlocks(1);
            String rpc = " --rpc " + cluster.node("a").rpcUrl();
            String owner = " --yes --owner-key " + cluster.ownerKeyFile("a") + rpc;

            assertThat(run("log share @orders --members a" + owner).out())
                    .containsPattern("pending: +" + WHEN + ".*opens @orders");

            assertThat(run("log append @orders x" + rpc).err())
                    .containsPattern(WHEN)
                    .doesNotContain("propose it");
            assertThat(run("log read @orders" + rpc).err()).containsPattern(WHEN);
            assertThat(run("log append @other x" + rpc).err()).contains("propose it");
            assertThat(run("log list" + rpc).err()).contains("no logs", "quorate status");
            assertThat(run("proposal parameters" + rpc).out()).containsPattern(WHEN);
            assertThat(run("status" + rpc).out())
                    .containsPattern("pending +" + WHEN)
                    .doesNotContain("trusted ");
            assertThat(run("proposal new --module-settings log={\"shared\":null}" + owner)
                            .err())
                    .contains("log: closes @orders");
            assertThat(cluster.node("a").node().scrape())
                    .contains(
                            "rpc_call_duration_seconds_count{method=\"log.append\"} 2",
                            "rpc_errors_total{error=\"transaction_failed\",method=\"log.append\"} 2");
        }
    }
}
