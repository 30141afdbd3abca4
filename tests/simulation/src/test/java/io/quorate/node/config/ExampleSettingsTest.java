package io.quorate.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The example file has the settings of the whole program. */
class ExampleSettingsTest {

    @Test
    void theExampleFileIsValidAndNamesEverySetting() throws IOException {
        Path example = Path.of("../..", "config", "node.example.toml");

        Settings settings = Settings.of(Optional.of(example), Map.of(), Map.of());

        assertThat(settings.get(Setting.CHAIN)).isEqualTo("local");
        String text = Files.readString(example);
        assertThat(Setting.names()).allSatisfy(name -> assertThat(text).containsPattern("(?m)^(# )?" + name + " = "));
    }
}
