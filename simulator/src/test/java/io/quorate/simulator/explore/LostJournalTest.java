package io.quorate.simulator.explore;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulator.check.Violation;
import io.quorate.simulator.explore.LostJournal.Choice;
import io.quorate.simulator.explore.LostJournal.Outcome;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Explores the rule of consensus.md, Before the first vote of a process. Each build tries a random sample of the
 * choices; {@code -Dlost.all=true} tries all.
 */
class LostJournalTest {
    private static final int SAMPLE = 400;

    @Test
    void aValidatorContradictsNoVoteThatAnAnsweringValidatorGot() {
        Map<Outcome, List<Choice>> found = explore(Boolean.getBoolean("lost.all") ? all() : sample(), true);

        assertThat(found.getOrDefault(Outcome.CONTRADICTED_TOLD, List.of())).isEmpty();
    }

    /** Two cases that the search found: docs/consensus.md, What remains possible. */
    @Test
    void itMayContradictAVoteThatOnlyOthersGot() {
        assertThat(LostJournal.play(new Choice(1, 0b011, 0b011, 1, 0b0001, 0, true), true))
                .isEqualTo(Outcome.CONTRADICTED_LATE);
        assertThat(LostJournal.play(new Choice(1, 0b111, 0b111, 1, 0b0000, 1, true), true))
                .isEqualTo(Outcome.CONTRADICTED_UNHEARD);
    }

    /** Shows that the exploration can find the fault. */
    @Test
    void withoutTheRuleItDoes() {
        assertThat(explore(sample().limit(SAMPLE / 4), false)).containsKey(Outcome.CONTRADICTED_TOLD);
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
