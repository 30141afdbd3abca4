package io.quorate.system.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.dist.Main;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.Shell;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests non-ASCII text in locales without it, as under cron and systemd. The text is in shell scripts, because Java
 * would encode a process's arguments in this test's own locale.
 */
class LocaleTest {
    private static final String BARE = "env -i PATH=\"$PATH\" JAVA_HOME='" + System.getProperty("java.home") + "' ";

    @AutoClose
    private static InProcessCluster cluster;

    @TempDir
    private Path directory = Path.of("");

    @BeforeAll
    static void start(@TempDir Path shared) throws Exception {
        cluster = InProcessCluster.in(shared).validators("alice").start();
    }

    /** Installs the real launcher script beside a jar with the classes of this test. */
    private Path launcher() throws IOException {
        Path bin = Files.createDirectories(directory.resolve("installed/bin"));
        Path launcher = Files.copy(
                Path.of("../..", "scripts", "quorate"), bin.resolve("quorate"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.copy(
                Path.of("../..", "config", "jvm.options"),
                Files.createDirectory(bin.resolveSibling("config")).resolve("jvm.options"));
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes()
                .put(
                        Attributes.Name.CLASS_PATH,
                        Stream.of(Shell.classPath().split(File.pathSeparator, -1))
                                .map(part -> Path.of(part).toUri().toString())
                                .collect(Collectors.joining(" ")));
        try (OutputStream out = Files.newOutputStream(directory.resolve("installed/dist-1.jar"));
                JarOutputStream jar = new JarOutputStream(out, manifest)) {
            jar.finish();
        }
        return launcher;
    }

    /** The third locale is one that ssh forwards to a machine where it is not fully installed. */
    @ParameterizedTest
    @ValueSource(strings = {"LC_ALL=C", "", "LANG=C.UTF-8 LC_TIME=xx_XX.UTF-8"})
    void theLauncherHandlesUtf8InAnyLocale(String locale) throws Exception {
        String quorate = BARE + locale + " '" + launcher() + "' ";
        Rpc client = new Rpc(cluster.node("alice"));
        client.result("system.register", Map.of("instanceId", "abroad"));
        String decision = "größe in " + locale;

        Programs.Ran ran = Shell.in(directory)
                .run(quorate + "vote --instance abroad --decision '" + decision
                        + "' --value Zürich --total-instances 1 --rpc "
                        + client.url() + "\nmkdir Käse\ncd Käse\n"
                        + quorate + "key generate --purpose node --no-passphrase --base-path Öl\n"
                        + "test -d ../Käse/Öl/keystore");

        assertThat(ran.status()).as(ran.toString()).isZero();
        assertThat(ran.out()).contains("vote 1 on \"" + decision + "\"; decided: \"Zürich\"");
    }

    @Test
    void withoutTheLauncherUndecodableTextIsRefused() throws Exception {
        String quorate = "'" + System.getProperty("java.home") + "/bin/java' -cp '" + Shell.classPath() + "' "
                + Main.class.getName() + " ";
        String generate = quorate + "key generate --purpose node --no-passphrase --base-path ";

        Programs.Ran ran = Shell.in(directory)
                .run("export LC_ALL=C\n"
                        + quorate + "vote --instance a --decision b --value Zürich || echo $?\n"
                        + "QUORATE_PASSPHRASE=größe " + quorate + "key list --base-path x || echo $?\n"
                        + "mkdir Käse\ncd Käse\n" + generate + "x || echo $?");

        assertThat(ran.out()).isEqualTo("2\n2\n2\n");
        assertThat(ran.err()).isEqualTo("""
                quorate: argument 7 cannot be decoded as UTF-8 in this locale: set LC_ALL=C.UTF-8
                quorate: variable QUORATE_PASSPHRASE cannot be decoded as UTF-8 in this locale: set LC_ALL=C.UTF-8
                quorate: the working directory's path cannot be decoded as UTF-8 in this locale: set LC_ALL=C.UTF-8
                """);
    }
}
