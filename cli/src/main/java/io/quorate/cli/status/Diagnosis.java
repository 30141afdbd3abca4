package io.quorate.cli.status;

import io.quorate.api.rpc.ConsensusAnswers.BannedValidator;
import io.quorate.api.rpc.ConsensusAnswers.Health;
import io.quorate.api.rpc.ConsensusAnswers.Offender;
import io.quorate.api.rpc.ConsensusAnswers.Shortage;
import io.quorate.api.rpc.ConsensusAnswers.SilentValidator;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.api.rpc.ConsensusAnswers.WrongClock;
import io.quorate.api.rpc.NamedValidator;
import io.quorate.node.health.IsolationText;
import io.quorate.node.health.NodeSigning;
import io.quorate.node.health.Progress;
import io.quorate.protocol.limits.Offenders;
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
 * @param health result of {@code consensus.health}
 * @param set result of {@code consensus.validators}
 */
record Diagnosis(Health health, Validators set) {
    /** Reputation of a validator that has led all its blocks, in basis points. */
    private static final int FULL_REPUTATION = 10_000;

    /** Half of what validators tolerate (consensus.md, Blocks and execution). */
    private static final long MAX_CLOCK_SKEW_MILLIS = 1_000;

    /** This long after the last block, peers that have been silent since then count as disconnected. */
    private static final long PARTITION_DETECTION_MILLIS = 15_000;

    private static final String NOTHING = "nothing";

    /** Whether new blocks become final, and this node takes part as it should. */
    boolean finalizes() {
        return health.finalizing() && !signing().isFault();
    }

