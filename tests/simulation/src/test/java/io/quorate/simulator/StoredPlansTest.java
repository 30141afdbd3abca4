package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulator.plan.PlanSetting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No plan that has once broken a check breaks one now. */
@Tag("simulation")
@Tag("full")
class StoredPlansTest {
    private static final Path PAGE = Path.of("../../simulator/docs/attack-plans.md");

    @ParameterizedTest
    @MethodSource("io.quorate.simulator.StoredScenarios#plans")
    void everyInvariantHolds(String file) {
        assertThat(ProgramSimulation.run(StoredScenarios.plan(file)).violation())
                .isEmpty();
    }

    @Test
    void theManualHasEverySettingWithItsDefault() throws IOException {
        String page = Files.readString(PAGE);

        for (PlanSetting setting : PlanSetting.values()) {
            String name = setting.name().toLowerCase(Locale.ROOT).replace('_', '-');
            assertThat(page)
                    .containsPattern("\\| `" + name + "` \\|[^|]+\\| "
                            + setting.samples().get(0) + " \\|");
        }
    }
}
