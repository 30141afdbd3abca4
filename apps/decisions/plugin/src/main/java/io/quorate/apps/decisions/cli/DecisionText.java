package io.quorate.apps.decisions.cli;

import io.quorate.api.text.Quoted;
import io.quorate.apps.decisions.client.DecisionJson;
import io.quorate.apps.decisions.client.DecisionJson.RulesJson;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Terminal;
import io.quorate.protocol.types.BlockTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Prints a decision as text: rules, votes, tally and result. */
final class DecisionText {
    private static final Columns FIELDS = new Columns("%-10s %s");
    private static final Columns VOTES = new Columns("%-20s %-20s %sblock %s, key %s, transaction %s");
    private static final Columns COMMITMENTS = new Columns("%-20s %-20s block %s, key %s, transaction %s");

    private DecisionText() {}

    static void print(DecisionJson decision, Terminal terminal) {

        RulesJson rules = decision.opened().rules();
        line(terminal, "decision", Quoted.of(decision.opened().topic()));
        line(terminal, "status", status(decision));
        line(terminal, "electorate", electorate(decision, rules));
        line(terminal, "quorum", quorum(rules));
        line(terminal, "ballot", ballot(rules));
        line(
                terminal,
                "opened",
                "in block " + decision.opened().openedHeight() + " by member "
                        + Quoted.of(decision.opened().openerMember()) + ", key "
                        + decision.opened().opener());
        if (decision.tally().isPresent() && !decision.ended().pruned()) {
            line(terminal, "tally", tally(decision));
        }
        if (decision.ended().pruned()) {
            line(terminal, "votes", decision.opened().voteCount() + " (pruned)");
        }
        decision.page()
                .commits()
                .orElse(List.of())
                .forEach(commit -> line(
                        terminal,
                        "commit",
                        COMMITMENTS.row(
                                commit.instanceId(),
                                commit.revealed() ? "revealed" : "sealed",
                                commit.height(),
                                commit.key().toHex(),
                                commit.txId())));
        decision.page()
                .votes()
                .orElse(List.of())
                .forEach(vote -> line(
                        terminal,
                        "vote",
                        VOTES.row(
                                vote.instanceId(),
                                Quoted.of(vote.value()),
                                vote.weight() == 1 ? "" : "weight " + vote.weight() + ", ",
                                vote.height(),
                                vote.key().toHex(),
                                vote.txId())));
        if (decision.page().nextOffset().isPresent()) {
            line(terminal, "more", more(decision));
        }
    }

    /** Which entries the response omitted, and the option that shows them. */
    private static String more(DecisionJson decision) {
        long next = decision.page().nextOffset().orElseThrow();
        List<String> hidden = new ArrayList<>();
        addHidden(hidden, decision.opened().voteCount() - next, "votes");
        addHidden(hidden, decision.page().commitCount().orElse(0) - next, "commits");
        if (decision.page().electors().isPresent()) {
            addHidden(hidden, decision.opened().totalInstances() - next, "electors");
        }
        return String.join(", ", hidden) + " not shown: see them with --offset " + next;
    }

    private static void addHidden(List<String> hidden, long count, String what) {
        if (count > 0) {
            hidden.add(count + " " + what);
        }
    }

    private static void line(Terminal terminal, String name, String text) {
        FIELDS.print(terminal, name, text);
    }

    /** The status, with the result and the block that closed the decision. */
    static String status(DecisionJson decision) {
        String status = decision.opened().status().name();
        if (decision.ended().result().isPresent()) {
            status += ": " + Quoted.of(decision.ended().result().orElseThrow());
        }
        return decision.ended().closedHeight().isPresent()
                ? status + " (block " + decision.ended().closedHeight().orElseThrow() + ")"
                : status;
    }

    private static String electorate(DecisionJson decision, RulesJson rules) {
        int total = rules.totalInstances();
        if (rules.electorate().equals("open")) {
            return "the first " + total + " instances";
        }
        if (rules.groups().isPresent()) {
            return total + " listed in " + rules.groups().orElseThrow() + " groups" + groups(decision);
        }
        List<String> names = new ArrayList<>();
        decision.page()
                .electors()
                .orElse(List.of())
                .forEach(elector ->
                        names.add(elector.instanceId() + (elector.weight() == 1 ? "" : " (" + elector.weight() + ")")));
        return total + " listed" + (names.isEmpty() ? "" : ": " + String.join(", ", names));
    }

    private static String groups(DecisionJson decision) {
        SortedMap<Integer, String> groups = new TreeMap<>();
        decision.page()
                .electors()
                .orElse(List.of())
                .forEach(elector -> groups.merge(
                        elector.group().orElse(0), elector.instanceId(), (before, name) -> before + ", " + name));
        return groups.isEmpty() ? "" : ": (" + String.join("), (", groups.values()) + ")";
    }

    private static String quorum(RulesJson rules) {
        long required = rules.required();
        if (rules.groups().isPresent()) {
            return "groups: " + required + " of " + rules.groups().orElseThrow() + ", each with "
                    + rules.perGroup().orElse(0) + " or more votes for the same value";
        }
        String kind = rules.quorum().equals("plurality")
                ? "plurality: the leading value once " + required + " of " + rules.totalInstances()
                        + " instances have voted" + (rules.weighting().equals("equal") ? "" : " with weight")
                : rules.quorum() + ": weight " + required + " of " + rules.totalWeight() + " for one value";
        return kind + "; weights: " + rules.weighting();
    }

    private static String ballot(RulesJson rules) {
        if (rules.ballot().equals("secret")) {
            return "secret; commits until " + time(rules.commitDeadlineMillis()) + ", reveals until "
                    + time(rules.revealDeadlineMillis());
        }
        return rules.deadlineMillis().isPresent()
                ? "not secret; deadline " + time(rules.deadlineMillis())
                : "not secret";
    }

    private static String time(Optional<BlockTime> deadline) {
        return deadline.map(time -> Instant.ofEpochMilli(time.millis()).toString())
                .orElse("unknown");
    }

    private static String tally(DecisionJson decision) {
        List<String> tally = new ArrayList<>();
        decision.tally().orElse(List.of()).forEach(each -> tally.add(Quoted.of(each.value()) + " " + each.weight()));
        int more = decision.tallyCount().orElse(0) - tally.size();
        if (more > 0) {
            tally.add("and " + more + " more values");
        }
        return tally.isEmpty() ? "no votes yet" : String.join(", ", tally);
    }
}
