package io.quorate.system.nightly.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.genesis.DevelopmentChains;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.system.support.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** install.md, As a Debian service. Unpacks the package, since installing it needs root. */
class DebianPackageTest {
    @TempDir
    Path root;

    @BeforeEach
    void unpack() throws Exception {
        Path dpkg = Programs.require("dpkg-deb", "apt-get install dpkg");
        try (Stream<Path> packaged = Files.list(Path.of("../..", "dist", "target"))) {
            List<Path> packages =
                    packaged.filter(path -> path.toString().endsWith(".deb")).toList();
            assertThat(packages).hasSize(1);
            Programs.Ran ran = Programs.run(
                    root,
                    "",
                    List.of(
                            dpkg.toString(),
                            "--extract",
                            packages.get(0).toAbsolutePath().toString(),
                            root.toString()));
            assertThat(ran.status()).as(ran.toString()).isZero();
        }
    }

    @Test
    void theServicesSettingsAreValidAndItHasAClassArchive() throws Exception {
        // As the installation does.
        Programs.Ran created = Programs.run(
                root,
                "",
                List.of(root.resolve("usr/share/quorate/bin/class-archive").toString()));
        assertThat(created.status()).as(created.toString()).isZero();
        Path config = root.resolve("etc/quorate");
        Files.write(config.resolve("genesis.json"), DevelopmentChains.bytes("dev"));
        String unit = Files.readString(root.resolve("lib/systemd/system/quorate.service"));
        assertThat(unit).contains("ExecStart=/usr/bin/quorate node --config /etc/quorate/node.toml");
        assertThat(Files.readSymbolicLink(root.resolve("usr/bin/quorate")))
                .isEqualTo(Path.of("/usr/share/quorate/bin/quorate"));

        Programs.Ran ran = Programs.run(
                root,
                "",
                List.of(
                        root.resolve("usr/share/quorate/bin/quorate").toString(),
                        "node",
                        "--config",
                        config.resolve("node.toml").toString(),
                        "--print-config"));

        assertThat(ran.status()).as(ran.toString()).isZero();
        assertThat(ran.out())
                .contains("base-path = \"/var/lib/quorate\"")
                .contains("chain = \"" + config.resolve("genesis.json") + "\"");
        String quorate = root.resolve("usr/share/quorate/bin/quorate").toString();
        assertThatCommandsUseTheClassArchive(quorate);
        assertThatMostClassesOfANodeAreArchived(quorate);
    }

    private void assertThatCommandsUseTheClassArchive(String quorate) throws Exception {
        Programs.Ran ran = Programs.run(
                root,
                "",
                List.of(
                        "/usr/bin/env",
                        "QUORATE_CLIENT_JAVA_OPTS=-Xlog:class+load::none",
                        quorate,
                        "key",
                        "inspect",
                        "--alice"));

        assertThat(ran.status()).as(ran.err()).isZero();
        assertThat(ran.out().lines())
                .contains(
                        "io.quorate.cli.keys.KeyCommand source: shared objects file",
                        "org.bouncycastle.math.ec.rfc8032.Ed25519 source: shared objects file");
    }

    private void assertThatMostClassesOfANodeAreArchived(String quorate) throws Exception {
        Path log = root.resolve("loaded");
        List<String> command = new ArrayList<>(List.of(
                "/usr/bin/env",
                "XDG_STATE_HOME=" + root,
                "QUORATE_JAVA_OPTS=-Xlog:class+load:file=" + log + ":none",
                quorate));
        command.addAll(List.of("--chain", "dev", "--tmp", "--port", "0", "--rpc-port", "0", "--halt-height", "2"));
        Programs.Ran ran = Programs.run(root, "", command);

        assertThat(ran.status()).as(ran.toString()).isZero();
        assertThat(ran.out()).contains("signatures ed25519 by " + SignatureSchemes.library("ed25519"));
        List<String> own = Files.readAllLines(log).stream()
                .filter(line -> line.startsWith("io.quorate.") && !line.contains("$$Lambda"))
                .toList();
        assertThat(own).hasSizeGreaterThan(500);
        assertThat(own.stream().filter(line -> !line.endsWith("source: shared objects file")))
                .as("dist/src/classes.list has fallen behind the code: run scripts/class-archive --record")
                .hasSizeLessThan(own.size() / 5);
    }

    @Test
    void theServiceIsUnprivilegedHardenedAndRestarted() throws Exception {
        assertThat(Files.readAllLines(root.resolve("lib/systemd/system/quorate.service")))
                .contains("User=quorate", "NoNewPrivileges=yes", "CapabilityBoundingSet=", "ProtectSystem=strict")
                .contains("Restart=on-failure")
                .as("output goes to the journal unless a unit says otherwise")
                .noneMatch(line -> line.startsWith("StandardOutput") || line.startsWith("StandardError"));
    }

    /** storage.md, Links and read-only access. ProtectSystem=strict leaves only the listed places writable. */
    @Test
    void theServiceCanWriteToASecondDisk() throws Exception {
        assertThat(Files.readAllLines(root.resolve("lib/systemd/system/quorate.service")))
                .contains("ReadWritePaths=-/mnt -/srv -/media");
    }

    @Test
    void theSignerHasItsOwnUserAndIsNotRestartedAfterAWrongPin() throws Exception {
        assertThat(Files.readAllLines(root.resolve("lib/systemd/system/quorate-signer.service")))
                .contains("User=quorate-signer", "ProtectSystem=strict", "RestartPreventExitStatus=2");
    }

    @Test
    void thePackageHasTheFileFromWhichTheSignerTakesItsOptions() throws Exception {
        assertThat(Files.readAllLines(root.resolve("lib/systemd/system/quorate-signer.service")))
                .contains("EnvironmentFile=/etc/quorate-signer/options");
        assertThat(root.resolve("etc/quorate-signer/options")).content().contains("OPTIONS=--node");
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorate.service", "quorate-signer.service"})
    void aServiceIsRestartedIfASighupComesBeforeTheLauncherRuns(String name) throws Exception {
        assertThat(Files.readAllLines(root.resolve("lib/systemd/system").resolve(name)))
                .contains("RestartForceExitStatus=SIGHUP");
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorate.service", "quorate-signer.service"})
    void systemdAcceptsTheUnit(String name) throws Exception {
        Path systemd = Programs.require("systemd-analyze", "apt-get install systemd");
        // The program is not installed here, so the check gets one that is there.
        Path unit = root.resolve("lib/systemd/system").resolve(name);
        Files.writeString(unit, Files.readString(unit).replace("/usr/bin/quorate", "/bin/true"));
        Programs.Ran ran = Programs.run(root, "", List.of(systemd.toString(), "verify", unit.toString()));
        assertThat(ran.err()).doesNotContain(name);
        assertThat(ran.status()).as(ran.toString()).isZero();
    }
}
