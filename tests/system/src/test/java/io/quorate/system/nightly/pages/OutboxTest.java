package io.quorate.system.nightly.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.Await;
import io.quorate.system.harness.ConcurrentClients;
import io.quorate.system.harness.Manifest;
import io.quorate.system.harness.TestNetwork;
import io.quorate.system.harness.TestNode;
import io.quorate.system.support.ClientPackages;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** recipes.md, Connect a log to PostgreSQL, on a chain with secret keys, TLS and tokens. */
class OutboxTest {
    @TempDir
    Path directory;

    private Shell shell;

    @BeforeEach
    void install() throws Exception {
        assertThat(Path.of("/usr/lib/postgresql"))
                .as("apt-get install postgresql")
                .isDirectory();
        shell = ClientPackages.withPython(Shell.in(directory));
        for (String name : List.of(
                "../../examples/log/outbox.py", "../../examples/log/outbox.sql", "src/test/python/outbox_test.py")) {
            Files.copy(Path.of(name), directory.resolve(Path.of(name).getFileName()));
        }
        ClientPackages.succeed(shell, directory, "python3 -m pip install --target . 'psycopg[binary]==3.3.11'");
    }

    private TestNetwork network(String chain) throws Exception {
        return new TestNetwork(
                Manifest.parse("[chain]\n" + chain + "\n[nodes]\nvalidator-1 = {}"),
                Files.createDirectory(directory.resolve("network")));
    }

    private Programs.Ran run(String scenario, String log, TestNetwork network) throws Exception {
        return shell.run("python3 outbox_test.py %s %s '%s' %s --token-file '%s' --ca-file '%s'"
                .formatted(
                        scenario,
                        log,
                        network.files().genesis(),
                        network.nodes().get(0).url(),
                        network.files().sharedToken(),
                        network.files().authority()));
    }

    @Test
    void rowsPassBackslashesEqualIdsTheEndOfTheBudgetAndATrimmedLog() throws Exception {
        try (TestNetwork network = network("storage-budget-bytes = 200_000\nstorage-budget-period = \"10s\"")) {
            network.start();
            TestNode node = network.nodes().get(0);
            String log = "validator-1/orders";
            for (String data : List.of("trimmed", "oldest")) {
                node.rpc().awaitResult("log.append", Map.of("log", log, "data", data, "id", data));
            }
            node.rpc().awaitResult("log.trim", Map.of("log", log, "before", 2));

            Programs.Ran ran = run("obstacles", log, network);

            assertThat(ran.out()).as("%s", ran).contains("no obstacle has stopped the rows");
            assertThat(ran.err()).contains("has used up its storage budget", "beginning at entry 2");
        }
    }

    @Test
    void eachRowArrivesOnceThroughKillsOfTheProgramsTheDatabaseAndTheNode() throws Exception {
        try (TestNetwork network = network("");
                ConcurrentClients threads = new ConcurrentClients()) {
            network.start();
            TestNode node = network.nodes().get(0);
            threads.start(() -> {
                Await.until("half of the rows", node::toString, () -> newest(node) >= 1_000);
                node.kill();
                node.start();
            });

            Programs.Ran ran = run("kills", TestNetwork.LOG, network);

            assertThat(ran.out()).as("%s", ran).contains("2002 rows have arrived once");
            threads.awaitAll();
            assertThat(newest(node)).isEqualTo(2_002);
        }
    }

    private static long newest(TestNode node) throws InterruptedException {
        return node.read("log.get", Map.of("log", TestNetwork.LOG))
                .requiredAt("/log/newest")
                .asLong();
    }
}
