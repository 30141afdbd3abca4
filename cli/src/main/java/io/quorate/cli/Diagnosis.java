package io.quorate.cli;

import static io.quorate.cli.CliJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.node.observe.KeyCheck;
import io.quorate.node.observe.NodeSigning;
import io.quorate.node.observe.Progress;
import io.quorate.node.observe.StallDetector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Explains a node's health to its operator: whether blocks become final, why not, and what to do.
 *
 * @param health answer of {@code consensus.health}
 * @param set answer of {@code consensus.validators}
 */
record Diagnosis(JsonNode health, JsonNode set) {
    /** Reputation of a validator that has led all its blocks, in basis points. */
    private static final int FULL_REPUTATION = 10_000;

    /** Half of what validators tolerate (consensus.md, Blocks and execution). */
    private static final long WRONG_CLOCK_MILLIS = 1_000;

    /** So long after the last block, peers from which nothing has come since then count as not connected. */
    private static final long CUT_OFF_MILLIS = 15_000;

    private static final String NOTHING = "nothing";

    /** Whether new blocks become final, and this node takes part as it should. */
    boolean finalizes() {
        return health.path("finalizing").asBoolean() && !signing().isFault();
    }

    /**
     * Whether it is too early to tell: the last block is young, but no quorum is connected. The chain may have just halted,
     * or this node may reach the validators through others. Further blocks decide it; one may have been on its way.
     */
    boolean isUnclearSince(Diagnosis first) {
        // A node that is cut off sees the halt a moment before it sees that its peers are silent.
        boolean mayBeCutOff = is(Progress.STALLED)
                && hasQuorum()
                && health.path("sinceFinalizedMillis").asLong() < CUT_OFF_MILLIS;
        return mayBeCutOff || (finalizes() && !hasQuorum() && height() < first.height() + 2);
    }

    private boolean hasQuorum() {
        return health.path("quorumConnected").asBoolean();
    }

    private long height() {
        return health.path("finalizedHeight").asLong();
    }

    private NodeSigning signing() {
        String state = text(health, "signing");
        return Arrays.stream(NodeSigning.values())
                .filter(one -> one.name().equals(state))
                .findFirst()
                .orElse(NodeSigning.SIGNING);
    }

    private boolean catchesUp() {
        boolean hasTarget = health.hasNonNull("syncTarget")
                && (health.path("healthy").asBoolean() || is(Progress.CATCHING_UP) || hasJustStarted());
        return !finalizes() && !signing().isFault() && (hasTarget || is(Progress.BEHIND));
    }

    private boolean hasJustStarted() {
        return is(Progress.STARTING);
    }

    private boolean is(Progress progress) {
        return text(health, "progress").equals(progress.name());
    }

    private String[] reasonAndAdvice() {
        return health.path("reason").asText("").split(StallDetector.ADVICE, 2);
    }

    private boolean isLeftBehind() {
        // A fault of signing takes the place of the reason.
        return is(Progress.LEFT_BEHIND) && reasonAndAdvice().length == 2;
    }

    /** Whether the node finalizes and reports no fault of its own, such as a damaged database. */
    boolean isHealthy() {
        return finalizes() && health.path("healthy").asBoolean();
    }

    String advice() {
        List<String> steps = new ArrayList<>();
        if (!is(Progress.DISK_STALLED) && !chainAdvice().equals(NOTHING)) {
            steps.add(chainAdvice());
        }
        health.path("disk").forEach(problem -> steps.add(text(problem, "remedy")));
        return steps.isEmpty() ? NOTHING : String.join("; ", steps);
    }