    /**
     * Whether it is too early to tell: the last block is recent, but no quorum is connected. The chain may have just
     * halted, or this node may reach the validators through others. Further blocks decide it; one may have been in
     * flight.
     */
    boolean isUnclearSince(Diagnosis first) {
        // A node that is cut off sees the halt a moment before it sees that its peers are silent.
        boolean mayBePartitioned =
                is(Progress.STALLED) && hasQuorum() && health.sinceFinalizedMillis() < PARTITION_DETECTION_MILLIS;
        return mayBePartitioned || (finalizes() && !hasQuorum() && height() < first.height() + 2);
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

    private boolean isCatchingUp() {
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

    private boolean isLeftBehind() {
        // If the node also cannot sign, it reports that fault instead and omits the remedy for being left behind.
        return is(Progress.LEFT_BEHIND) && health.remedy().isPresent();
    }

    /** Whether the node finalizes and reports no fault of its own, such as a damaged database. */
    boolean isHealthy() {
        return finalizes() && health.healthy();
    }

    String advice() {
        List<String> steps = new ArrayList<>();
        // It comes first, because it may explain a stall: the peers of an expelled member refuse it.
        health.memberProblem().ifPresent(found -> steps.add(found.remedy()));
        if (!is(Progress.DISK_STALLED) && !chainAdvice().equals(NOTHING)) {
            steps.add(chainAdvice());
        }
        health.shortages().forEach(shortage -> steps.add(shortage.remedy()));
        health.isolated().forEach(one -> steps.add(IsolationText.remedy(one.member(), one.modules())));
        health.disk().forEach(problem -> steps.add(problem.remedy()));
        health.certificate().forEach(problem -> steps.add(problem.remedy()));
        health.failingWebhooks()
                .forEach(webhook -> steps.add("check webhook " + webhook.receiver()
                        + " with quorate webhook test, and restart this node if you change the webhooks file"));
        return steps.isEmpty() ? NOTHING : String.join("; ", steps);
    }

    private String chainAdvice() {
        if (is(Progress.UPGRADE_REQUIRED)) {
            return "install the upgrade, and start this node again: it then goes on from its last block";
        }
        if (isLeftBehind()) {
            return health.remedy().orElseThrow();
        }
        if (signing() == NodeSigning.STOPPED) {
            return "run quorate diagnose against a running node (--rpc)";
        }
        if (signing().isOfSigner()) {
            return signerAdvice();
        }
        if (signing() == NodeSigning.WRONG_KEY) {
            boolean halted = !health.finalizing() && !missing().isEmpty();
            return (halted
                            ? "finality has stalled here, so first start " + missing() + ", or fix the network; then "
                            : "")
                    + NodeSigning.WRONG_KEY_ADVICE;
        }
        if (signing() == NodeSigning.SILENCED) {
            return "two nodes are using this validator's key: stop the duplicate permanently. If this node is"
                    + " the one to keep, stop it too, run 'quorate key protection resume', and restart it;"
                    + " otherwise it resumes signing in the next epoch";
        }
        if (isCatchingUp()) {
            return "wait for the node to catch up; retry in 15 s to check that its peers still have the missing"
                    + " blocks";
        }
        List<String> steps = new ArrayList<>();
        for (BannedValidator banned : health.banned()) {
            steps.add("an operator of this node has banned " + banned.member().label() + " (quorate peers unban "
                    + banned.target() + " lifts the ban)");
        }
        if (!health.wrongKey().isEmpty()) {
            steps.add("run quorate diagnose against " + names(health.wrongKey())
                    + " (--rpc); if its key is lost, see docs/operate/lost-key.md");
        }
        String missing = missing();
        boolean isExplained = !steps.isEmpty() && missing.isEmpty() && !hasQuorum();
        if (finalizes() && !hasQuorum() && !isExplained) {
            steps.add("check " + missing
                    + ", and start any that are down; this node reaches the running ones only indirectly,"
                    + " so fix the network unless that is intended");
        } else if (finalizes() && !missing.isEmpty()) {
            steps.add("restart " + missing
                    + ", or fix the network, before another validator fails; if a node is running, run quorate"
                    + " diagnose against it (--rpc), and set its --public-addr if it is behind a port mapping");
        } else if (!finalizes() && !isExplained) {
            steps.add(stallAdvice(missing));
        }
        if (finalizes() && !health.notVoting().isEmpty()) {
            steps.add("run quorate diagnose against " + silent() + " (--rpc) before another validator fails");
        }
        for (var validator : health.flooding()) {
            // An attacker can make an honest validator forward a flood, so the rate alone justifies no ban.
            steps.add("if the flood continues, notify the operator of "
                    + validator.member().label()
                    + ": its node is faulty, or forwards a flood from its clients or peers");
            steps.add("only if it is faulty, and the other connected validators are a quorum: quorate peers ban "
                    + validator.member().label());
        }
        if (!health.offenders().isEmpty()) {
            steps.add("notify the operators of "
                    + health.offenders().stream().map(Offender::member).collect(Collectors.joining(", "))
                    + "; if that goes on, the members can propose an expulsion"
                    + " (docs/operate/membership.md)");
        }
        for (WrongClock wrong : health.wrongClocks()) {
            steps.add("synchronise the clock of " + wrong.member().label());
        }
        if (hasClockSkew()) {
            steps.add("synchronise this machine's clock");
        }
        return steps.isEmpty() ? NOTHING : String.join("; ", steps);
    }

    private String signerAdvice() {
        String step = switch (signing()) {
            case SIGNER_ABSENT -> "start the signer, or check --signer and the network to it";
            case SIGNER_SLOW -> "check the signer's disk and token, and the network to it";
            case SIGNER_BUSY -> "unless this node is a spare, stop the node that the signer serves";
            default -> "look up the refusal in docs/operate/signer.md";
        };
        return step + "; this node then signs again by itself";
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
    private String stallAdvice(String missing) {
        if (health.peers() == 0 && set.validators().size() > 1) {
            return "start the other validators; if they are running, check that --bootnodes or a member file has the"
                    + " address and peer id of one, that it uses the same genesis file, and that no firewall blocks the"
                    + " connection (with --mdns: multicast to UDP port 5353); the log shows failed connection attempts";
        }
        if (!hasQuorum()) {
            return "start " + missing + ", or fix the network between them and this node: "
                    + (health.quorumPower().units() - health.connectedPower().units())
                    + " more voting power is needed for a quorum; if machines are lost, see docs/operate/recovery.md";
        }
        if (hasJustStarted()) {
            return "retry in a few seconds";
        }
        if (health.syncTarget().isPresent()) {
            return "retry in 15 s: peers report a greater height, but none has sent the block after "
                    + health.finalizedHeight() + " yet. If this persists, connect this node to an archive node";
        }
        if (signing().isStarting()) {
            return "retry in a minute: this node starts signing automatically once a quorum has responded. A"
                    + " validator that forms a quorum alone may first wait 70 s for blocks from other validators,"
                    + " if it has no journal or is not the only one in its set";
        }
        String silent = silent();
        return "run quorate diagnose against " + (silent.isEmpty() ? "the validators whose votes are missing" : silent)
                + " (--rpc), and check their logs: a quorum is connected, so one of them has probably just"
                + " started and is not signing yet, is far behind, is too slow, or has a full or stalled"
                + " disk, clock skew or another error";
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(chainLines());
        health.memberProblem().ifPresent(found -> lines.add("member      " + found.problem()));
        for (Shortage shortage : health.shortages()) {
            lines.add((shortage.exhausted() ? "exhausted   " : "low         ") + shortage.problem());
        }
        health.isolated()
                .forEach(one -> lines.add("isolated    " + IsolationText.problem(one.member(), one.modules())));
        StatusText.haltLine(health).ifPresent(lines::add);
        health.disk().forEach(problem -> lines.add("disk        " + problem.problem()));
        health.certificate().forEach(problem -> lines.add("certificate " + problem.problem()));
        health.failingWebhooks()
                .forEach(webhook -> lines.add("webhook     " + webhook.receiver() + " has been failing for "
                        + webhook.failingMillis() / 1_000 + " s, with " + webhook.queued() + " undelivered: "
                        + webhook.reason()));
        lines.add("action      " + advice());
        return lines;
    }

    private List<String> chainLines() {
        if (is(Progress.DISK_STALLED)) {
            // What the node knows of the other validators is as old as the stall.
            return List.of("This node's disk has stalled, so the state of the chain is unknown.");
        }
        if (signing() == NodeSigning.STOPPED) {
            return List.of("This node is stopped at height " + health.finalizedHeight()
                    + ", and its data is served read-only.");
        }
        if (is(Progress.UPGRADE_REQUIRED)) {
            return List.of(
                    "This node lacks an upgrade of the chain. It serves the blocks up to height "
                            + health.finalizedHeight() + ", and takes no part in later ones.",
                    "reason      " + health.reason().orElseThrow());
        }
        if (isLeftBehind()) {
            // Everything else that this node reports concerns an old validator set, and would mislead.
            return List.of(
                    "This node cannot catch up by block sync, so the state of the chain is unknown.",
                    "reason      " + health.reason().orElse(""));
        }
        if (isCatchingUp()) {
            // A node that is catching up knows only an old validator set, whose keys may have changed, so nothing is
            // said about the validators.
            return List.of("This node is catching up: it is at height " + health.finalizedHeight()
                    + (health.syncTarget().isPresent()
                            ? " of " + health.syncTarget().orElseThrow()
                            : "")
                    + ". The state of the chain is unknown until it has caught up.");
        }
        List<String> lines = new ArrayList<>();
        if (signing() == NodeSigning.SILENCED) {
            lines.add("This validator is not voting: another node is using its key.");
        } else if (signing() == NodeSigning.WRONG_KEY) {
            lines.add("This validator " + signing().text() + ".");
        } else if (signing().isOfSigner()) {
            lines.add("This validator is not voting because of its signer.");
            lines.add("reason      " + health.reason().orElse(signing().text()));
        } else if (finalizes()) {
            lines.add("Finalizing blocks: the latest is " + health.finalizedHeight() + ", " + seconds() + " s old.");
        } else if (hasJustStarted()) {
            lines.add("This node has just started and is waiting for the first finalized block.");
        } else {
            lines.add(hasQuorum() ? "Finality has stalled." : "Finality has stalled on this node.");
            lines.add("reason      " + health.reason().orElse("waiting for " + health.waitingFor()));
        }
        lines.add("power       " + health.connectedPower() + " of " + health.totalPower() + " connected, quorum "
                + health.quorumPower());
        if (signing() != NodeSigning.SIGNING && !signing().isFault()) {
            lines.add("this node   " + signing().text());
        }
        if (!missing().isEmpty()) {
            lines.add("missing     " + missing());
        }
        for (var validator : health.wrongKey()) {
            lines.add("wrong key   " + validator.label() + " is running with a key other than the one on chain");
        }
        for (var validator : health.banned()) {
            lines.add("banned      this node refuses " + validator.member().label() + " for another "
                    + validator.leftMillis() / 1_000 + " s");
        }
        for (var validator : health.notVoting()) {
            lines.add("silent      " + validator.member().label() + " is connected, but has not voted for "
                    + validator.silentMillis() / 1_000 + " s");
        }
        for (var validator : health.flooding()) {
            lines.add("flooding    " + validator.member().label() + " sends " + validator.signaturesPerSecond()
                    + " signatures per second, far more than the chain needs");
        }
        for (Offender offender : health.offenders()) {
            List<String> throttled = new ArrayList<>(offender.exceeded());
            if (throttled.remove(Offenders.EXECUTION_TIME)) {
                lines.add("costly      " + offender.member()
                        + " made calls that took far longer than their work in the last minute");
            }
            if (!throttled.isEmpty()) {
                lines.add("throttled   " + offender.member() + " exceeded its share of " + String.join(", ", throttled)
                        + " in the last minute");
            }
            if (!offender.faults().isEmpty()) {
                lines.add("faulty      " + offender.member() + " sent invalid content in the last minute: "
                        + String.join(", ", offender.faults()));
            }
        }
        for (var validator : health.wrongClocks()) {
            lines.add("clock       " + validator.member().label() + " is " + offset(validator.aheadMillis())
                    + " most validators");
        }
        if (hasClockSkew()) {
            lines.add("clock       this machine is " + offset(health.clockAheadMillis()) + " most validators");
        }
        // validators.md, Faults: inactivity costs reputation, so inactive validators are listed
        for (var validator : set.validators()) {
            int reputation = validator.stake().reputation().orElse(FULL_REPUTATION);
            if (reputation < FULL_REPUTATION) {
                lines.add("inactive    " + validator.member().label()
                        + " missed too many proposals in an epoch, and is now elected leader less often (reputation "
                        + reputation * 100 / FULL_REPUTATION + "%)");
            }
        }
        return lines;
    }

    private boolean hasClockSkew() {
        return Math.abs(health.clockAheadMillis()) > MAX_CLOCK_SKEW_MILLIS;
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
