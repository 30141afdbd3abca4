package io.quorate.node.memory;

import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.ParameterizedTest;
import static org.assertj.core.api.Assertions.assertThat;

class FullCollectionsTest {
    @ParameterizedTest
    @CsvSource({"30,150,false", "30,160,true", "400,790,false", "400,810,true"})
    void theOldGenerationIsCollectedOnceItHasDoubledAndGrownBy128MiB(long survived, long used, boolean due) {
        assertThat(FullCollections.isDue(used << 20, survived << 20)).isEqualTo(due);
    }
}
