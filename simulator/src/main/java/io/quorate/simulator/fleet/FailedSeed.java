package io.quorate.simulator.fleet;

import io.quorate.simulator.cluster.RunResult;
import java.util.Optional;

/**
 * A seed whose run violated an invariant or ended in an error of the simulator.
 *
 * @param views number of views that the scenario was drawn for
 * @param what description in one line
 * @param outcome result of the run, if it ended
 */
public record FailedSeed(long seed, long views, String what, Optional<RunResult> outcome) {
    static FailedSeed of(RunResult runResult) {
        String what = runResult
                .violation()
                .map(violation -> violation.invariant() + ": " + violation.getMessage())
                .orElseThrow(() -> new IllegalArgumentException("the run did not fail"));
        return new FailedSeed(runResult.scenario().seed(), runResult.scenario().views(), what, Optional.of(runResult));
    }

    static FailedSeed of(long seed, long views, Throwable error) {
        StackTraceElement[] trace = error.getStackTrace();
        String where = trace.length == 0 ? "" : ", at " + trace[0];
        return new FailedSeed(seed, views, "ERROR: " + error + where, Optional.empty());
    }
}
