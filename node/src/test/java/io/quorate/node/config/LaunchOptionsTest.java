package io.quorate.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.memory.MachineMemory;
import io.quorate.node.memory.MemoryBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LaunchOptionsTest {
    private static final List<String> BY_DEFAULT =
            MemoryBudget.byDefault(MachineMemory.read(), 1).javaOptions(List.of());

    @TempDir
    private Path home;

    private static List<String> launch(String words, Map<String, String> environment) {
        return LaunchOptions.of(List.of(words.split(" ", -1)), environment);
    }

    private static List<String> options(String size) {
        return MemoryBudget.parse(size).javaOptions(List.of());
    }

    private Path file(String text) throws IOException {
        return Files.writeString(home.resolve("node.toml"), text);
    }

    @ParameterizedTest
    @CsvSource({
        "node, optimizing",
        "--bob, quick",
        "--chain dev --tmp, quick",
        "--bob --compiler optimizing, optimizing",
        "--compiler=quick, quick",
        "--name bob --compiler, optimizing"
    })
    void theOptimizingCompilerRunsUnlessANodeHasDevelopmentKeysOrChoosesOtherwise(String words, String compiler) {
        assertThat(launch(words, Map.of())).startsWith("[" + compiler + "-compiler]");
    }

    @Test
    void theOptionOverridesTheEnvironmentAndThatTheFile() throws IOException {
        Path file = file("\ufeff# memory = \"1GB\"\r\nname = \"memory\"\r\n 'memory' = \"\"\"\r\n600MB\"\"\" # small");
        Map<String, String> both = Map.of("QUORATE_CONFIG", file.toString(), "QUORATE_MEMORY", "700MB");

        assertThat(launch("node --config " + file, Map.of())).containsAll(options("600MB"));
        assertThat(launch("--config=" + file, Map.of("QUORATE_MEMORY", ""))).containsAll(options("600MB"));
        assertThat(launch("node", Map.of("QUORATE_CONFIG", file.toString()))).containsAll(options("600MB"));
        assertThat(launch("node", both)).containsAll(options("700MB"));
        assertThat(launch("--memory=800MB", both)).containsAll(options("800MB"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"~", "$HOME", "${HOME}"})
    void aConfigurationIsFoundInTheHomeDirectory(String prefix) throws IOException {
        file("memory = '601MB'");

        assertThat(launch("--config=" + prefix + "/node.toml", Map.of("HOME", home.toString())))
                .containsAll(options("601MB"));
    }

    @Test
    void theOperatorsHeapIsLeftAlone() {
        assertThat(launch("--memory 2GB", Map.of("QUORATE_JAVA_OPTS", "-Da -Xmx40m")))
                .noneMatch(option -> option.startsWith("-Xm"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory = '2GB", "memory = 2", "memory = ['2GB']", "[memory]", "memory = '511MB'"})
    void withAWrongFileJavaStillStartsSoThatTheNodeReportsIt(String text) throws IOException {
        assertThat(launch("--config " + file(text), Map.of())).containsAll(BY_DEFAULT);
    }

    @Test
    void aConfigurationInAPipeIsLeftForTheNode() throws Exception {
        Path pipe = home.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();

        assertThat(launch("--config " + pipe + " --memory 700MB", Map.of())).containsAll(options("700MB"));
    }
}
