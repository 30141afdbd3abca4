package io.quorate.system.nightly.faults;

import static io.quorate.system.harness.TestNetwork.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmarks.system.ProcessUsage;
import io.quorate.node.memory.MemoryBudget;
import io.quorate.system.harness.Manifest;
import io.quorate.system.harness.ReleaseProgram;
import io.quorate.system.harness.TestNetwork;
import io.quorate.system.harness.TestNode;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** limits.md, Memory: installed validators with the least memory, whose whole heap is resident from the start. */
@EnabledOnOs(OS.LINUX)
class MemoryLimitTest {
    private static final MemoryBudget LIMIT = MemoryBudget.MINIMUM;
    private static final int MAX_RUNS = 15;
    private static final String MANIFEST = """
            chain = { storage-budget-bytes = "1000000000000" }

            [defaults]
            settings = { memory = "%s" }

            [nodes]
            validator-1 = {}
            validator-2 = {}
            """.formatted(LIMIT);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory = Path.of("");

    @Test
    void theResidentMemoryNeverExceedsTheLimitUnderSmallAndLargeValues() throws Exception {
        try (TestNetwork network = new TestNetwork(Manifest.parse(MANIFEST), directory)) {
            String version = network.release("current").version();
            Path launcher = install();
            // More processors mean more threads, each with its own buffers.
            ReleaseProgram node = program(launcher, fullHeap() + " -XX:ActiveProcessorCount=8", version);
            network.nodes().forEach(validator -> validator.use(node));
            network.start();
            ReleaseProgram client = program(launcher, "", version);

            // Each load fills the buffers of the store, and the second finds the memory that the first has freed.
            load(network, client, 10_000, "--clients=200 --operations=16 --keys=160");
            load(network, client, 5_000, "--clients=100 --size=32000 --keys=40");
        }
    }

    /** A copy of the distribution with its class archive, which the launcher would otherwise make in the background. */
    private Path install() throws Exception {
        Path home = directory.resolve("installed");
        String script = "cp -R \"$0\" \"$1\" && \"$1\"/bin/class-archive";
        Programs.Ran ran = Programs.run(
                directory, "", List.of("sh", "-c", script, System.getProperty("distribution"), home.toString()), 5);
        assertThat(ran.status()).as(ran::toString).isZero();
        return home.resolve("bin/quorate");
    }

    /** Java never shrinks the heap below its initial size. */
    private static String fullHeap() {
        return LIMIT.javaOptions(List.of()).stream()
                .filter(option -> option.startsWith("-Xmx"))
                .map(option -> option.replace("-Xmx", "-Xms") + " -XX:+AlwaysPreTouch")
                .findFirst()
                .orElseThrow();
    }

    private ReleaseProgram program(Path launcher, String javaOptions, String version) {
        return new ReleaseProgram(
                directory, List.of("env", "QUORATE_JAVA_OPTS=" + javaOptions, launcher.toString()), version, true);
    }

    /** Runs bench until this many transactions are final, so that a slow machine does the same work. */
    private static void load(TestNetwork network, ReleaseProgram client, int transactions, String shape)
            throws Exception {
        List<String> bench = with(
                List.of(("bench --json --warmup=0s --duration=20s --timeout=60s " + shape).split(" ", -1)),
                with(network.rpcOptions(network.validators()), network.benchKeyOptions()));
        long done = 0;
        for (int run = 0; done < transactions; run++) {
            assertThat(run).as("runs for %d transactions", done).isLessThan(MAX_RUNS);
            done += Rpc.JSON.readTree(client.succeed(bench)).findValue("final").asLong();
            for (TestNode node : network.nodes()) {
                node.checkOutput();
                long peak = 1_024 * ProcessUsage.status(node.process().pid(), "VmHWM");
                String figure = "the peak of %s after %d transactions with %s".formatted(node.name(), done, shape);
                System.out.println(figure + ": " + peak / 1_000_000 + " MB");
                assertThat(peak).as(figure).isBetween(LIMIT.total() / 2, LIMIT.total());
            }
        }
    }
}
