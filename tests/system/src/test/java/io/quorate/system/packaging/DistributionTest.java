package io.quorate.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.genesis.DevelopmentChains;
import io.quorate.cli.CommandResult;
import io.quorate.cli.PageText;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.ChildJava;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the unpacked distribution. Runs after packaging. */
class DistributionTest {
    private static final String NATIVE = ".*\\.(so|dll|jnilib|dylib)";

    private static Path home = Path.of("");

    @BeforeAll
    static void unpack(@TempDir Path directory) throws Exception {
        home = directory;
        Path tar = Programs.require("tar", "apt-get install tar");
        try (Stream<Path> packaged = Files.list(Path.of("../..", "dist", "target"))) {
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
        Files.write(receipt.resolveSibling("genesis.json"), DevelopmentChains.bytes("dev"));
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
                "QUORATE_CLIENT_JAVA_OPTS=--limit-modules java.se,jdk.unsupported",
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

    private static List<Path> allFiles() throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            return files.map(home::relativize).toList();
        }
    }

    /** The Debian package has the same files, in {@code /usr/share/quorate}. */
    @Test
    void everyRelativeLinkOfEveryPageLeadsToAFileOfTheArchive() throws IOException {
        List<Path> files = allFiles();
        List<String> dead = new ArrayList<>();
        for (Path page :
                files.stream().filter(file -> file.toString().endsWith(".md")).toList()) {
            PageText.links(Files.readString(home.resolve(page))).stream()
                    .map(link -> link.replaceFirst("#.*", ""))
                    .filter(link -> !link.isEmpty()
                            && !files.contains(page.resolveSibling(link).normalize()))
                    .forEach(link -> dead.add(page + " links to " + link));
        }

        assertThat(files).map(Path::toString).contains("README.md", "CHANGELOG.md", "examples/escrow/pom.xml");
        assertThat(dead)
                .as("add the file to dist/src/assembly/distribution.xml, or name it without a link")
                .isEmpty();
    }

    @Test
    void theExamplesAndClientsHaveExecutableScriptsAndNoBuildOutput() throws IOException {
        assertThat(home.resolve("examples/release-gate/install.sh")).isExecutable();
        assertThat(allFiles())
                .map(Path::toString)
                .noneMatch(file -> file.matches("(examples|sdk)/.*/(target|node_modules|__pycache__|dist|build)"));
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
                            .filter(name -> name.matches(NATIVE))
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
            List<String> devnet =
                    List.of("devnet", "--free-ports", "--validators", "1", "--exit-after-demo", "--base-path");
            List<String> command = new ArrayList<>(List.of(java, "-cp", jar.toString(), "io.quorate.dist.Main"));
            command.addAll(devnet);
            command.add(home.resolve("validators").toString());

            Programs.Ran ran = Programs.run(home, "", command);

            assertThat(ran.status()).as(ran.toString()).isZero();
            assertThat(ran.out()).contains("verified offline: entries 1 to 2 of @shared");
        }
    }

    /** With the other processor's jar first, this machine has to choose as an ARM64 machine does. */
    @Test
    void aNodeLoadsTheSignatureLibraryOfItsProcessor() throws Exception {
        List<Path> jars = files("lib", "AmazonCorretto.*-linux-(aarch_64|x86_64)\\.jar");
        assertThat(jars).hasSize(2);
        Path foreign = jars.get("aarch64".equals(System.getProperty("os.arch")) ? 1 : 0);

        String log = java(
                "-cp",
                foreign + File.pathSeparator + files(".", "dist-.*").get(0),
                "io.quorate.dist.Main --chain dev --tmp --port 0 --rpc-port 0 --halt-height 1");

        assertThat(log).contains("signatures ed25519 by ACCP");
    }

    @Test
    void commandsThatCallOrVerifyRunByJavaJarWithoutAnyNativeLibrary(@TempDir Path work) throws Exception {
        String jar = Files.copy(files(".", "dist-.*").get(0), work.resolve("dist.jar"))
                .toString();
        Path lib = Files.createDirectory(work.resolve("lib"));
        for (Path library : files("lib", ".*\\.jar")) {
            copyWithoutNatives(library, lib.resolve(library.getFileName()));
        }
        Path receipt = work.resolve("receipt");

        try (InProcessCluster cluster =
                InProcessCluster.in(work).developmentChain("dev").start()) {
            String rpc = " --rpc " + new Rpc(cluster.node("alice")).url();
            java("-jar", jar, "kv put colour blue" + rpc);
            java("-jar", jar, "receipt --key colour --out " + receipt + rpc);
        }

        assertThat(java("-jar", jar, "verify " + receipt + " --chain dev")).contains("proven", "blue");
    }

    private static void copyWithoutNatives(Path from, Path to) throws IOException {
        try (ZipFile jar = new ZipFile(from.toFile())) {
            if (jar.stream().noneMatch(entry -> entry.getName().matches(NATIVE))) {
                Files.copy(from, to);
                return;
            }
            try (ZipOutputStream copy = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(to)))) {
                for (ZipEntry entry : Collections.list(jar.entries())) {
                    if (!entry.getName().matches(NATIVE)) {
                        copy.putNextEntry(new ZipEntry(entry.getName()));
                        jar.getInputStream(entry).transferTo(copy);
                    }
                }
            }
        }
    }

    private static List<Path> files(String directory, String pattern) throws IOException {
        try (Stream<Path> files = Files.list(home.resolve(directory))) {
            return files.filter(file -> file.getFileName().toString().matches(pattern))
                    .sorted()
                    .toList();
        }
    }

    /** Runs Java without the launcher, and returns its output. It must succeed. */
    private static String java(String option, String jars, String words) throws Exception {
        List<String> command = new ArrayList<>(
                List.of("env", "XDG_STATE_HOME=" + home, ChildJava.PROGRAM, "-XX:TieredStopAtLevel=1", option, jars));
        command.addAll(List.of(words.split(" ")));
        Programs.Ran ran = Programs.run(home, "", command);
        assertThat(ran.status()).as(ran.toString()).isZero();
        return ran.out();
    }
}
