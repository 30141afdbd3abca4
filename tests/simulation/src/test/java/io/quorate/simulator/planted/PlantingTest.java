package io.quorate.simulator.planted;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A commit that renames what a bug is planted in fails at once, although the searches for the bugs run only at night. */
@Tag("planted")
@Tag("full")
class PlantingTest {
    private static final String TYPE = "protocol.types.CoreInvariant";

    @ParameterizedTest
    @MethodSource("io.quorate.simulator.planted.Plantable#all")
    void everyBugCanBePlantedAndRemoved(Plantable bug) {
        bug.plant().close();
    }

    @Test
    void aBugCannotBePlantedInAMethodThatIsGone() {
        assertThatIllegalStateException()
                .isThrownBy(() -> PlantedBug.plant(MethodRewrite.advise(TYPE, "gone", PlantedAdvice.Skip.class)))
                .withMessageContaining("gone in io.quorate." + TYPE);
    }

    @Test
    void aBugCannotLeaveOutACallThatIsGone() {
        assertThatIllegalStateException()
                .isThrownBy(() -> PlantedBug.plant(MethodRewrite.leaveOut(TYPE, "require", "java.util.List", "clear")))
                .withMessageContaining("call of clear");
    }
}
