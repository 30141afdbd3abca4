package io.quorate.simulator.explore;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.simulator.explore.ExplorerTest.Instance;
import io.quorate.simulator.planted.PlantedBug;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows that the exploration can find real bugs. */
@Tag("planted")
@Tag("nightly-searches")
class ExplorerPlantedBugsTest {
    @ParameterizedTest
    @CsvSource({
        "VOTES_FORGOTTEN, ONE_VIEW_AND_A_CRASH_AT_ANY_CALL",
        "SENT_BEFORE_SYNC, ONE_VIEW",
        "CERTIFICATES_NOT_KEPT, ONE_VIEW",
        "BLOCKS_NOT_KEPT, ONE_VIEW",
        "QUORUM_OFF_BY_ONE, ONE_VIEW",
        "NOTARIZES_TWICE, ONE_VIEW",
        "NOTARIZES_AFTER_NULLIFY, ONE_VIEW",
        "FINALIZES_AFTER_NULLIFY, ONE_VIEW",
        "QUORUM_BY_COUNT, UNEQUAL_POWERS_VOTE_BY_VOTE",
        "NULLIFICATIONS_FORGOTTEN, A_BYZANTINE_SECOND_LEADER",
        "PARENT_UNCHECKED, THE_SECOND_LEADER_NAMES_TWO_PARENTS",
        "PROPOSES_ON_THE_LAST_BLOCK, THE_LAST_BLOCK_TWICE",
        "BODY_UNCHECKED, MANGLED_BODIES",
        "SIGNS_WITHOUT_ASKING, A_LOST_DISK_AND_AN_HONEST_LEADER",
        "REPORTED_VOTES_IGNORED, A_LOST_DISK_AND_AN_HONEST_LEADER",
        "NO_FINALITY_DURING_RECOVERY, A_RESTART_IN_THE_NEXT_EPOCH"
    })
    void aPlantedBugIsFound(PlantedBug bug, Instance instance) {
        PlantedBug.Planted planted = bug.plant();
        try {
            assertThatThrownBy(() -> instance.explorer(50_000, Long.MAX_VALUE).explore(ExplorerTest::print))
                    .isInstanceOf(AssertionError.class)
                    .satisfies(found -> System.out.println(bug + " in " + instance + ": " + found));
        } finally {
            planted.close();
        }
    }
}
