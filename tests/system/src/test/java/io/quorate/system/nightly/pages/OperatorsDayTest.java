package io.quorate.system.nightly.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.cli.CommandResult;
import io.quorate.client.QuorateClient;
import io.quorate.node.cluster.Await;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.Cli;
import io.quorate.system.support.MemberProcess;
import io.quorate.system.support.NodeProcess;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.TestPorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What operators do to a running network: upgrade.md and storage.md. */
class OperatorsDayTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void nodesRestartOneByOneWithoutAFailedRequest() throws Exception {
        List<String> names = List.of("alice", "bob", "charlie");
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators(names.toArray(String[]::new))
                .prepare()) {
            Map<String, Map<String, String>> ports =
                    names.stream().collect(Collectors.toMap(name -> name, name -> TestPorts.fixed()));
            List<String> urls = names.stream()
                    .map(name -> cluster.start(name, ports.get(name)).rpcUrl())
                    .toList();
            new Rpc(cluster.node("alice")).awaitStatus("/ready", 200);
            assertThat(new Rpc(cluster.node("alice").metricsPort())
                            .get("/metrics")
                            .body())
                    .contains("consensus_quorum_size 2.0\n", "consensus_quorum_power 200.0\n");

            QuorateClient client = QuorateClient.at(urls.get(0), urls.get(1), urls.get(2));
            try (WriteLoad load = new WriteLoad(
                    client, "alice", cluster.keys("alice").operator().signer())) {
                for (int i = 0; i < 2; i++) {
                    String name = names.get(i);
                    load.awaitWrites();
                    cluster.stop(name);
                    assertThat(Cli.succeed("status --rpc " + urls.get(i) + " --rpc " + urls.get(2)))
                            .startsWith("node        charlie");
                    new Rpc(cluster.start(name, ports.get(name))).awaitStatus("/ready", 200);
                }
                load.awaitWrites();
                load.finish();
            }
        }
    }

    /** The snapshot is the first call that waits, so its end could start a thread that inherits a low priority. */
    @Test
    void onlyStorageWorkHasALowPriority() throws Exception {
        try (InProcessCluster cluster =
                        InProcessCluster.in(directory).developmentChain("dev").prepare();
                MemberProcess alice = new MemberProcess(cluster, "alice")) {
            alice.start();
            alice.client().awaitStatus("/ready", 200);
            Path process = Path.of("/proc/" + alice.process().pid());
            assumeTrue(nice(process) < 10, "the test itself runs at a low priority");
            Map<String, Integer> expected = Map.of("state", 5, "rocksdb:high", 5, "maintenance", 10, "rocksdb:low", 10);
            Await.until(
                    "the priorities",
                    () -> lowered(process).toString(),
                    () -> lowered(process).equals(expected));

            alice.client().result("node.snapshot", Map.of());

            assertThat(lowered(process)).isEqualTo(expected);
        }
    }

    /** The threads whose nice value differs from that of their process, with the difference. */
    private static Map<String, Integer> lowered(Path process) {
        Map<String, Integer> found = new TreeMap<>();
        for (File thread : process.resolve("task").toFile().listFiles()) {
            try {
                int difference = nice(thread.toPath()) - nice(process);
                if (difference != 0) {
                    found.put(Files.readString(thread.toPath().resolve("comm")).strip(), difference);
                }
            } catch (IOException e) {
                // The thread has ended.
            }
        }
        return found;
    }

    private static int nice(Path task) throws IOException {
        String stat = Files.readString(task.resolve("stat"));
        return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ")[16]);
    }

    @Test
    void aCrashedNodeIsInspected() throws Exception {
        try (InProcessCluster cluster =
                        InProcessCluster.in(directory).developmentChain("dev").prepare();
                MemberProcess alice = new MemberProcess(cluster, "alice")) {
            alice.start();
            alice.client().awaitStatus("/ready", 200);
            alice.client().result("kv.put", Map.of("key", "last", "value", "words"));
            alice.client().result("node.snapshot", Map.of());
            assertThat(alice.client()
                            .result("node.prune", Map.of("keep", 1000))
                            .get("removed")
                            .asLong())
                    .isZero();
            alice.process().kill();

            String base = cluster.basePath("alice").toString();
            assertThat(CommandResult.of("snapshot", "list", "--base-path", base).out())
                    .containsPattern("snapshots/\\S+");
            int port = TestPorts.free();
            try (NodeProcess inspect = NodeProcess.start(
                    directory,
                    "inspect",
                    List.of("inspect", "--chain", "dev", "--base-path", base, "--rpc-port", "" + port))) {
                Await.until("the server", inspect::toString, () -> inspect.out().contains("serving"));
                JsonNode value = new Rpc(port).result("kv.get", Map.of("key", "alice/last"));
                assertThat(value.toString()).contains("words");
            }
        }
    }
}
