package io.quorate.node.health;

import io.quorate.protocol.fetch.MissingBlock;
import io.quorate.protocol.replica.Lag;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Says why a node sees no new final blocks, and which blocks it lacks. */
final class ProgressFindings {
    /** How much later than the block interval a block may come without remark. */
    private static final Duration TOLERATED_DELAY = Duration.ofSeconds(5);

    private static final int MAX_BLOCKS = 3;

    private static final String WAIT =
            "wait for the node to catch up; retry in 15 s to check that its peers still have the missing blocks";

    private ProgressFindings() {}

    static List<Finding> of(NodeHealth health) {
        ReplicaSnapshot replica = health.replica();
        String reason = health.reason().orElse("");
        List<Finding> catchingUp = replica.syncTarget().stream()
                .map(target -> FindingCode.CATCHING_UP.found("catching up to height " + target, WAIT))
                .toList();
        List<Finding> found = new ArrayList<>(missingBlocks(health));
        found.addAll(
                switch (health.progress()) {
                    case FINALIZING, CATCHING_UP ->
                        catchingUp.isEmpty() && replica.lag() != Lag.NONE
                                ? List.of(
                                        FindingCode.CATCHING_UP.found("catching up with the newest final blocks", WAIT))
                                : catchingUp;
                    case BEFORE_GENESIS -> List.of(FindingCode.GENESIS.found(reason));
                    case STARTING ->
                        List.of(FindingCode.STARTING.found(reason, catchingUp.isEmpty() ? remedy(health) : WAIT));
                    case BEHIND -> List.of(FindingCode.BEHIND.found(reason, WAIT));
                    case LEFT_BEHIND -> List.of(new Finding(FindingCode.LEFT_BEHIND, reason, health.remedy()));
                    case UPGRADE_REQUIRED ->
                        List.of(FindingCode.UPGRADE.found(
                                reason,
                                "install the upgrade, and start this node again: it then goes on from its last block"));
                    case STALLED ->
                        List.of(
                                missingPower(health) > 0
                                        ? NoQuorum.of(health, reason, remedy(health))
                                        : FindingCode.STALLED.found(reason, remedy(health)));
                    case STOPPED ->
                        List.of(FindingCode.STOPPED.found(
                                reason, "run quorate diagnose against a running node (--rpc)"));
                    case DISK_STALLED -> List.<Finding>of(); // the finding about the disk says it all
                });
        return found;
    }

    static String beginning(BlockTime genesis) {
        return "the chain begins at " + Instant.ofEpochMilli(genesis.millis()) + ", the time of its genesis";
    }

    /** Present if the next block is late, but not yet so late that the chain counts as stalled. */
    static Optional<Finding> delay(NodeHealth health, Instant now) {
        ReplicaSnapshot replica = health.replica();
        Duration age = health.sinceFinalized(now);
        Duration limit = replica.rules().parameters().blockInterval().plus(TOLERATED_DELAY);
        if (health.progress() != Progress.FINALIZING || age.compareTo(limit) <= 0) {
            return Optional.empty();
        }
        String awaited = WaitingText.of(
                replica,
                health.signing(),
                index -> health.validators().get(index.number()).name());
        return Optional.of(FindingCode.DELAYED.found(
                "no block finalized for " + age.toSeconds() + " s: view " + replica.round() + " waits for " + awaited,
                "retry in a few seconds"));
    }

    /** The height may rise although only some leaders' blocks become final, or none with the transactions that this node holds. */
    static List<Finding> starvation(NodeHealth health, NodeReadings readings) {
        if (health.progress() != Progress.FINALIZING) {
            return List.of();
        }
        String otherCauses =
                "if none of them has a finding about its link, clock or disk, one validator may be withholding its blocks"
                        + " or votes (docs/reference/findings.md, Blocks that leave some out)";
        List<Finding> found = new ArrayList<>();
        Participation participation = readings.participation().get();
        List<String> losers = health.validators().stream()
                .filter(validator -> validator.active() && participation.losesItsTurns(validator.name()))
                .map(ValidatorHealth::name)
                .toList();
        if (!losers.isEmpty()) {
            found.add(FindingCode.STARVED
                    .found(
                            "blocks become final, but most of the last views led by " + Finding.names(losers)
                                    + " were nullified",
                            "have the operators of " + Finding.names(losers) + " run quorate diagnose; " + otherCauses)
                    .about(losers));
        }
        Duration starved = health.replica().starvedFor();
        if (starved.compareTo(TOLERATED_DELAY) > 0) {
            found.add(FindingCode.STARVED.found(
                    "blocks become final, but have left out transactions of this node's mempool for over "
                            + starved.toSeconds() + " s",
                    "have the operators of the validators run quorate diagnose; " + otherCauses));
        }
        return found;
    }

    /** Every node lacks a block now and then, so only one that is stuck reports it. */
    static List<Finding> missingBlocks(NodeHealth health) {
        if (!health.overdue() || health.progress() == Progress.UPGRADE_REQUIRED) {
            return List.of();
        }
        return health.replica().missingBlocks().stream()
                .limit(MAX_BLOCKS)
                .map(block -> missingBlock(block, health.replica().head().height()))
                .toList();
    }

    private static Finding missingBlock(MissingBlock block, Height head) {
        String lacks = "this node lacks block "
                + block.id().map(id -> id.hash().toHex()).orElse(head.next().toString());
        return FindingCode.LACKS_BLOCK.found(
                block.asked().isEmpty()
                        ? lacks + ", and has had no peer to ask"
                        : lacks + ", and has asked " + Finding.names(block.asked()),
                "the node keeps asking; connect it to a node that has the block, such as "
                        + (block.id().isPresent() ? "a validator that voted for it" : "an archive node"));
    }

    private static long missingPower(NodeHealth health) {
        return health.replica().epoch().set().total().leastQuorum().units()
                - health.power(ValidatorHealth::isPresent).units();
    }

    private static String remedy(NodeHealth health) {
        if (health.peers().isEmpty() && missingPower(health) > 0) {
            return "start the other validators; if they are running, check that --bootnodes or a member file has the"
                    + " address and peer id of one, that it uses the same genesis file, and that no firewall blocks the"
                    + " connection (with --mdns: multicast to UDP port 5353); the log shows failed connection attempts";
        }
        if (health.progress() == Progress.STARTING) {
            return "retry in a few seconds";
        }
        if (missingPower(health) > 0) {
            return "bring the absent validators back: " + missingPower(health)
                    + " more voting power is needed for a quorum; if machines are lost, see docs/operate/recovery.md";
        }
        if (health.replica().syncTarget().isPresent()) {
            return "retry in 15 s; if this persists, connect this node to an archive node";
        }
        if (health.signing().isStarting()) {
            return "retry in a minute: this node starts signing automatically once a quorum has responded. A"
                    + " validator that forms a quorum alone may first wait 70 s for blocks from other validators,"
                    + " if it has no journal or is not the only one in its set";
        }
        return "have the operators of the validators whose votes are missing run quorate diagnose, and check their logs: a"
                + " quorum is present, so one of them has probably just started and is not signing yet, is far behind,"
                + " is too slow, or has a full or stalled disk, clock skew or another error";
    }
}