    private String chainAdvice() {
        if (isLeftBehind()) {
            return reasonAndAdvice()[1];
        }
        if (signing() == NodeSigning.STOPPED) {
            return "ask a running node (--rpc) whether blocks become final";
        }
        if (signing() == NodeSigning.WRONG_KEY) {
            boolean halted =
                    !health.path("finalizing").asBoolean() && !missing().isEmpty();
            return (halted
                            ? "no block becomes final here, so first start " + missing()
                                    + ", or mend the network; then "
                            : "")
                    + KeyCheck.ADVICE;
        }
        if (signing() == NodeSigning.SILENCED) {
            return "two nodes have this validator's key: stop the wrong one for good. If this one is the right one, then stop it"
                    + " too, run 'quorate key protection resume', and start it again; without that it signs again in the next epoch";
        }
        if (catchesUp()) {
            return "wait: it is catching up; ask again in 15 s, to see whether its peers still have the blocks that it lacks";
        }
        List<String> steps = new ArrayList<>();
        for (JsonNode banned : health.path("banned")) {
            steps.add("read in this node's log why it has banned the node of " + name(banned) + " (quorate peers ban "
                    + text(banned, "peer") + " --time 1s ends the ban)");
        }
        if (!health.path("wrongKey").isEmpty()) {
            steps.add("ask " + names(health.path("wrongKey"))
                    + " the same question (--rpc); if its key is lost, see docs/lost-key.md");
        }
        String missing = missing();
        boolean isExplained = !steps.isEmpty() && missing.isEmpty() && !hasQuorum();
        if (finalizes() && !hasQuorum() && !isExplained) {
            steps.add(
                    "check " + missing
                            + ", and start what is down; this node reaches those that run only through others, so mend the network unless that is intended");
        } else if (finalizes() && !missing.isEmpty()) {
            steps.add("start " + missing
                    + " again, or mend the network, before one more fails; if a node runs, ask it the same question (--rpc),"
                    + " and give it --public-addr if it is behind a port mapping");
        } else if (!finalizes() && !isExplained) {
            steps.add(cure(missing));
        }
        if (finalizes() && !health.path("notVoting").isEmpty()) {
            steps.add("ask " + names(health.path("notVoting")) + " the same question (--rpc), before one more fails");
        }
        for (JsonNode validator : health.path("flooding")) {
            // An attacker can make an honest validator forward a flood, so the rate alone justifies no ban.
            steps.add("if the flood lasts, tell the operator of " + name(validator)
                    + ": its node is faulty, or forwards a flood from its clients or peers");
            for (JsonNode peer : validator.path("peers")) {
                steps.add("only if it is faulty, and the other connected validators are a quorum: quorate peers ban "
                        + peer.asText());
            }
        }
        for (JsonNode wrong : health.path("wrongClocks")) {
            steps.add("synchronise the clock of " + name(wrong));
        }
        if (isOwnClockWrong()) {
            steps.add("synchronise this machine's clock");
        }
        return steps.isEmpty() ? NOTHING : String.join("; ", steps);
    }

    /** The validators that are not connected, for no known reason. */
    private String missing() {
        Set<String> explained = Stream.concat(nameStream(health.path("banned")), nameStream(health.path("wrongKey")))
                .collect(Collectors.toSet());
        return nameStream(health.path("notConnected"))
                .filter(name -> !explained.contains(name))
                .collect(Collectors.joining(", "));
    }

    /** What to do if no block becomes final. */
    private String cure(String missing) {
        if (health.path("peers").asInt() == 0 && set.path("validators").size() > 1) {
            return "start the other validators; if they run, see that --bootnodes names"
                    + " the address and peer id of one, that it has the same genesis file, and that no firewall is between them"
                    + " (with --mdns instead: that multicast to UDP port 5353 gets through); the log shows attempts that failed";
        }
        if (!hasQuorum()) {
            return "start " + missing + ", or mend the network between them and this node: "
                    + (health.path("quorumPower").asLong()
                            - health.path("connectedPower").asLong())
                    + " more power is needed for a quorum; if machines are lost, see docs/recovery.md";
        }
        if (hasJustStarted()) {
            return "ask again in some seconds";
        }
        if (health.hasNonNull("syncTarget")) {
            return "ask again in 15 s: peers say that they are ahead, and none has sent the block after "
                    + text(health, "finalizedHeight")
                    + " yet. If that lasts, connect this node to one that keeps all blocks";
        }
        if (signing().isStarting()) {
            return "ask again in a minute: this node has yet to begin signing, which it does by itself once a quorum has answered it."
                    + " A validator that is a quorum alone and has no journal, or has others in its set, may first wait 70 s for blocks of others that have joined";
        }
        String silent = names(health.path("notVoting"));
        return "ask " + (silent.isEmpty() ? "those that are waited for" : silent)
                + " the same question (--rpc), and read their logs: a quorum is connected, so most likely one of them has just"
                + " started and does not sign yet, is far behind, has a full or stalled disk, a wrong clock or another error, or is too slow";
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(chainLines());
        health.path("disk").forEach(problem -> lines.add("disk        " + text(problem, "problem")));
        lines.add("to do       " + advice());
        return lines;
    }

