package io.quorate.simulator.report;

import io.quorate.protocol.evidence.Forensics;
import io.quorate.protocol.types.VotingPower;
import io.quorate.simulator.cluster.Run;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.report.RoundSummary.Ballot;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Formats a run as lines of text: wrapped to a width, and coloured if wanted. */
public final class RoundSummaryText {
    private static final int MAX_LINES = 20;
    private static final String RESET = "\u001b[0m";

    private final Scenario scenario;
    private final int width;
    private final boolean colour;

    private enum Style {
        GOOD("\u001b[32m"),
        BAD("\u001b[31m"),
        DIM("\u001b[33m"),
        STRONG("\u001b[1m");

        private final String code;

        Style(String code) {
            this.code = code;
        }
    }

    /** Creates a formatter for a number of columns. */
    public RoundSummaryText(Scenario scenario, int width, boolean colour) {
        this.scenario = scenario;
        this.width = Math.max(WrappedText.MIN_WIDTH, width);
        this.colour = colour;
    }

    /** The lines before a run: its configuration and warnings. */
    public List<String> header() {
        VotingPower total = new VotingPower(scenario.totalPower());
        boolean weighted = scenario.powers().stream().distinct().count() > 1;
        List<String> lines = new ArrayList<>();
        lines.add(paint(Style.STRONG, "=== Quorate consensus simulation ==="));
        int faulty = scenario.faulty().size();
        long tolerated = total.toleratedByzantine().units();
        String kinds = scenario.faulty().stream()
                .flatMap(one -> one.behaviors().stream())
                .distinct()
                .map(BehaviorKind::label)
                .collect(Collectors.joining(", "));
        String unit = weighted ? " power" : "";
        lines.addAll(wrap("Configuration: " + scenario.nodes() + " nodes, " + faulty + " faulty"
                + (kinds.isEmpty() ? "" : " (" + kinds + ")") + ", quorum " + total.leastQuorum() + " of " + total
                + unit
                + ", tolerates " + tolerated + " Byzantine" + unit + " (3f+1 = " + (3 * tolerated + 1)
                + " at least), seed " + scenario.seed()));
        if (Run.isLargeCluster(scenario)) {
            lines.addAll(wrap(
                    "A cluster of this size sends many thousands of messages per view: once the network has healed, "
                            + Run.blocksAfterHeal(scenario) + " more blocks must become final, not "
                            + Run.BLOCKS_AFTER_HEAL + "."));
        }
        if (!scenario.isTolerable()) {
            long bad = scenario.byzantinePower();
            lines.addAll(wrap(paint(
                    Style.BAD,
                    "WARNING: " + bad + " Byzantine of " + total + unit + " is more than this set tolerates: it takes "
                            + (3 * bad + 1)
                            + " for that. Safety and liveness are not guaranteed; running anyway.")));
        }
        return lines;
    }

    /** The lines of one round. */
    public List<String> round(RoundSummary round) {
        List<String> lines = new ArrayList<>();
        String proposes = round.proposals().isEmpty()
                ? "sends no proposal"
                : "proposes " + String.join(" and another block with ", round.proposals());
        lines.add("");
        lines.addAll(wrap(
                paint(Style.STRONG, "Round " + round.number()) + "  leader node " + round.leader() + "  " + proposes));
        if (scenario.nodes() <= MAX_LINES) {
            round.ballots().forEach(ballot -> lines.addAll(wrap(line(ballot, round))));
        } else {
            round.ballots().stream()
                    .filter(ballot -> ballot.leader() || ballot.faulty())
                    .limit(MAX_LINES)
                    .forEach(ballot -> lines.addAll(wrap(line(ballot, round))));
            TreeMap<String, Integer> others = new TreeMap<>();
            round.ballots().stream()
                    .filter(ballot -> !ballot.leader() && !ballot.faulty())
                    .forEach(ballot -> others.merge(ballot.describe(round.proposals()), 1, Integer::sum));
            others.forEach((words, count) -> lines.addAll(wrap("  " + count + " others: " + words)));
        }
        Style paint = round.result() instanceof RoundSummary.Result.Skipped ? Style.DIM : Style.GOOD;
        paint = round.result() instanceof RoundSummary.Result.Open ? Style.BAD : paint;
        for (String line : wrap(round.resultText(scenario))) {
            lines.add(paint(paint, line));
        }
        return lines;
    }

