package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.memory.MemoryBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemoryOptionsTest {
    @Test
    void theOptionOverridesTheEnvironmentAndThatTheFile(@TempDir Path directory) throws IOException {
        String file = Files.writeString(directory.resolve("node.toml"), "'memory' = '600MB' # small")
                .toString();
        Map<String, String> environment = Map.of("QUORATE_CONFIG", file, "QUORATE_MEMORY", "700MB");

        assertThat(MemoryOptions.of(List.of("node", "--config", file), Map.of()))
                .isEqualTo(options("600MB"));
        assertThat(MemoryOptions.of(List.of(), Map.of("QUORATE_CONFIG", file))).isEqualTo(options("600MB"));
        assertThat(MemoryOptions.of(List.of(), environment)).isEqualTo(options("700MB"));
        assertThat(MemoryOptions.of(List.of("--memory=800MB"), environment)).isEqualTo(options("800MB"));
    }

    @Test
    void anotherSettingThatIsWrongButOverriddenDoesNotMatter() {
        assertThat(MemoryOptions.of(List.of("--port", "1", "--memory", "1GB"), Map.of("QUORATE_PORT", "x")))
                .isEqualTo(options("1GB"));
    }

    @Test
    void withAWrongSizeJavaStillStartsSoThatTheNodeReportsIt() {
        assertThat(MemoryOptions.of(List.of("--memory", "much"), Map.of())).isEqualTo(options("512MB"));
    }

    private static List<String> options(String size) {
        return MemoryBudget.parse(size).javaOptions(List.of());
    }
}
