package io.quorate.node.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestKeyCost;
import io.quorate.node.config.KeySource;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Settings;
import io.quorate.node.runtime.FileTrees;
import io.quorate.node.runtime.FileTrees.Links;
import io.quorate.node.runtime.Node;
import io.quorate.protocol.types.Height;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** storage.md, Links and read-only access: a node that refuses to start changes no data. */
@Tag("full")
class RefusedStartTest {
    @TempDir
    private static Path original = Path.of("");

    @TempDir
    private Path directory = Path.of("");

    private static InProcessCluster cluster;

    @BeforeAll
    static void runANode() throws Exception {
        cluster = InProcessCluster.in(original).developmentChain("dev").prepare();
        Node node = cluster.start("alice", Map.of("halt-height", "2")).node();
        node.halted().get(2, TimeUnit.MINUTES);
        // After a failure the node leaves the log of its database as a crash would.
        node.failure().complete(new IOException("planted"));
        cluster.close();
    }

    private Path base() {
        return directory.resolve("base");
    }

    @BeforeEach
    void copyIt() throws IOException {
        Links.DIRECTORIES.copy(cluster.basePath("alice"), base(), directory.resolve("outside"));
        Files.writeString(base().resolve("journal/next"), "left by a crash");
    }

    @ParameterizedTest
    @CsvSource({
        "chain, local, holds chain",
        "halt-height, 1, has been passed",
        "validator, true, no consensus key",
        "trusted, 1:1111111111111111111111111111111111111111111111111111111111111111, followed a fork",
        "listen-addr, 192.0.2.1, cannot listen"
    })
    void refusedStartForAWrongSettingChangesNoFile(String name, String value, String reason) throws IOException {
        assertRefused(Map.of(name, value), reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"port", "rpc-port", "prometheus-port"})
    void refusedStartForATakenPortChangesNoFile(String name) throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertRefused(
                    Map.of(name, String.valueOf(taken.getLocalPort())), "is in use: choose another with --" + name);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"rpc-port", "prometheus-port"})
    void refusedStartForAPortThatIsTakenOnIpv6ChangesNoFile(String name) throws IOException {
        InetAddress loopback = InetAddress.getByName("::1");
        assumeTrue(NetworkInterface.getByInetAddress(loopback) != null, "this machine has no ::1");
        try (ServerSocket taken = new ServerSocket(0, 1, loopback)) {
            assertRefused(Map.of(name, String.valueOf(taken.getLocalPort())), "choose another with --" + name);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "format, names no format",
        "journal.id, does not name a journal",
        "journal/current, signing journal",
        "db/CURRENT, the database",
        "keystore/operator.json, key file",
        "tokens/ci.json, token file"
    })
    void refusedStartForADamagedFileChangesNoFile(String name, String reason) throws IOException {
        Files.createDirectories(base().resolve("tokens"));
        Files.writeString(base().resolve(name), "damaged");
        assertRefused(Map.of(), reason);
    }

    @ParameterizedTest
    @CsvSource({"format, file is missing", "journal.id, is missing", "db/CURRENT, no file CURRENT"})
    void refusedStartForAMissingFileChangesNoFile(String name, String reason) throws IOException {
        Files.delete(base().resolve(name));
        assertRefused(Map.of(), reason);
    }

    /** Recovery would delete the log, with the blocks behind the damage. */
    @ParameterizedTest
    @CsvSource({"[0-9]+.log", "MANIFEST.*"})
    void refusedStartForAFlippedBitInTheDatabaseChangesNoFile(String names) throws IOException {
        for (Path file : FileTrees.below(directory.resolve("outside/db"))) {
            if (String.valueOf(file.getFileName()).matches(names) && Files.size(file) > 0) {
                byte[] bytes = Files.readAllBytes(file);
                bytes[20] ^= 1; // in the first record, which was synced
                Files.write(file, bytes);
            }
        }
        assertRefused(Map.of(), "is damaged");
    }

    @ParameterizedTest
    @EnumSource(names = {"HARD", "SYMBOLIC", "DANGLING"})
    void refusedStartForALinkInPlaceOfAWrittenFileChangesNoFile(Links links) throws IOException {
        for (String name : FileTrees.WRITTEN) {
            links.plant(base().resolve(name), directory.resolve("outside/key"));
            assertRefused(Map.of(), name + " is a " + (links == Links.HARD ? "hard" : "symbolic") + " link");
            Files.delete(base().resolve(name));
            Files.writeString(base().resolve(name), "");
        }
    }

    @Test
    void refusedStartNamesAllProblemsOnce() throws IOException {
        Files.createDirectories(base().resolve("tokens"));
        Files.writeString(base().resolve("tokens/ci.json"), "damaged");
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertRefused(
                    Map.of(
                            "module",
                            "missing.jar",
                            "halt-height",
                            "1",
                            "rpc-port",
                            String.valueOf(taken.getLocalPort()),
                            "rpc-tls-cert",
                            "missing.pem",
                            "rpc-tls-key",
                            "missing.key",
                            "passphrase-file",
                            "missing.txt",
                            "validator",
                            "true"),
                    "7 problems: (1) cannot read module missing.jar",
                    "has been passed",
                    "is in use",
                    "ci.json",
                    "--rpc-tls-",
                    "missing.txt",
                    "no consensus key");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"HARD", "SYMBOLIC"})
    void refusedStartNamesAllLinks(Links links) throws IOException {
        for (String name : FileTrees.WRITTEN) {
            links.plant(base().resolve(name), directory.resolve("outside/key"));
        }
        String kind = links == Links.HARD ? " is a hard link" : " is a symbolic link";

        assertRefused(
                Map.of(), FileTrees.WRITTEN.stream().map(name -> name + kind).toArray(String[]::new));
    }

    @Test
    void refusedStartNamesAllDamagedFilesInOneList() throws IOException {
        Files.createDirectories(base().resolve("tokens"));
        for (String name : List.of(
                "journal/current",
                "db/CURRENT",
                "keystore/node.json",
                "keystore/operator.json",
                "tokens/ann.json",
                "tokens/ben.json")) {
            Files.writeString(base().resolve(name), "damaged");
        }

        assertRefused(
                Map.of(),
                "6 problems: ",
                "signing journal",
                "the database",
                "node.json",
                "operator.json",
                "ann.json",
                "ben.json");
    }

    @Test
    void refusedStartNamesAllSettingsThatContradictTheDatabase() throws IOException {
        assertRefused(
                Map.of("halt-height", "1", "trusted", "1:" + "1".repeat(64)), "has been passed", "followed a fork");
    }

    @Test
    void nodeStartsWithDirectoriesLinkedToOtherVolumes() {
        try (ClusterNode node = new ClusterNode(config(Map.of()))) {
            assertThat(node.head().height()).isEqualTo(new Height(2));
        }
    }

    /** The chain is named by its file, since the name {@code dev} would imply development keys. */
    private NodeConfig config(Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "chain",
                cluster.genesisFile().toString(),
                "base-path",
                base().toString(),
                "listen-addr",
                "127.0.0.1",
                "port",
                "0",
                "rpc-port",
                "0"));
        settings.putAll(more);
        return NodeConfig.of(Settings.of(Optional.empty(), Map.of(), settings), Map.of());
    }

    private void assertRefused(Map<String, String> settings, String... reasons) throws IOException {
        NodeConfig config = config(settings);
        List<String> before = data();
        assertThatThrownBy(() -> Servers.start(config, KeySource.of(config, Map.of(), TestKeyCost.CHEAP))
                        .close())
                .hasMessageContainingAll(reasons);
        assertThat(data()).containsExactlyElementsOf(before);
    }

    /** The lock file gets the id of the process. */
    private List<String> data() throws IOException {
        return FileTrees.describe(directory).stream()
                .filter(line -> !line.startsWith("base/lock "))
                .toList();
    }
}
