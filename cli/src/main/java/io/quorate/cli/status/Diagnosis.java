package io.quorate.cli.status;

import io.quorate.api.rpc.ConsensusAnswers.BannedValidator;
import io.quorate.api.rpc.ConsensusAnswers.Health;
import io.quorate.api.rpc.ConsensusAnswers.SilentValidator;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.api.rpc.ConsensusAnswers.WrongClock;
import io.quorate.api.rpc.NamedValidator;
import io.quorate.node.health.KeyCheck;
import io.quorate.node.health.NodeSigning;
import io.quorate.node.health.Progress;
import io.quorate.node.health.StallDetector;
import io.quorate.protocol.types.PeerId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains a node's health to its operator: whether blocks become final, why not, and what to do.
 *
 * @param health answer of {@code consensus.health}
 * @param set answer of {@code consensus.validators}
 */
record Diagnosis(Health health, Validators set) {
    /** Reputation of a validator that has led all its blocks, in basis points. */
    private static final int FULL_REPUTATION = 10_000;

    /** Half of what validators tolerate (consensus.md, Blocks and execution). */
    private static final long WRONG_CLOCK_MILLIS = 1_000;

    /** So long after the last block, peers from which nothing has come since then count as not connected. */
    private static final long CUT_OFF_MILLIS = 15_000;

    private static final String NOTHING = "nothing";

    /** Whether new blocks become final, and this node takes part as it should. */
    boolean finalizes() {
        return health.finalizing() && !signing().isFault();
    }

    /**
     * Whether it is too early to tell: the last block is young, but no quorum is connected. The chain may have just halted,
     * or this node may reach the validators through others. Further blocks decide it; one may have been on its way.
     */
    boolean isUnclearSince(Diagnosis first) {
        // A node that is cut off sees the halt a moment before it sees that its peers are silent.
        boolean mayBeCutOff = is(Progress.STALLED) && hasQuorum() && health.sinceFinalizedMillis() < CUT_OFF_MILLIS;
        return mayBeCutOff || (finalizes() && !hasQuorum() && height() < first.height() + 2);
    }

    private boolean hasQuorum() {
        return health.quorumConnected();
    }

    private long height() {
        return health.finalizedHeight().number();
    }

    private NodeSigning signing() {
        String state = health.signing();
        return Arrays.stream(NodeSigning.values())
                .filter(one -> one.name().equals(state))
                .findFirst()
                .orElse(NodeSigning.SIGNING);
    }

    private boolean catchesUp() {
        boolean hasTarget =
                health.syncTarget().isPresent() && (health.healthy() || is(Progress.CATCHING_UP) || hasJustStarted());
        return !finalizes() && !signing().isFault() && (hasTarget || is(Progress.BEHIND));
    }

    private boolean hasJustStarted() {
        return is(Progress.STARTING);
    }

    private boolean is(Progress progress) {
        return health.progress().equals(progress.name());
    }

    private String[] reasonAndAdvice() {
        return health.reason().orElse("").split(StallDetector.ADVICE, 2);
    }

    private boolean isLeftBehind() {
        // A fault of signing takes the place of the reason.
        return is(Progress.LEFT_BEHIND) && reasonAndAdvice().length == 2;
    }

    /** Whether the node finalizes and reports no fault of its own, such as a damaged database. */
    boolean isHealthy() {
        return finalizes() && health.healthy();
    }

