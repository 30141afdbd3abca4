package io.quorate.simulator.explore;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulator.SampleSize;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.explore.LostJournal.Choice;
import io.quorate.simulator.explore.LostJournal.Outcome;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Explores the rule of consensus.md, Before the first vote of a process. A build tries a random sample of the
 * choices, or all if its depth asks for as many.
 */
@Tag("simulation")
@Tag("full")
class LostJournalTest {
    private static final int SAMPLE = SampleSize.of(100);

    @Test
    @Tag("sweep")
    void aValidatorContradictsNoVoteThatAnAnsweringValidatorGot() {
        Map<Outcome, List<Choice>> found = explore(SAMPLE >= Choice.COUNT ? all() : sample(), true);

        assertThat(found.getOrDefault(Outcome.CONTRADICTED_TOLD, List.of())).isEmpty();
    }

    /**
     * See docs/spec/consensus.md, What remains possible. The cases are searched, since they depend on the order of
     * leaders.
     */
    @Test
    void validatorMayContradictAVoteThatOnlyUnreachableValidatorsGot() {
        assertThat(occurs(Outcome.CONTRADICTED_LATE, choice -> choice.hearers() == 1 << choice.late()))
                .isTrue();
        assertThat(occurs(Outcome.CONTRADICTED_UNHEARD, choice -> choice.hearers() == 0))
                .isTrue();
    }

    private static boolean occurs(Outcome outcome, Predicate<Choice> among) {
        return all().mapToObj(Choice::of)
                .filter(choice -> choice.lastVote() == 1 && choice.wholeDisk() && choice.first() == choice.second())
                .filter(among)
                .anyMatch(choice -> LostJournal.play(choice, true) == outcome);
    }

    /** Shows that the exploration can find the fault. */
    @Test
    @Tag("nightly-searches")
    void withoutTheLostJournalRuleAValidatorContradictsItsVote() {
        assertThat(explore(sample().limit(100), false)).containsKey(Outcome.CONTRADICTED_TOLD);
    }

    private static IntStream all() {
        return IntStream.range(0, Choice.COUNT);
    }

    private static IntStream sample() {
        SeededRandom random = SeededRandom.of(5, "lost journals");
        return IntStream.generate(() -> random.below(Choice.COUNT)).limit(SAMPLE);
    }

    private static Map<Outcome, List<Choice>> explore(IntStream numbers, boolean asks) {
        Map<Outcome, List<Choice>> found = new EnumMap<>(Outcome.class);
        numbers.mapToObj(Choice::of).forEach(choice -> {
            try {
                found.computeIfAbsent(LostJournal.play(choice, asks), outcome -> new ArrayList<>())
                        .add(choice);
            } catch (Violation | IllegalStateException e) {
                throw new AssertionError(choice + ": " + e.getMessage(), e);
            }
        });
        found.forEach((outcome, choices) -> System.out.println(outcome + ": " + choices.size()));
        return found;
    }
}
