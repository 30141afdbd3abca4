package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apps.approvals.node.ApprovalMetrics;
import io.quorate.apps.log.node.LogMetricsFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** findings.md lists the findings of the whole program. */
class FindingsPageTest {

    @Test
    void theManualListsEveryCodeWithItsLevelAndTheProbesThatItFails() throws IOException {
        List<String> documented = Files.readAllLines(Path.of("../../docs/operate/findings.md")).stream()
                .filter(line -> line.startsWith("| `"))
                .map(line -> String.join(
                        "|",
                        List.of(line.replaceAll("[ `]", "").split("\\|", -1)).subList(1, 4)))
                .toList();

        Map<String, FindingCode> codes = new TreeMap<>(Map.of(
                ApprovalMetrics.FINDING,
                FindingCode.APPLICATION,
                LogMetricsFixture.FINDING,
                FindingCode.APPLICATION,
                LogMetricsFixture.KEY_FINDING,
                FindingCode.APPLICATION));
        FindingCode.ofPlatform().forEach(code -> codes.put(code.label(), code));
        List<String> existing = new ArrayList<>();
        codes.forEach((label, code) -> existing.add(label + "|" + code.level() + "|"
                + (code.failsHealth() ? "/health" : "") + (code.failsReadiness() ? "/ready" : "")));

        assertThat(documented).containsExactlyInAnyOrderElementsOf(existing);
    }
}
