package io.quorate.node.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FullCollectionsTest {
    @ParameterizedTest
    @CsvSource({"30,90,false", "30,100,true", "400,790,false", "400,810,true"})
    void theOldGenerationIsCollectedOnceItHasDoubledAndGrownBy64MiB(long survived, long used, boolean due) {
        assertThat(FullCollections.isDue(used << 20, survived << 20)).isEqualTo(due);
    }
}
