package io.quorate.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LiveScreenTest {
    @Test
    void theViewNeitherWrapsNorScrolls() {
        List<String> lines = List.of("x".repeat(40), "y".repeat(39), "c", "d");

        assertThat(LiveScreen.fit(lines, 41, 5)).isEqualTo(lines);
        assertThat(LiveScreen.fit(lines, 40, 4))
                .containsExactly("x".repeat(36) + "...", "y".repeat(39), "2 more lines: see quorate status");
    }
}
