package io.quorate.simulator.plan;

import java.util.List;

/**
 * What a plan says about the chain, the machines and the clients. Every permitted value meets the conditions of guarantees.md,
 * Progress under attack, with a Delta of 250 ms. So whatever check a plan with up to eight validators breaks is a fault of the node.
 */
public enum PlanSetting {
    VALIDATORS("There are %d validators.", 4, 30, List.of(4L, 4L, 4L, 4L, 4L, 7L)),
    SENTRIES("One honest validator has %d sentries, which hide it from the others.", 0, 2, List.of(0L, 0L, 0L, 1L)),
    DELAY_MS("A message takes up to %d ms.", 1, 62, List.of(5L, 1L, 20L, 62L, 62L, 62L)),
    JITTER_PERCENT("It may take %d % less.", 0, 100, List.of(50L, 0L, 0L, 100L)),
    UPLINK_PERCENT(
            "An uplink has %d % of the speed that the block limit needs.",
            100, 100_000, List.of(100L, 100L, 100L, 1_000L)),
    CORES("Each honest node has %d cores.", 1, 64, List.of(2L, 1L, 1L, 8L)),
    SIGNATURE_MICROS("It verifies a signature in %d microseconds.", 1, 416, List.of(100L, 416L, 416L)),
    WORK_NANOS("It does a unit of work in %d ns.", 1, 4, List.of(1L, 4L, 4L)),
    SIGNATURE_BYTES(
            "A vote's signature has %d bytes, on which the block limit depends.", 64, 3_373, List.of(64L, 64L, 3_373L)),
    BLOCK_INTERVAL_MS("The block interval is %d ms.", 100, 60_000, List.of(1_000L, 10_000L)),
    EPOCH_MS("An epoch lasts %d ms.", 1_000, 3_600_000, List.of(3_600_000L, 3_000L, 10_000L)),
    WRITES_PER_SECOND("Clients submit %d transactions a second.", 0, 100, List.of(0L, 1L, 10L)),
    PAUSE_MS(
            "One more client waits up to %d ms between its writes, which are timed.",
            1, 60_000, List.of(250L, 2_000L, 10_000L, 30_000L));

    private final String description;
    private final long least;
    private final long most;

    @SuppressWarnings("ImmutableEnumChecker") // the list is unmodifiable
    private final List<Long> samples;

    PlanSetting(String description, long least, long most, List<Long> samples) {
        this.description = description;
        this.least = least;
        this.most = most;
        this.samples = samples;
    }

    /** Returns the values from which random plans draw. The first is the default. The harshest is repeated, unless it slows a run down. */
    public List<Long> samples() {
        return samples;
    }

    long read(Words words) {
        return words.number(least, most, "");
    }

    String describe(long value) {
        return description.replace("%d", Long.toString(value));
    }
}
