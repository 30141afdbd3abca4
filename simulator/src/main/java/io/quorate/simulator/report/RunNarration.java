package io.quorate.simulator.report;

import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.report.RoundSummary.Result;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Writes a run as text while it goes on: the first rounds in full, and the requested faults as they happen. Later
 * rounds are mostly counted, and only a few undecided ones are written in full, so that a partition of an hour takes
 * one page.
 */
public final class RunNarration implements RunObserver {
    /** Maximum number of undecided rounds that are written in full after the first rounds. */
    private static final int MAX_UNDECIDED = 4;

    private static final int MAX_STOPS = 40;

    private final RoundSummaryText text;
    private final long inFull;
    private final Consumer<String> lines;
    private final boolean waitsForFaults;
    private boolean healed;
    private int undecided;
    private int stops;
    private Optional<Others> others = Optional.empty();

    /** A range of rounds that are only counted. */
    private record Others(long first, long last, long skipped) {}

    /** Creates a writer that gives a number of rounds in full. */
    public RunNarration(Scenario scenario, RoundSummaryText text, long inFull, Consumer<String> lines) {
        this.text = text;
        this.inFull = inFull;
        this.lines = lines;
        this.waitsForFaults = scenario.minMillis() > 0;
    }

    /** Writes or counts the next round. */
    public void round(RoundSummary round) {
        boolean decided = round.result() instanceof Result.Decided || round.result() instanceof Result.DecidedLater;
        if (round.number() <= inFull || (!decided && undecided++ < MAX_UNDECIDED)) {
            finish();
            text.round(round).forEach(lines);
            return;
        }
        long skipped = decided ? 0 : 1;
        others =
                Optional.of(others.map(before -> new Others(before.first(), round.number(), before.skipped() + skipped))
                        .orElseGet(() -> new Others(round.number(), round.number(), skipped)));
    }

    /** Writes the count of rounds so far. */
    public void finish() {
        others.ifPresent(
                some -> text.others(some.first(), some.last(), some.skipped()).forEach(lines));
        others = Optional.empty();
    }

    private void event(long now, String what) {
        finish();
        text.event(now, what).forEach(lines);
    }

    @Override
    public void fault(long now, Fault fault) {
        // Kills are written when a node stops.
        if (waitsForFaults && fault instanceof Fault.Partition partition) {
            event(now, "the network is split until " + partition.untilMillis() / 1e3 + " s: " + sides(partition));
        }
    }

    private static String sides(Fault.Partition partition) {
        TreeMap<Integer, List<String>> sides = new TreeMap<>();
        for (int node = 0; node < partition.side().size(); node++) {
            sides.computeIfAbsent(partition.side().get(node), unknown -> new ArrayList<>())
                    .add(Integer.toString(node));
        }
        return String.join(
                " / ",
                sides.values().stream().map(side -> String.join(", ", side)).toList());
    }

    @Override
    public void stopped(long now, int machine, String why) {
        if (waitsForFaults && !healed && stops++ < MAX_STOPS) {
            event(now, "node " + machine + " " + why);
        }
    }

    @Override
    public void healed(long now) {
        if (waitsForFaults) {
            event(now, "the network heals, and all are up");
        }
        healed = true;
    }
}