    String advice() {
        List<String> steps = new ArrayList<>();
        if (!is(Progress.DISK_STALLED) && !chainAdvice().equals(NOTHING)) {
            steps.add(chainAdvice());
        }
        health.disk().forEach(problem -> steps.add(problem.remedy()));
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
            boolean halted = !health.finalizing() && !missing().isEmpty();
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
        for (BannedValidator banned : health.banned()) {
            steps.add("read in this node's log why it has banned the node of "
                    + banned.member().label() + " (quorate peers ban " + banned.peer() + " --time 1s ends the ban)");
        }
        if (!health.wrongKey().isEmpty()) {
            steps.add("ask " + names(health.wrongKey())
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
        if (finalizes() && !health.notVoting().isEmpty()) {
            steps.add("ask " + silent() + " the same question (--rpc), before one more fails");
        }
        for (var validator : health.flooding()) {
            // An attacker can make an honest validator forward a flood, so the rate alone justifies no ban.
            steps.add("if the flood lasts, tell the operator of "
                    + validator.member().label()
                    + ": its node is faulty, or forwards a flood from its clients or peers");
            for (PeerId peer : validator.peers()) {
                steps.add("only if it is faulty, and the other connected validators are a quorum: quorate peers ban "
                        + peer);
            }
        }
        for (WrongClock wrong : health.wrongClocks()) {
            steps.add("synchronise the clock of " + wrong.member().label());
        }
        if (isOwnClockWrong()) {
            steps.add("synchronise this machine's clock");
        }
        return steps.isEmpty() ? NOTHING : String.join("; ", steps);
    }

    /** The validators that are not connected, for no known reason. */
    private String missing() {
        Set<String> explained = Stream.concat(
                        health.banned().stream().map(ban -> ban.member().label()),
                        health.wrongKey().stream().map(NamedValidator::label))
                .collect(Collectors.toSet());
        return health.notConnected().stream()
                .map(NamedValidator::label)
                .filter(name -> !explained.contains(name))
                .collect(Collectors.joining(", "));
    }

    /** What to do if no block becomes final. */
    private String cure(String missing) {
        if (health.peers() == 0 && set.validators().size() > 1) {
            return "start the other validators; if they run, see that --bootnodes names"
                    + " the address and peer id of one, that it has the same genesis file, and that no firewall is between them"
                    + " (with --mdns instead: that multicast to UDP port 5353 gets through); the log shows attempts that failed";
        }
        if (!hasQuorum()) {
            return "start " + missing + ", or mend the network between them and this node: "
                    + (health.quorumPower().units() - health.connectedPower().units())
                    + " more power is needed for a quorum; if machines are lost, see docs/recovery.md";
        }
        if (hasJustStarted()) {
            return "ask again in some seconds";
        }
        if (health.syncTarget().isPresent()) {
            return "ask again in 15 s: peers say that they are ahead, and none has sent the block after "
                    + health.finalizedHeight()
                    + " yet. If that lasts, connect this node to one that keeps all blocks";
        }
        if (signing().isStarting()) {
            return "ask again in a minute: this node has yet to begin signing, which it does by itself once a quorum has answered it."
                    + " A validator that is a quorum alone and has no journal, or has others in its set, may first wait 70 s for blocks of others that have joined";
        }
        String silent = silent();
        return "ask " + (silent.isEmpty() ? "those that are waited for" : silent)
                + " the same question (--rpc), and read their logs: a quorum is connected, so most likely one of them has just"
                + " started and does not sign yet, is far behind, has a full or stalled disk, a wrong clock or another error, or is too slow";
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(chainLines());
        health.disk().forEach(problem -> lines.add("disk        " + problem.problem()));
        lines.add("to do       " + advice());
        return lines;
    }

    private List<String> chainLines() {
        if (is(Progress.DISK_STALLED)) {
            // What the node knows of the other validators is as old as the stall.
            return List.of("This node waits for its disk, so it does not see whether blocks become final.");
        }
        if (signing() == NodeSigning.STOPPED) {
            return List.of(
                    "This node is stopped at height " + health.finalizedHeight() + ", and its data are only read.");
        }
        if (isLeftBehind()) {
            // All else that the node knows is about an old validator set.
            return List.of(
                    "This node cannot catch up by blocks, so it does not see whether blocks become final.",
                    "because     " + reasonAndAdvice()[0]);
        }
        if (catchesUp()) {
            // Here too: the validators may have other keys by now.
            return List.of("This node catches up: it is at height " + health.finalizedHeight()
                    + (health.syncTarget().isPresent()
                            ? " of " + health.syncTarget().orElseThrow()
                            : "")
                    + ", and sees then whether blocks become final.");
        }
        List<String> lines = new ArrayList<>();
        if (signing() == NodeSigning.SILENCED) {
            lines.add("This validator does not vote: another node runs with its key.");
        } else if (signing() == NodeSigning.WRONG_KEY) {
            lines.add("This validator " + signing().text() + ".");
        } else if (finalizes()) {
            lines.add("Blocks become final: the newest is " + health.finalizedHeight() + ", " + seconds() + " s old.");
        } else if (hasJustStarted()) {
            lines.add("This node has just started, and does not see yet whether blocks become final.");
        } else {
            lines.add(hasQuorum() ? "No block becomes final." : "No block becomes final on this node.");
            lines.add("because     " + health.reason().orElse("it waits for " + health.waitingFor()));
        }
        lines.add("power       " + health.connectedPower() + " of "
                + health.totalPower() + " is connected, a quorum is "
                + health.quorumPower());
        if (signing() != NodeSigning.SIGNING && !signing().isFault()) {
            lines.add("this node   " + signing().text());
        }
        if (!missing().isEmpty()) {
            lines.add("missing     " + missing());
        }
        for (var validator : health.wrongKey()) {
            lines.add("wrong key   " + validator.label() + " runs, but not with the key that the chain names for it");
        }
        for (var validator : health.banned()) {
            lines.add("banned      this node refuses " + validator.member().label() + " for another "
                    + validator.leftMillis() / 1_000 + " s");
        }
        for (var validator : health.notVoting()) {
            lines.add("silent      " + validator.member().label() + " is connected, and has not voted for "
                    + validator.silentMillis() / 1_000 + " s");
        }
        for (var validator : health.flooding()) {
            lines.add("flooding    " + validator.member().label() + " sends " + validator.signaturesPerSecond()
                    + " signatures a second, far more than the chain needs");
        }
        for (var validator : health.wrongClocks()) {
            lines.add("clock       that of " + validator.member().label() + " is " + offset(validator.aheadMillis())
                    + " those of most validators");
        }
        if (isOwnClockWrong()) {
            lines.add(
                    "clock       this machine's is " + offset(health.clockAheadMillis()) + " those of most validators");
        }
        // validators.md, Faults: inactivity costs reputation, so inactive validators are listed
        for (var validator : set.validators()) {
            int reputation = validator.stake().reputation().orElse(FULL_REPUTATION);
            if (reputation < FULL_REPUTATION) {
                lines.add("inactive    " + validator.member().label()
                        + " led too few of its blocks in an epoch, and leads less now" + " (reputation "
                        + reputation * 100 / FULL_REPUTATION + "%)");
            }
        }
        return lines;
    }

    private boolean isOwnClockWrong() {
        return Math.abs(health.clockAheadMillis()) > WRONG_CLOCK_MILLIS;
    }

    private static String offset(long aheadMillis) {
        return String.format(Locale.ROOT, "%.1f s ", Math.abs(aheadMillis) / 1e3)
                + (aheadMillis < 0 ? "behind" : "ahead of");
    }

    private String seconds() {
        return Long.toString(health.sinceFinalizedMillis() / 1_000);
    }

    private String silent() {
        return names(health.notVoting().stream().map(SilentValidator::member).toList());
    }

    private static String names(List<NamedValidator> validators) {
        return validators.stream().map(NamedValidator::label).collect(Collectors.joining(", "));
    }
}
