package io.quorate.system.nightly.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.version.BuildInfo;
import io.quorate.junit.DevnetExtension;
import io.quorate.system.support.ChildJava;
import io.quorate.system.support.Cli;
import io.quorate.system.support.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** java.md, Builds: the projects of src/test/builds, built outside the repository from the installed artifacts. */
class JavaBuildsTest {
    private static final Path BUILDS = Path.of("src/test/builds").toAbsolutePath();

    /** Post-quantum votes make the client use more of Bouncy Castle, of which the shaded jar has only a part. */
    @RegisterExtension
    static DevnetExtension devnet = new DevnetExtension("--validators=1", "--scheme=ed25519+ml-dsa-65");

    @TempDir
    private static Path keys;

    @TempDir
    private Path project;

    @BeforeAll
    static void createLogAndKey() {
        String node = " --rpc " + devnet.url("alice");
        Cli.succeed(keys, "log share +invoices --retention 7d" + node);
        Cli.succeed(keys, "key generate --purpose instance --name shop --base-path DIR --no-passphrase");
        Cli.succeed(keys, "instance register shop --key-file DIR/keystore/shop.json --prefix shop" + node);
    }

    @Test
    void aSingleJarNeedsNoFiltersAndPrintsNoWarningOfJava() throws Exception {
        build("single-jar");

        Programs.Ran ran = tour(ChildJava.PROGRAM, "-cp", project + "/target/shop-1.jar", "shop.Tour");

        assertThat(ran.err().lines()).allMatch(line -> line.startsWith("SLF4J(W): "));
    }

    @Test
    void aNamedModuleNeedsOneRequiresAndCanBeLinked() throws Exception {
        // The manual's program of the lower classes must find their packages exported.
        Files.copy(
                Path.of("../../examples/java/src/main/java/example/orders/VoteAndVerify.java"),
                Files.createDirectories(project.resolve("src/main/java")).resolve("VoteAndVerify.java"));
        build("module-path");
        String jlink = Path.of(ChildJava.PROGRAM).resolveSibling("jlink").toString();
        String modules = project + "/target/shop-1.jar:" + project + "/target/dependency";
        succeed(jlink, "--module-path", modules, "--add-modules", "shop", "--output", project + "/image");

        Programs.Ran ran = tour(project + "/image/bin/java", "--module", "shop/shop.Tour");

        assertThat(ran.err().lines()).allMatch(line -> line.startsWith("SLF4J(W): "));
        try (Stream<Path> libraries = Files.list(project.resolve("target/dependency"))) {
            assertThat(libraries.map(jar -> jar.getFileName().toString().replaceFirst("-\\d.*", "")))
                    .containsExactlyInAnyOrder("sdk-shaded", "slf4j-api", "jspecify");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.5.16", "4.2.0"})
    void springBootKeepsItsOwnVersionsOfOurLibraries(String version) throws Exception {
        build("spring-boot", "-Dboot.version=" + version);

        Programs.Ran ran = tour(ChildJava.PROGRAM, "-jar", project + "/target/shop-1.jar");

        assertThat(ran.out()).contains("(v" + version + ")", "proven appends: 1.0", "own Protobuf: GeneratedMessageV3");
        assertThat(ran.err()).isEmpty();
    }

    private void build(String name, String... options) throws Exception {
        succeed("cp", "-R", BUILDS + "/common/.", BUILDS + "/" + name + "/.", project.toString());
        List<String> command = new ArrayList<>(List.of("mvn", "-B", "-q", "-f", project.toString(), "package"));
        command.add("-Dquorate.version=" + BuildInfo.CURRENT.version());
        command.addAll(List.of(options));
        succeed(command.toArray(String[]::new));
    }

    private Programs.Ran tour(String... java) throws Exception {
        String text = project.getFileName().toString();
        Stream<String> arguments = Stream.of(devnet.profiles().toString(), keys + "/keystore/shop.json", text);

        Programs.Ran ran = succeed(Stream.concat(Stream.of(java), arguments).toArray(String[]::new));

        assertThat(ran.out()).contains("private: " + text + "\n", "signed: " + text + "\n");
        return ran;
    }

    private Programs.Ran succeed(String... command) throws Exception {
        Programs.Ran ran = Programs.run(project, "", List.of(command), 10);
        assertThat(ran.status()).as(ran::toString).isZero();
        return ran;
    }
}
