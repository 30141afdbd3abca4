package io.quorate.simulator.report;

import io.quorate.simulator.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Summary of one round for people: the leader, the proposals, the votes and the result. */
public record RoundSummary(
        long number,
        long epoch,
        long view,
        int leader,
        List<String> proposals,
        List<Ballot> ballots,
        Result result,
        List<Suspect> detected) {
    /** Copies the lists. */
    public RoundSummary {
        proposals = List.copyOf(proposals);
        ballots = List.copyOf(ballots);
        detected = List.copyOf(detected);
    }

    /**
     * The votes of one validator.
     *
     * @param yes number of blocks that it voted for
     * @param skip whether it voted to skip the view
     */
    public record Ballot(int node, boolean leader, boolean faulty, int yes, boolean skip, int proposed) {
        /** Describes the votes. */
        public String describe(List<String> proposals) {
            String value = proposals.isEmpty() ? "a block" : proposals.getFirst();
            String text;
            if (leader && proposed > 1) {
                text = "proposed two different blocks for " + value;
            } else if (leader && proposed == 1) {
                text = "proposed " + value + (yes > 1 ? ", voted YES for two values" : "");
            } else if (yes > 1) {
                text = "voted YES for two values";
            } else if (yes == 1) {
                text = "voted YES";
            } else if (skip) {
                return "voted to skip";
            } else {
                return "did not vote";
            }
            return skip ? text + ", then to skip" : text;
        }
    }

    /** The result of a round. */
    public sealed interface Result {
        /**
         * A value was decided.
         *
         * @param votes number of votes for it
         * @param power power of these votes
         * @param delays number of message delays from proposal to finality
         * @param micros virtual time from proposal to finality
         */
        record Decided(String value, int votes, long power, int delays, long micros) implements Result {}

        /** The value was decided together with a later block that builds on it. */
        record DecidedLater(String value, int votes, long power) implements Result {}

        /** A quorum voted to skip the round. */
        record Skipped(int votes, long power) implements Result {}

        /** There was no decision before the network healed. */
        record Open() implements Result {}
    }

    /**
     * A node that others found faulty.
     *
     * @param proven whether signed messages prove the fault to anybody
     */
    public record Suspect(int node, String reason, boolean proven) implements Comparable<Suspect> {
        @Override
        public int compareTo(Suspect other) {
            int byNode = Integer.compare(node, other.node);
            int byReason = byNode != 0 ? byNode : reason.compareTo(other.reason);
            return byReason != 0 ? byReason : Boolean.compare(proven, other.proven);
        }

        @Override
        public String toString() {
            return "node " + node + ": " + reason + (proven ? ", proven" : ", suspected");
        }
    }

    /** The detected faulty nodes in a line. */
    public String detectedText() {
        if (detected.isEmpty()) {
            return "faulty nodes detected: 0";
        }
        TreeSet<Integer> nodes = new TreeSet<>();
        detected.forEach(suspect -> nodes.add(suspect.node()));
        return "faulty nodes detected: " + nodes.size() + " ("
                + String.join("; ", detected.stream().map(Suspect::toString).toList()) + ")";
    }

    /** The result in a line. */
    public String resultText(Scenario scenario) {
        if (result instanceof Result.Decided decided) {
            return "CONSENSUS REACHED: " + decided.value() + ", " + share(scenario, decided.votes(), decided.power())
                    + ", final after " + decided.delays() + " message delays (" + millis(decided.micros())
                    + " ms virtual); " + detectedText();
        }
        if (result instanceof Result.DecidedLater later) {
            return "CONSENSUS REACHED: " + later.value() + ", " + share(scenario, later.votes(), later.power())
                    + ", final with a later round; " + detectedText();
        }
        if (result instanceof Result.Skipped skipped) {
            return "SKIPPED: " + share(scenario, skipped.votes(), skipped.power())
                    + " to skip, the next leader takes over; " + detectedText();
        }
        return "NO DECISION yet; " + detectedText();
    }

    private static String share(Scenario scenario, int votes, long power) {
        boolean weighted = scenario.powers().stream().distinct().count() > 1;
        String text = votes + "/" + scenario.nodes() + " votes (" + percent(votes, scenario.nodes()) + "%)";
        return weighted
                ? text + ", power " + power + "/" + scenario.totalPower() + " (" + percent(power, scenario.totalPower())
                        + "%)"
                : text;
    }

    private static long percent(long part, long whole) {
        return Math.round(100.0 * part / whole);
    }

    private static String millis(long micros) {
        return micros < 10_000
                ? java.math.BigDecimal.valueOf(Math.round(micros / 100.0), 1).toPlainString()
                : Long.toString(Math.round(micros / 1_000.0));
    }

    /** The decided value, if there is one. */
    public Optional<String> value() {
        if (result instanceof Result.Decided decided) {
            return Optional.of(decided.value());
        }
        return result instanceof Result.DecidedLater later ? Optional.of(later.value()) : Optional.empty();
    }
}
