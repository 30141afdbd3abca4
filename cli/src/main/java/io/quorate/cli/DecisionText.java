package io.quorate.cli;

import static io.quorate.cli.CliJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.api.text.Quoted;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** Prints a decision as text: rules, votes, tally and result. */
final class DecisionText {
    private DecisionText() {}

    static void print(JsonNode decision, Terminal terminal) {
        JsonNode rules = decision.path("rules");
        line(terminal, "decision", quoted(decision.path("topic")));
        line(terminal, "status", status(decision));
        line(terminal, "electorate", electorate(decision, rules));
        line(terminal, "quorum", quorum(rules));
        line(terminal, "ballot", ballot(rules));
        line(terminal, "opened", "in block " + text(decision, "openedHeight") + " by " + text(decision, "opener"));
        if (decision.has("tally")) {
            line(terminal, "tally", tally(decision));
        }
        if (decision.path("pruned").asBoolean()) {
            line(terminal, "votes", text(decision, "voteCount") + ", dropped since (pruned)");
        }
        decision.path("commits")
                .forEach(commit -> line(
                        terminal,
                        "commit",
                        String.format(
                                Locale.ROOT,
                                "%-20s %-20s block %s, transaction %s",
                                text(commit, "instanceId"),
                                commit.path("revealed").asBoolean() ? "revealed" : "sealed",
                                text(commit, "height"),
                                text(commit, "txId"))));
        decision.path("votes")
                .forEach(vote -> line(
                        terminal,
                        "vote",
                        String.format(
                                Locale.ROOT,
                                "%-20s %-20s %sblock %s, transaction %s",
                                text(vote, "instanceId"),
                                quoted(vote.path("value")),
                                vote.path("weight").asLong() == 1 ? "" : "weight " + text(vote, "weight") + ", ",
                                text(vote, "height"),
                                text(vote, "txId"))));
        if (decision.hasNonNull("nextOffset")) {
            line(terminal, "more", more(decision));
        }
    }

    /** Which entries the answer left out, and the option that shows them. */
    private static String more(JsonNode decision) {
        long next = decision.path("nextOffset").asLong();
        List<String> hidden = new ArrayList<>();
        addHidden(hidden, decision.path("voteCount").asLong() - next, "votes");
        addHidden(hidden, decision.path("commitCount").asLong() - next, "commits");
        if (decision.has("electors")) {
            addHidden(hidden, decision.path("totalInstances").asLong() - next, "electors");
        }
        return String.join(", ", hidden) + " not shown: see them with --offset " + next;
    }

    private static void addHidden(List<String> hidden, long count, String what) {
        if (count > 0) {
            hidden.add(count + " " + what);
        }
    }

    private static void line(Terminal terminal, String name, String text) {
        terminal.show(String.format(Locale.ROOT, "%-10s %s", name, text));
    }

    /** Quotes text chosen by users, so that it cannot look like our own output. */
    private static String quoted(JsonNode text) {
        return Quoted.of(text.asText());
    }

    private static String status(JsonNode decision) {
        String status = text(decision, "status");
        if (decision.hasNonNull("result")) {
            status += ": " + quoted(decision.path("result"));
        }
        return decision.hasNonNull("closedHeight")
                ? status + " (block " + text(decision, "closedHeight") + ")"
                : status;
    }

    private static String electorate(JsonNode decision, JsonNode rules) {
        String total = text(rules, "totalInstances");
        if (text(rules, "electorate").equals("open")) {
            return "the first " + total + " instances";
        }
        if (rules.has("groups")) {
            return total + " listed in " + text(rules, "groups") + " groups" + groups(decision);
        }
        List<String> names = new ArrayList<>();
        decision.path("electors")
                .forEach(elector -> names.add(text(elector, "instanceId")
                        + (elector.path("weight").asLong() == 1 ? "" : " (" + text(elector, "weight") + ")")));
        return total + " listed" + (names.isEmpty() ? "" : ": " + String.join(", ", names));
    }

    private static String groups(JsonNode decision) {
        SortedMap<Integer, String> groups = new TreeMap<>();
        decision.path("electors")
                .forEach(elector -> groups.merge(
                        elector.path("group").asInt(),
                        text(elector, "instanceId"),
                        (before, name) -> before + ", " + name));
        return groups.isEmpty() ? "" : ": (" + String.join("), (", groups.values()) + ")";
    }

    private static String quorum(JsonNode rules) {
        String required = text(rules, "required");
        if (rules.has("groups")) {
            return "groups: " + required + " of " + text(rules, "groups") + ", each by " + text(rules, "perGroup")
                    + " or more votes for the same value";
        }
        String kind = text(rules, "quorum").equals("supermajority")
                ? "supermajority: weight " + required + " of " + text(rules, "totalWeight") + " behind one value"
                : "majority: " + required + " of " + text(rules, "totalInstances") + " instances must vote";
        return kind + "; weights: " + text(rules, "weighting");
    }

    private static String ballot(JsonNode rules) {
        if (text(rules, "ballot").equals("secret")) {
            return "secret; commits until " + time(rules, "commitDeadlineMillis") + ", reveals until "
                    + time(rules, "revealDeadlineMillis");
        }
        return rules.hasNonNull("deadlineMillis")
                ? "not secret; deadline " + time(rules, "deadlineMillis")
                : "not secret";
    }

    private static String time(JsonNode rules, String name) {
        return Instant.ofEpochMilli(rules.path(name).asLong()).toString();
    }

    private static String tally(JsonNode decision) {
        List<String> tally = new ArrayList<>();
        decision.path("tally").forEach(each -> tally.add(quoted(each.path("value")) + " " + text(each, "weight")));
        int more = decision.path("tallyCount").asInt() - tally.size();
        if (more > 0) {
            tally.add("and " + more + " more values");
        }
        return tally.isEmpty() ? "no votes yet" : String.join(", ", tally);
    }
}
