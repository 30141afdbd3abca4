package io.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.Chains;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the unpacked distribution. Runs after packaging. */
class DistributionTest {
    private static Path home = Path.of("");

    @BeforeAll
    static void unpack(@TempDir Path directory) throws Exception {
        home = directory;
        Path tar = Programs.require("tar", "apt-get install tar");
        try (Stream<Path> packaged = Files.list(Path.of("..", "dist", "target"))) {
            List<Path> archives = packaged.filter(
                            path -> path.getFileName().toString().matches("quorate-.*\\.tar\\.gz"))
                    .toList();
            assertThat(archives).hasSize(1);
            String archive = archives.get(0).toAbsolutePath().toString();
            Programs.Ran ran = Programs.run(
                    home, "", List.of(tar.toString(), "-xzf", archive, "--strip-components=1", "--directory=" + home));
            assertThat(ran.status()).as(ran.toString()).isZero();
        }
    }

    /** Makes a decision, and writes its receipt and the genesis file. */
    private static void decide(Path directory, Path receipt) throws Exception {
        Files.write(receipt.resolveSibling("genesis.json"), Chains.bytes("dev"));
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).developmentChain("dev").start()) {
            Rpc node = new Rpc(cluster.node("alice"));
            node.result("system.register", Map.of("instanceId", "bare"));
            node.result(
                    "system.quorum.vote",
                    Map.of("instanceId", "bare", "decision", "bare", "value", "yes", "totalInstances", 1));
            CommandResult fetched = CommandResult.of(
                    "receipt",
                    "--decision",
                    "bare",
                    "--out",
                    receipt.toString(),
                    "--rpc",
                    node.url().toString());
            assertThat(fetched.status()).as(fetched.toString()).isZero();
        }
    }

    /**
     * Simulates another machine: only the distribution, the genesis file and the receipt; an empty environment; a
     * minimal Java runtime; no network interface.
     */
    @Test
    void aReceiptIsVerifiedOnABareRuntimeWithoutANetwork(@TempDir Path work) throws Exception {
        decide(work, home.resolve("decision.receipt"));
        List<String> command = new ArrayList<>();
        Path unshare = Programs.require("unshare", "apt-get install util-linux");
        if (Programs.run(work, "", List.of(unshare.toString(), "-rn", "true")).status() == 0) {
            command.addAll(List.of(unshare.toString(), "-rn"));
        } else {
            System.err.println(
                    "\n!! this machine gives no network of its own to a process: verified beside its network\n");
        }
        command.addAll(List.of(
                "/usr/bin/env",
                "-i",
                "--chdir=" + home,
                "PATH=/usr/bin:/bin",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "QUORATE_JAVA_OPTS=--limit-modules java.se,jdk.unsupported,jdk.crypto.ec",
                "bin/quorate",
                "verify",
                "decision.receipt",
                "--chain",
                "genesis.json"));

        Programs.Ran ran = Programs.run(work, "", command, 10);

        assertThat(ran.err()).isEmpty();
        assertThat(ran.out()).startsWith("proven: decision \"bare\" is DECIDED: \"yes\" with 1 vote, as of block ");
        assertThat(ran.status()).isZero();
    }

    /** The names of the native libraries in all jars. */
    private static List<String> natives() throws IOException {
        List<String> names = new ArrayList<>();
        try (Stream<Path> jars = Files.list(home.resolve("lib"))) {
            for (Path jar :
                    jars.filter(file -> file.toString().endsWith(".jar")).toList()) {
                try (ZipFile entries = new ZipFile(jar.toFile())) {
                    entries.stream()
                            .map(ZipEntry::getName)
                            .filter(name -> name.matches(".*\\.(so|dll|jnilib|dylib)"))
                            .map(name -> name.substring(name.lastIndexOf('/') + 1))
                            .forEach(names::add);
                }
            }
        }
        return names;
    }

    @Test
    void theDistributionRunsWithNativeLibrariesOfSupportedPlatformsOnly() throws Exception {
        assertThat(natives())
                .contains(
                        "libjnidispatch.so",
                        "librocksdbjni-linux64.so",
                        "librocksdbjni-linux-aarch64.so",
                        "libnetty_tcnative_linux_x86_64.so",
                        "libnetty_tcnative_linux_aarch_64.so",
                        "libnetty_transport_native_epoll_x86_64.so",
                        "libnetty_transport_native_epoll_aarch_64.so")
                .allMatch(name -> name.endsWith(".so") && !name.matches(".*(linux32|ppc64|riscv|s390).*"));
        try (Stream<Path> files = Files.list(home)) {
            Path jar = files.filter(file -> file.toString().endsWith(".jar"))
                    .findFirst()
                    .orElseThrow();
            String java =
                    Path.of(System.getProperty("java.home"), "bin", "java").toString();
            List<String> devnet = List.of("devnet", "--validators", "1", "--exit-after-demo", "--base-path");
            List<String> command = new ArrayList<>(List.of(java, "-cp", jar.toString(), "io.quorate.dist.Main"));
            command.addAll(devnet);
            command.add(home.resolve("validators").toString());

            Programs.Ran ran = Programs.run(home, "", command);

            assertThat(ran.status()).as(ran.toString()).isZero();
            assertThat(ran.out()).contains("decided: \"yes\"").contains("verified offline");
        }
    }
}
