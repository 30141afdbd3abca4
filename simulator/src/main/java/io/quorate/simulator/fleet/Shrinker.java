package io.quorate.simulator.fleet;

import io.quorate.simulator.check.CheckedProperty;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.scenario.Scenario;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Shrinks a failing scenario: leaves out faults and Byzantine validators and reduces the number of views, as long as
 * the same invariant fails.
 */
public final class Shrinker {
    private final Function<Scenario, RunResult> run;
    private final Scenario original;
    private final CheckedProperty invariant;
    private TreeSet<Integer> without = new TreeSet<>();
    private long views;
    private int triesLeft;

    /** A smaller scenario: the parts left out of the original, and its result. */
    public record Smaller(Scenario scenario, SortedSet<Integer> without, RunResult runResult) {}

    private Shrinker(Scenario original, CheckedProperty invariant, int tries, Function<Scenario, RunResult> run) {
        this.original = original;
        this.invariant = invariant;
        this.views = original.views();
        this.triesLeft = tries;
        this.run = run;
    }

    /**
     * Shrinks a failure with a limited number of calls of {@code run}.
     *
     * @throws IllegalArgumentException if the run did not fail
     */
    public static Smaller shrink(RunResult failure, int tries, Function<Scenario, RunResult> run) {
        CheckedProperty invariant = failure.violation()
                .orElseThrow(() -> new IllegalArgumentException("cannot shrink a run that did not fail"))
                .invariant();
        Shrinker shrinker = new Shrinker(failure.scenario(), invariant, tries, run);
        return shrinker.search(failure);
    }

    private Smaller search(RunResult failure) {
        RunResult last = failure;
        boolean smaller = true;
        while (smaller && triesLeft > 0) {
            smaller = false;
            for (int part = 0; part < original.parts(); part++) {
                if (!without.contains(part) && triesLeft > 0) {
                    TreeSet<Integer> more = new TreeSet<>(without);
                    more.add(part);
                    Optional<RunResult> outcome = attempt(more, views);
                    if (outcome.isPresent()) {
                        without = more;
                        last = outcome.get();
                        smaller = true;
                    }
                }
            }
            while (views > 1 && triesLeft > 0) {
                Optional<RunResult> outcome = attempt(without, views / 2);
                if (outcome.isEmpty()) {
                    break;
                }
                views /= 2;
                last = outcome.get();
                smaller = true;
            }
        }
        return new Smaller(last.scenario(), without, last);
    }

    /** Runs a smaller scenario; returns its result if the same invariant fails. */
    private Optional<RunResult> attempt(SortedSet<Integer> parts, long count) {
        triesLeft--;
        try {
            return Optional.of(run.apply(original.without(parts).withViews(count)))
                    .filter(this::fails);
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError otherwise) {
            // An error of the simulator or a lack of memory is not the failure that is being shrunk.
            return Optional.empty();
        }
    }

    private boolean fails(RunResult runResult) {
        return runResult
                .violation()
                .filter(violation -> violation.invariant().equals(invariant))
                .isPresent();
    }
}
