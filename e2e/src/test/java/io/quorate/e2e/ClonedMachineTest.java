package io.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** storage.md, The signing journal: a copy of a validator's machine runs beside it, with real keys. */
class ClonedMachineTest {
    @TempDir
    private Path directory = Path.of("");

    private final List<String> bootnodes = new ArrayList<>();

    private record Machine(NodeProcess process, int port, Rpc rpc, Rpc metrics) implements AutoCloseable {
        void awaitLog(String text) throws InterruptedException {
            Await.until(text, process::toString, () -> process.out().contains(text));
        }

        CommandResult run(String command) {
            return CommandResult.of(command, "--rpc", rpc.url().toString());
        }

        @Override
        public void close() {
            process.close();
        }
    }

    private Machine start(String name) throws IOException {
        Path files = directory.resolve("net").resolve(name);
        int port = TestPorts.free();
        int rpc = TestPorts.free();
        int metrics = TestPorts.free();
        List<String> words = new ArrayList<>(List.of("--validator", "--exit-with-parent"));
        words.add("--chain=" + files.resolve("genesis.json"));
        words.add("--base-path=" + files.resolve("data"));
        words.add("--passphrase-file=" + files.resolve("passphrase"));
        words.addAll(List.of(
                "--listen-addr=127.0.0.1", "--port=" + port, "--rpc-port=" + rpc, "--prometheus-port=" + metrics));
        words.addAll(bootnodes);
        return new Machine(NodeProcess.start(directory, name, words), port, new Rpc(rpc), new Rpc(metrics));
    }

    private void copy(String from, String to) throws IOException {
        Path source = directory.resolve("net").resolve(from);
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(
                        file,
                        source.resolveSibling(to).resolve(source.relativize(file)),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    @Test
    void aCopyIsRefusedOrSaysEverywhereThatItDoesNotSignAndNobodyIsPunished() throws Exception {
        Path net = directory.resolve("net");
        assertThat(CommandResult.of("testnet", "--validators=2", "--output=" + net)
                        .status())
                .isZero();
        copy("validator-2", "clone");
        copy("validator-2", "other");
        Files.delete(net.resolve("other/data/keystore/node.json"));
        CommandResult keys =
                CommandResult.of("key", "inspect", "--json", "--base-path=" + net.resolve("validator-1/data"));

        try (Machine first = start("validator-1")) {
            String peer = Rpc.JSON.readTree(keys.out()).path("peerId").asText();
            bootnodes.add("--bootnodes=/ip4/127.0.0.1/tcp/" + first.port() + "/p2p/" + peer);
            try (Machine original = start("validator-2")) {
                original.awaitLog("finalized 2");
                try (Machine clone = start("clone");
                        Machine other = start("other")) {
                    clone.awaitLog("another process with the same node key is connected");
                    assertThatItSaysThatItIsSilenced(other);
                }
                assertThat(original.run("diagnose").status()).isZero();
                assertThat(first.rpc()
                                .result("consensus.evidence", Map.of())
                                .path("penaltyCount")
                                .asInt(-1))
                        .isZero();
            }
        }
    }

    private static void assertThatItSaysThatItIsSilenced(Machine machine) throws Exception {
        String why = "another node runs with";
        Await.until(
                "its silence",
                machine.process()::toString,
                () -> machine.run("status").out().contains(why));
        Rpc.Answer health = machine.rpc().get("/health");
        assertThat(health.status()).isEqualTo(503);
        assertThat(health.body()).contains(why);
        assertThat(machine.run("diagnose").status()).isOne();
        Await.until("its metric, which is set once a second", machine.process()::toString, () -> {
            try {
                return machine.metrics()
                        .get("/metrics")
                        .body()
                        .contains("consensus_signing{reason=\"silenced\"} 0.0\n");
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
    }
}
