package io.quorate.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Settings;
import io.quorate.system.support.Image;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** containers.md, In a container: the build context and the defaults of the image, which need no container engine. */
class ImageTest {
    private static final Path ROOT = Path.of("../..");

    /** The paths that {@code .dockerignore} lets into the build context, each with everything below it. */
    private static List<String> exceptions() throws IOException {
        List<String> rules = Files.readAllLines(ROOT.resolve(".dockerignore")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        assertThat(rules.get(0)).isEqualTo("*");
        assertThat(rules.subList(1, rules.size()))
                .as("exceptions without wildcards, which all engines read alike")
                .allMatch(rule -> rule.matches("![\\w./-]+"));
        return rules.stream().skip(1).map(rule -> rule.substring(1)).toList();
    }

    private static List<String> outsideTheContext(List<String> paths) throws IOException {
        List<String> exceptions = exceptions();
        return paths.stream()
                .filter(path -> exceptions.stream().noneMatch(Path.of(path)::startsWith))
                .toList();
    }

    /** The first group of each match in a file. */
    private static List<String> find(String file, String pattern) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(ROOT.resolve(file)))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static void addWithDependencies(String module, Set<String> modules) throws IOException {
        if (modules.add(module)) {
            String dependency =
                    "<dependency>\\s*<groupId>io.quorate</groupId>\\s*<artifactId>([\\w-]+)</artifactId>\\s*</";
            for (String other : find(module + "/pom.xml", dependency)) {
                addWithDependencies(folderOf(other), modules);
            }
        }
    }

    private static String folderOf(String artifact) {
        if (artifact.endsWith("client")) {
            return "sdk/java/" + artifact.replace("-client", "");
        }
        return artifact.contains("-") ? "apps/" + artifact.replace('-', '/') : artifact;
    }

    @Test
    void theContextHasThePomOfEveryModuleAndTheSourcesOfTheCommandLine() throws IOException {
        Set<String> built = new TreeSet<>();
        addWithDependencies("dist", built);
        List<String> needed = new ArrayList<>(List.of(
                "pom.xml", ".mvn", "config/chains", "dist/src/assembly", "dist/src/apps", "dist/src/classes.list"));
        find("pom.xml", "<module>(.+)</module>").forEach(module -> needed.add(module + "/pom.xml"));
        built.forEach(module -> needed.addAll(List.of(module + "/pom.xml", module + "/src/main")));

        assertThat(needed).contains("tests/system/pom.xml", "crypto/src/main", "apps/approvals/core/src/main");
        assertThat(outsideTheContext(needed)).isEmpty();
    }

    /** Maven would leave out a missing directory without an error. The image lacks only what the manual links to. */
    @Test
    void theContextHasEveryFileOfTheDistribution() throws IOException {
        String assembly = "dist/src/assembly/distribution.xml";
        List<String> needed = new ArrayList<>(find(assembly, "<source>\\$\\{project.basedir}/\\.\\./(.+)</source>"));
        for (String set : find(assembly, "(?s)<directory>\\$\\{project.basedir}/\\.\\./(.+?)</fileSet>")) {
            String directory = set.substring(0, set.indexOf('<'));
            List<String> included = Pattern.compile("<include>([^<*]+)")
                    .matcher(set)
                    .results()
                    .map(match -> directory + "/" + match.group(1))
                    .toList();
            needed.addAll(included.isEmpty() ? List.of(directory) : included);
        }

        assertThat(needed).contains("LICENSE", "docs", "scripts/quorate", "config/jvm.options");
        assertThat(outsideTheContext(needed)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".git/config",
                "passphrase",
                "data/keystore/consensus.json",
                "config/passphrase",
                "dist/target/lib",
                "node/src/test/java"
            })
    void theContextHasNoSecretsBuildResultsOrTests(String path) throws IOException {
        assertThat(outsideTheContext(List.of(path))).containsExactly(path);
    }

    @Test
    void everyExceptionNamesAPathThatExists() throws IOException {
        assertThat(exceptions())
                .allSatisfy(path -> assertThat(ROOT.resolve(path)).exists());
    }

    @Test
    void noVariableOfTheImageOverridesAMountedFile(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("node.toml"), "base-path = \"data\"");

        assertThat(Image.environment().keySet()).noneMatch(name -> name.startsWith("QUORATE_"));
        assertThat(basePath(Optional.of(file))).isEqualTo(directory.resolve("data"));
    }

    @Test
    void theDefaultBasePathIsOnTheVolume() throws IOException {
        assertThat(find("Dockerfile", "(?m)^VOLUME (.+)")).containsExactly("/var/lib/quorate");
        assertThat(basePath(Optional.empty())).isEqualTo(Path.of("/var/lib/quorate/local"));
    }

    private static Path basePath(Optional<Path> file) throws IOException {
        Map<String, String> environment = Image.environment();
        return NodeConfig.of(Settings.of(file, environment, Map.of("chain", "local")), environment)
                .storage()
                .basePath();
    }
}