    /** A line that only counts a range of rounds. */
    public List<String> others(long first, long last, long skipped) {
        long all = last - first + 1;
        List<String> lines = new ArrayList<>();
        lines.add("");
        lines.addAll(wrap(
                all == 1
                        ? "Round " + first + ": " + (skipped == 0 ? "decided" : "not decided")
                        : "Rounds " + first + " to " + last + ": " + (all - skipped) + " of " + all + " decided"));
        return lines;
    }

    /** The lines of an event at a time in microseconds. */
    public List<String> event(long micros, String what) {
        List<String> lines = new ArrayList<>();
        lines.add("");
        for (String line : wrap("After " + seconds(micros) + " s " + what)) {
            lines.add(paint(Style.DIM, line));
        }
        return lines;
    }

    private String line(Ballot ballot, RoundSummary round) {
        String role = ballot.leader() && ballot.faulty()
                ? "(leader, faulty)"
                : ballot.leader() ? "(leader)" : ballot.faulty() ? "(faulty)" : "";
        int digits = Integer.toString(scenario.nodes() - 1).length();
        boolean faultyLeader = ballot.leader() && ballot.faulty();
        String name = String.format(
                Locale.ROOT,
                "%-" + (faultyLeader ? 23 : 15) + "s",
                "node " + ballot.node()
                        + " ".repeat(digits - Integer.toString(ballot.node()).length()) + " " + role);
        String words = ballot.describe(round.proposals());
        Style paint = ballot.faulty() ? Style.BAD : ballot.yes() > 0 && !ballot.skip() ? Style.GOOD : Style.DIM;
        return "  " + name + "   " + paint(paint, words);
    }

    /** The lines after a run: its result. */
    public List<String> footer(RunResult runResult, List<RoundSummary.Suspect> suspects) {
        List<String> lines = new ArrayList<>();
        lines.add("");
        if (runResult.isGood()) {
            for (String line :
                    wrap("ALL INVARIANTS HELD: " + runResult.height() + " blocks final in " + runResult.views()
                            + " views, " + runResult.messages() + " messages, " + seconds(runResult.virtualMicros())
                            + " s virtual" + afterHealing(runResult))) {
                lines.add(paint(Style.GOOD, line));
            }
        } else {
            runResult.violation().ifPresent(violation -> {
                String what = violation.invariant().isSafety() ? "SAFETY LOST: " : "LIVENESS LOST: ";
                for (String line : wrap(what + violation.invariant().text() + ": " + violation.getMessage())) {
                    lines.add(paint(Style.BAD, line));
                }
            });
        }
        TreeSet<Integer> proven = new TreeSet<>();
        suspects.stream().filter(RoundSummary.Suspect::proven).forEach(suspect -> proven.add(suspect.node()));
        proven.addAll(runResult.accused());
        long power = proven.stream().mapToLong(scenario.powers()::get).sum();
        lines.addAll(wrap(
                proven.isEmpty()
                        ? "No evidence of misbehaviour."
                        : "The evidence names " + proven.size() + " of " + scenario.nodes() + ", power " + power
                                + " of "
                                + scenario.totalPower() + ": node "
                                + proven.stream().map(String::valueOf).collect(Collectors.joining(", node "))));
        if (!runResult.punished().isEmpty()) {
            lines.addAll(wrap("Slashed on chain: node "
                    + runResult.punished().stream().map(String::valueOf).collect(Collectors.joining(", node "))));
        }
        runResult.forensics().ifPresent(report -> lines.addAll(wrap(forensics(report))));
        lines.add("Fingerprint " + String.format(Locale.ROOT, "%016x", runResult.fingerprint()));
        return lines;
    }

    private String afterHealing(RunResult runResult) {
        return scenario.onlyTimely().isPresent()
                ? ""
                : "; " + (runResult.height() - runResult.heightAtHeal()) + " blocks within "
                        + runResult.viewsAfterHeal() + " views after the network healed";
    }

    private static String forensics(Forensics.Report report) {
        String fork = report.forks().isEmpty()
                ? "The honest nodes did not fork"
                : "Honest nodes forked at height " + report.forks().getFirst().height();
        return fork + "; the evidence on their disks implicates "
                + (report.implicatesOneThird() ? "a third of the power or more" : "less than a third of the power");
    }

    private static String seconds(long micros) {
        return java.math.BigDecimal.valueOf(micros, 6)
                .setScale(3, java.math.RoundingMode.HALF_UP)
                .toPlainString();
    }

    private String paint(Style paint, String text) {
        return colour ? paint.code + text + RESET : text;
    }

    private List<String> wrap(String text) {
        return WrappedText.lines(text, width);
    }
}