    private List<String> chainLines() {
        if (is(Progress.DISK_STALLED)) {
            // What the node knows of the other validators is as old as the stall.
            return List.of("This node waits for its disk, so it does not see whether blocks become final.");
        }
        if (signing() == NodeSigning.STOPPED) {
            return List.of("This node is stopped at height " + text(health, "finalizedHeight")
                    + ", and its data are only read.");
        }
        if (isLeftBehind()) {
            // All else that the node knows is about an old validator set.
            return List.of(
                    "This node cannot catch up by blocks, so it does not see whether blocks become final.",
                    "because     " + reasonAndAdvice()[0]);
        }
        if (catchesUp()) {
            // Here too: the validators may have other keys by now.
            return List.of("This node catches up: it is at height " + text(health, "finalizedHeight")
                    + (health.hasNonNull("syncTarget") ? " of " + text(health, "syncTarget") : "")
                    + ", and sees then whether blocks become final.");
        }
        List<String> lines = new ArrayList<>();
        if (signing() == NodeSigning.SILENCED) {
            lines.add("This validator does not vote: another node runs with its key.");
        } else if (signing() == NodeSigning.WRONG_KEY) {
            lines.add("This validator " + signing().text() + ".");
        } else if (finalizes()) {
            lines.add("Blocks become final: the newest is " + text(health, "finalizedHeight") + ", " + seconds()
                    + " s old.");
        } else if (hasJustStarted()) {
            lines.add("This node has just started, and does not see yet whether blocks become final.");
        } else {
            lines.add(hasQuorum() ? "No block becomes final." : "No block becomes final on this node.");
            lines.add("because     " + health.path("reason").asText("it waits for " + text(health, "waitingFor")));
        }
        lines.add("power       " + text(health, "connectedPower") + " of "
                + text(health, "totalPower") + " is connected, a quorum is "
                + text(health, "quorumPower"));
        if (signing() != NodeSigning.SIGNING && !signing().isFault()) {
            lines.add("this node   " + signing().text());
        }
        if (!missing().isEmpty()) {
            lines.add("missing     " + missing());
        }
        for (JsonNode validator : health.path("wrongKey")) {
            lines.add("wrong key   " + name(validator) + " runs, but not with the key that the chain names for it");
        }
        for (JsonNode validator : health.path("banned")) {
            lines.add("banned      this node refuses " + name(validator) + " for another "
                    + validator.path("leftMillis").asLong() / 1_000 + " s");
        }
        for (JsonNode validator : health.path("notVoting")) {
            lines.add("silent      " + name(validator) + " is connected, and has not voted for "
                    + validator.path("silentMillis").asLong() / 1_000 + " s");
        }
        for (JsonNode validator : health.path("flooding")) {
            lines.add("flooding    " + name(validator) + " sends " + text(validator, "signaturesPerSecond")
                    + " signatures a second, far more than the chain needs");
        }
        for (JsonNode validator : health.path("wrongClocks")) {
            lines.add("clock       that of " + name(validator) + " is "
                    + offset(validator.path("aheadMillis").asLong()) + " those of most validators");
        }
        if (isOwnClockWrong()) {
            lines.add("clock       this machine's is "
                    + offset(health.path("clockAheadMillis").asLong()) + " those of most validators");
        }
        // validators.md, Faults: inactivity costs reputation, so inactive validators are listed
        for (JsonNode validator : set.path("validators")) {
            int reputation = validator.path("reputation").asInt(FULL_REPUTATION);
            if (reputation < FULL_REPUTATION) {
                lines.add(
                        "inactive    " + name(validator) + " led too few of its blocks in an epoch, and leads less now"
                                + " (reputation " + reputation * 100 / FULL_REPUTATION + "%)");
            }
        }
        return lines;
    }

    private boolean isOwnClockWrong() {
        return Math.abs(health.path("clockAheadMillis").asLong()) > WRONG_CLOCK_MILLIS;
    }

    private static String offset(long aheadMillis) {
        return String.format(Locale.ROOT, "%.1f s ", Math.abs(aheadMillis) / 1e3)
                + (aheadMillis < 0 ? "behind" : "ahead of");
    }

    private String seconds() {
        return Long.toString(health.path("sinceFinalizedMillis").asLong() / 1_000);
    }

    private static String names(JsonNode members) {
        return nameStream(members).collect(Collectors.joining(", "));
    }

    private static Stream<String> nameStream(JsonNode members) {
        return StreamSupport.stream(members.spliterator(), false).map(Diagnosis::name);
    }

    private static String name(JsonNode member) {
        return member.path("name").asText("#" + text(member, "index"));
    }
}
