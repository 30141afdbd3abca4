package io.quorate.system.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.quorate.network.LogCapture;
import io.quorate.node.cluster.Await;
import io.quorate.system.support.Advice;
import io.quorate.system.support.Machine;
import io.quorate.system.support.Rpc;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** storage.md, The signing journal: a copy of a validator's machine runs beside it, with secret keys. */
class ClonedMachineTest {
    private static final String REASON = "another node runs with";
    private static final String COPY = "is a copy, and may lack this validator's latest votes";

    @Test
    void clonedValidatorIsRefusedOrReportsThatItDoesNotSignAndNobodyIsSlashed(@TempDir Path directory)
            throws Exception {
        List<Machine> machines = Machine.testnet(directory, 2, " --block-interval 200ms");
        try (LogCapture log = new LogCapture("quorate", Level.INFO);
                Machine first = machines.get(0);
                Machine original = machines.get(1);
                Machine clone = new Machine(directory.resolve("net"), "clone");
                Machine other = new Machine(directory.resolve("net"), "other")) {
            original.follow("cp -a . ../clone; cp -a . ../other; rm ../other/data/keystore/node.json");
            first.start(Map.of());
            original.start(Map.of());
            original.awaitBlockAbove(1);

            clone.start(Map.of());

            Await.until(
                    "the refusal of the clone",
                    clone::toString,
                    () -> log.lines().stream()
                            .anyMatch(line -> line.contains("another process with the same node key is connected")));
            Advice.await(first.client(), "clone", "validator-2").says("stop one of them");
            Advice.await(original.client(), "clone", "validator-2").says("find the other node");
            other.start(Map.of());
            assertSaysThatItIsSilenced(other);
            assertThat(original.client().get("/ready").status()).isEqualTo(200);

            // The node with a node key of its own is the one to keep.
            Advice silenced = Advice.await(other.client(), "silenced", "");
            List.of(clone, original, other).forEach(Machine::close);
            other.succeed(silenced.command(
                    "key protection resume --base-path DIR --chain CHAIN", "DIR", "data", "CHAIN", "genesis.json"));
            other.start(Map.of());
            first.awaitBlockAbove(first.height() + 2);
            Advice.awaitNone(first.client(), "clone", "");

            assertThat(log.lines()).noneMatch(line -> line.contains(COPY));
            startFromAnOldCopy(other);
            assertThat(log.lines()).anyMatch(line -> line.contains(COPY));
            first.client().assertNobodyIsPunished();
        }
    }

    private static void startFromAnOldCopy(Machine machine) throws Exception {
        machine.close();
        machine.follow("cp -a data old-data");
        machine.start(Map.of());
        machine.awaitBlockAbove(machine.height() + 2);
        machine.close();
        machine.follow("rm -r data && cp -a old-data data");
        machine.start(Map.of());
    }

    private static void assertSaysThatItIsSilenced(Machine machine) throws Exception {
        Await.until(
                "its silence",
                machine::toString,
                () -> machine.run("status").out().contains(REASON));
        Rpc.Answer health = machine.client().get("/health");
        assertThat(health.status()).isEqualTo(503);
        assertThat(health.body()).contains(REASON);
        assertThat(machine.run("diagnose").status()).isOne();
        Await.until(
                "its metric, which is set once a second",
                machine::toString,
                () -> machine.node().node().scrape().contains("consensus_signing{reason=\"silenced\"} 0.0\n"));
    }
}
