package io.quorate.api.governance;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ParameterTextTest {
    @Test
    void allWrongParametersAreNamedWithTheTrueReason() {
        Map<String, String> values = Map.of("max-block-bytes", "1".repeat(20), "block-intervals", "1s");

        assertThatThrownBy(() -> ParameterText.parse(values))
                .hasMessageContainingAll("1 is too large", "unknown parameter \"block-intervals\"");
    }
}
