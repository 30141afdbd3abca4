package io.quorate.ledger.decisions;

import io.quorate.chain.state.RecordReader;
import io.quorate.chain.state.RecordWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * The rules that a decision is opened with (ledger.md, Decisions). The constructor refuses rules that are never valid;
 * conditions on the state or the time are checked when the decision is opened. Immutable.
 */
public record DecisionRules(Electorate electorate, QuorumKind quorum, Weighting weighting, BallotRule ballot) {
    /** Default size of the electorate when a vote opens a decision. */
    public static final int DEFAULT_TOTAL = 3;

    public DecisionRules {
        // ledger.md, Decisions: both need an explicit list
        if (weighting != Weighting.EQUAL && !(electorate instanceof Electorate.Listed)) {
            throw new IllegalArgumentException("votes of " + weighting + " weight need a list of instances");
        }
        boolean grouped = electorate instanceof Electorate.Grouped;
        if (grouped != (quorum == QuorumKind.GROUPS)) {
            throw new IllegalArgumentException(
                    grouped ? "groups need the quorum \"groups\"" : "the quorum \"groups\" needs groups of instances");
        }
        // ledger.md, Groups: in a secret ballot two values could win at once
        if (grouped && ballot instanceof BallotRule.Secret) {
            throw new IllegalArgumentException("groups need an open ballot");
        }
    }

    /**
     * The rules of a decision that is opened by its first vote.
     *
     * @throws IllegalArgumentException if the total is out of range
     */
    public static DecisionRules ofFirst(int total) {
        return new DecisionRules(
                new Electorate.Open(total), QuorumKind.MAJORITY, Weighting.EQUAL, BallotRule.withoutDeadline());
    }

    /**
     * Appends the encoded rules:
     *
     * <pre>
     *   1 total 4, or 2 count 4 and the sorted ids | quorum 1 | weighting 1 | 1 deadline?, or 2 commits 8, reveals 8
     * </pre>
     *
     * Groups begin with {@code 3 required 4, perGroup 4, count 4}, and each has a count and its sorted ids.
     */
    public void writeTo(RecordWriter out) {
        if (electorate instanceof Electorate.Listed listed) {
            out.octet(2).integer(listed.size());
            listed.instances().forEach(out::text);
        } else if (electorate instanceof Electorate.Grouped grouped) {
            out.octet(3).integer(grouped.required()).integer(grouped.perGroup());
            out.integer(grouped.groups().size());
            for (List<String> group : grouped.groups()) {
                out.integer(group.size());
                group.forEach(out::text);
            }
        } else {
            out.octet(1).integer(electorate.size());
        }
        out.octet(quorum.code()).octet(weighting.code());
        ballot.writeTo(out);
    }

    /**
     * Reads what {@link #writeTo} wrote.
     *
     * @throws IllegalArgumentException if the bytes are malformed or not the canonical encoding
     */
    public static DecisionRules readFrom(RecordReader in) {
        return new DecisionRules(
                electorate(in), QuorumKind.readFrom(in), Weighting.readFrom(in), BallotRule.readFrom(in));
    }

    private static Electorate electorate(RecordReader in) {
        int tag = in.octet();
        return switch (tag) {
            case 1 -> new Electorate.Open(in.integer());
            case 2 -> listed(in);
            case 3 -> grouped(in);
            default -> throw new IllegalArgumentException("an electorate is tagged 1 to 3, not " + tag);
        };
    }

    private static Electorate grouped(RecordReader in) {
        int required = in.integer();
        int perGroup = in.integer();
        List<List<String>> groups = in.list(() -> in.list(in::text));
        Electorate.Grouped grouped = new Electorate.Grouped(groups, required, perGroup);
        if (!grouped.groups().equals(groups)) {
            throw new IllegalArgumentException("groups list their instances, and are listed, in the order of ids");
        }
        return grouped;
    }

    private static Electorate listed(RecordReader in) {
        int count = in.integer();
        if (!Electorate.isSize(count)) {
            throw new IllegalArgumentException(
                    "an electorate lists from 1 to " + Electorate.MAX_SIZE + ", not " + count);
        }
        List<String> instances = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            instances.add(in.text());
        }
        Electorate.Listed listed = new Electorate.Listed(instances);
        if (!listed.instances().equals(instances)) {
            throw new IllegalArgumentException("an electorate lists its instances in the order of their ids");
        }
        return listed;
    }
}
