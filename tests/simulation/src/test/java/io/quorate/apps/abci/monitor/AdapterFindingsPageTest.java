package io.quorate.apps.abci.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apps.abci.core.AdapterFinding;
import io.quorate.cli.SourceTree;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AdapterFindingsPageTest {
    @ParameterizedTest
    @EnumSource
    void theGuideListsEachFindingWithTheProbesThatItFails(AdapterFinding.Code code) {
        String probes = switch (code.impact()) {
            case STOPPED -> "both";
            case NOT_READY -> "`/ready`";
            case WARNING -> "none";
        };
        assertThat(SourceTree.read(Path.of("apps/abci/docs/abci.md")).lines())
                .filteredOn(line -> line.startsWith("| ") && line.contains("`" + code.label() + "`"))
                .singleElement()
                .asString()
                .endsWith("| " + probes + " |");
    }
}
