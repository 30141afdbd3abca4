package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulator.plan.Plan;
import io.quorate.simulator.plan.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No plan that has once broken a check breaks one now. A plan's file is named {@code NAME-SEED.plan}. */
@Tag("simulation")
@Tag("full")
class StoredPlansTest {
    private static final Path PAGE = Path.of("../../docs/internals/attack-plans.md");

    static List<Path> plans() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src", "test", "plans"))) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("plans")
    void everyInvariantHolds(Path file) throws IOException {
        long seed = Long.parseLong(file.getFileName().toString().replaceAll(".*-([0-9]+)\\.plan", "$1"));

        assertThat(Simulation.run(Plan.parse(Files.readString(file)).scenario(seed)).violation()).isEmpty();
    }

    @Test
    void theManualHasEverySettingWithItsDefault() throws IOException {
        String page = Files.readString(PAGE);

        for (Setting setting : Setting.values()) {
            String name = setting.name().toLowerCase(Locale.ROOT).replace('_', '-');
            assertThat(page).containsPattern("\\| `" + name + "` \\|[^|]+\\| " + setting.samples().get(0) + " \\|");
        }
    }
}
