package io.quorate.simulator.plan;

import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.ScenarioException;
import java.util.List;
import java.util.Optional;

/**
 * What a plan says about the chain, the machines and the clients. Every permitted value meets the conditions of guarantees.md,
 * The bound on writes, with a Delta of 250 ms. So whatever check a plan breaks is a fault of the node.
 */
public enum PlanSetting {
    VALIDATORS("There are %d validators.", 4, 30, List.of(4L, 4L, 4L, 4L, 4L, 7L)),
    STAKE_RATIO("The stakes of the honest ones differ by a factor of up to %d.", 1, 1_000, List.of(1L, 1L, 2L, 10L)),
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
    STEADY_PER_SECOND(
            "One member writes up to %d values a second during the first 15 s of the timed writes.",
            0, 2_000, List.of(0L, 0L, 0L, 0L, 0L, 0L, 0L, 0L, 700L, 2_000L)),
    TURNS("These go on for %d turns of each validator.", 1, 1_000, List.of(4L, 4L, 4L, 12L)),
    PAUSE_MS(
            "One more client waits up to %d ms between its writes, which are timed.",
            1, 60_000, List.of(250L, 2_000L, 7_000L, 10_000L, 30_000L)),
    RESTARTS("During %d of them, an honest node is restarted.", 0, 100, List.of(0L, 0L, 0L, 3L)),
    DOWN_MS("A restarted node is down for %d ms.", 1_000, 20_000, List.of(1_000L, 1_000L, 5_000L)),
    FULL_DISKS(
            "The disks of %d honest validators are so full that they refuse ordinary transactions.",
            0, 1, List.of(0L, 0L, 0L, 0L, 1L)),
    FETCH_MS("A block that has to be fetched or relayed takes %d ms.", Fault.Step.FETCH),
    EXECUTION_MS("An honest node takes %d ms to execute a block with transactions.", Fault.Step.EXECUTION),
    SYNC_MS(
            "One honest validator takes %d ms to sync its journal.",
            0,
            20_000,
            List.of(0L, 2L, 20L, 50L, 50L, 200L, 200L, 1_000L, 3_000L, 5_000L, 20_000L),
            Optional.of(Fault.Step.SYNC)),
    SIGNING_MS("One honest validator takes %d ms to sign.", Fault.Step.SIGNATURE);

    private final String description;
    private final long least;
    private final long most;

    @SuppressWarnings("ImmutableEnumChecker") // the list is unmodifiable
    private final List<Long> samples;

    @SuppressWarnings("ImmutableEnumChecker") // it holds an enum
    private final Optional<Fault.Step> slowStep;

    PlanSetting(String description, long least, long most, List<Long> samples) {
        this(description, least, most, samples, Optional.empty());
    }

    PlanSetting(String description, Fault.Step step) {
        this(description, 0, 20_000, List.of(0L, 1_000L, 2_000L, 3_000L, 5_000L, 13_000L, 20_000L), Optional.of(step));
    }

    PlanSetting(String description, long least, long most, List<Long> samples, Optional<Fault.Step> slowStep) {
        this.slowStep = slowStep;
        this.description = description;
        this.least = least;
        this.most = most;
        this.samples = samples;
    }

    /** Returns the values from which random plans draw. The first is the default. The harshest is repeated, unless it slows a run down. */
    public List<Long> samples() {
        return samples;
    }

    /** Returns the step that it makes slow, if any. A plan has at most one such setting. */
    public Optional<Fault.Step> slowStep() {
        return slowStep;
    }

    /**
     * Reads a value of this setting.
     *
     * @throws ScenarioException if it is no number in the permitted range
     */
    public long read(String value) {
        return read(new Words(value));
    }

    long read(Words words) {
        return words.number(least, most, "");
    }

    String describe(long value) {
        return description.replace("%d", Long.toString(value));
    }
}
