package io.quorate.benchmarks.system;

import java.time.Duration;
import picocli.CommandLine.Option;

/**
 * The options that say how long and how often a benchmark of a running network measures. Each benchmark sets the
 * defaults.
 */
final class RunOptions {
    @Option(
            names = "--warmup",
            paramLabel = "SECONDS",
            description = "Load on each new network before it is measured. Default: ${DEFAULT-VALUE}.")
    private long warmupSeconds;

    @Option(names = "--duration", paramLabel = "SECONDS", description = "Length of a run. Default: ${DEFAULT-VALUE}.")
    private long durationSeconds;

    @Option(names = "--runs", paramLabel = "N", description = "Runs of each measurement. Default: ${DEFAULT-VALUE}.")
    private int runs = 3;

    RunOptions(long warmupSeconds, long durationSeconds) {
        this.warmupSeconds = warmupSeconds;
        this.durationSeconds = durationSeconds;
    }

    Duration warmup() {
        return Duration.ofSeconds(warmupSeconds);
    }

    Duration duration() {
        return Duration.ofSeconds(durationSeconds);
    }

    int runs() {
        return runs;
    }
}
