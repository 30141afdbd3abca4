package io.quorate.node.health;

import io.quorate.protocol.limits.Offenders;
import io.quorate.protocol.mempool.DivergenceIsolation.Isolated;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.sending.UplinkGauge;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A node's judgement of its health (findings.md). {@code consensus.health} and the metrics present it, and no client
 * derives its own. Immutable.
 *
 * @param all most important first
 */
public record Findings(List<Finding> all) {
    private static final Set<FindingCode> AFTER_STUCK = EnumSet.of(
            FindingCode.NO_QUORUM,
            FindingCode.STALLED,
            FindingCode.BEHIND,
            FindingCode.CATCHING_UP,
            FindingCode.STARTING,
            FindingCode.DELAYED,
            FindingCode.LACKS_BLOCK,
            FindingCode.MISSING,
            FindingCode.SILENT,
            FindingCode.KEY_CHECK);

    public Findings {
        all = all.stream().sorted(Finding.BY_IMPORTANCE).toList();
    }

    /** Judges a node. Reads the account of each validator of the set. */
    public static Findings of(NodeHealth health, NodeReadings readings) {
        List<Finding> found = new ArrayList<>(ofOwnWork(health).all());
        boolean cutOff = health.isWaitingForChain() && !health.hasResponsivePeer();
        if (cutOff && !readings.refusals().isEmpty()) {
            // These remedies would mislead: the other validators may well be running, and this node's state is old.
            Set<FindingCode> consequences =
                    EnumSet.of(FindingCode.NO_QUORUM, FindingCode.STARTING, FindingCode.NOT_JOINED);
            found.replaceAll(one -> consequences.contains(one.code()) ? one.withoutRemedy() : one);
            found.addAll(RefusalFindings.of(FindingCode.REFUSED, readings));
        } else {
            found.addAll(RefusalFindings.of(FindingCode.DECLINED, readings));
            found.addAll(ValidatorFindings.of(health, readings));
        }
        ProgressFindings.delay(health, readings.now()).ifPresent(found::add);
        found.addAll(ProgressFindings.starvation(health, readings));
        readings.offenders().forEach(offender -> addOffender(offender, found));
        for (Isolated one : health.replica().isolated()) {
            found.add(FindingCode.ISOLATED
                    .found(
                            IsolationText.problem(one.member(), one.modules()),
                            IsolationText.remedy(one.member(), one.modules()))
                    .about(one.member()));
        }
        readings.congestion().ifPresent(congestion -> found.add(uplink(congestion)));
        delta(health.replica()).ifPresent(found::add);
        if (readings.warnings().stream().anyMatch(one -> one.code() == FindingCode.STUCK)) {
            // A stuck replica counts no votes and takes no blocks, so these would advise waiting, or blame others.
            found.replaceAll(one -> AFTER_STUCK.contains(one.code()) ? one.withoutRemedy() : one);
        }
        addServices(readings, found);
        return new Findings(found);
    }

    /** Whether the node votes, follows the chain and can use its disk. These include all findings that fail a probe. */
    static Findings ofOwnWork(NodeHealth health) {
        List<Finding> found = new ArrayList<>(VotingFindings.of(health));
        found.addAll(ProgressFindings.of(health));
        health.disk().stall().ifPresent(stall -> {
            FindingCode code = stall.endedAgo().isEmpty() ? FindingCode.DISK_STALL : FindingCode.DISK;
            found.add(code.found(stall.problem().text(), stall.problem().remedy()));
        });
        health.disk()
                .damageProblem()
                .ifPresent(damage -> found.add(FindingCode.DAMAGED.found(damage.text(), damage.remedy())));
        return new Findings(found);
    }

    /** The state of the node in a few words, without a full stop. */
    public String summary() {
        return all.stream().flatMap(one -> one.headline().stream()).findFirst().orElse("Finalizing blocks");
    }

    /** The number of findings with a label. */
    public long count(String label) {
        return all.stream().filter(one -> one.label().equals(label)).count();
    }

    Optional<Finding> first(Predicate<FindingCode> condition) {
        return all.stream().filter(one -> condition.test(one.code())).findFirst();
    }

    private static void addOffender(Offenders.Offender offender, List<Finding> found) {
        String member = offender.member();
        String remedy = "notify the operators of " + member
                + "; if that goes on, the members can propose an expulsion (docs/operate/membership.md)";
        List<String> throttled = new ArrayList<>(offender.exceeded());
        if (throttled.remove(Offenders.EXECUTION_TIME)) {
            found.add(FindingCode.COSTLY
                    .found(member + " made calls that took far longer than their work in the last minute", remedy)
                    .about(member));
        }
        if (!throttled.isEmpty()) {
            found.add(FindingCode.THROTTLED
                    .found(
                            member + " exceeded its share of " + String.join(", ", throttled) + " in the last minute",
                            remedy)
                    .about(member));
        }
        if (!offender.faults().isEmpty()) {
            found.add(FindingCode.FAULTY
                    .found(
                            member + " sent invalid content in the last minute: "
                                    + String.join(", ", offender.faults()),
                            remedy)
                    .about(member));
        }
    }

    private static Finding uplink(UplinkGauge.Congestion congestion) {
        long megabits = Math.max(1, Math.round(congestion.megabits()));
        String capacity =
                "get a faster link, or have the members lower the chain's max-block-bytes (docs/operate/limits.md)";
        if (congestion.isSlowerThanStated()) {
            return FindingCode.UPLINK.found(
                    "this node's link to its peers is full at about " + megabits
                            + " Mbit/s, which is slower than --uplink "
                            + congestion.stated().getAsInt(),
                    "set --uplink to what the link really sends, or " + capacity);
        }
        return FindingCode.UPLINK.found(
                "this node's link to its peers is full at about " + megabits + " Mbit/s",
                congestion.stated().isPresent()
                        ? "raise --uplink if the link is faster than it says, or " + capacity
                        : "set --uplink to what the link sends, so that gossip and catch-up leave room for votes, or "
                                + capacity);
    }

    private static Optional<Finding> delta(ReplicaSnapshot replica) {
        long delta = replica.rules().parameters().delta().toMillis();
        return replica.roundTrip()
                .map(Duration::toMillis)
                .filter(roundTrip -> roundTrip > 2 * delta)
                .map(roundTrip -> FindingCode.DELTA.found(
                        "a quorum takes " + roundTrip
                                + " ms to vote for this validator's smallest blocks, but the chain's Delta of " + delta
                                + " ms allows for " + 2 * delta,
                        "check this node's links and disk, or have the members raise Delta to at least " + roundTrip
                                + " ms (docs/operate/distant-sites.md)"));
    }

    private static void addServices(NodeReadings readings, List<Finding> found) {
        for (Headroom one : readings.headroom()) {
            if (one.isShort()) {
                FindingCode code = one.level() == Headroom.Level.EXHAUSTED ? FindingCode.EXHAUSTED : FindingCode.LOW;
                found.add(code.found(one.text(), one.remedy()));
            }
        }
        readings.certificate().stream()
                .flatMap(status -> Stream.of(status.validityProblem(readings.now()), status.reloadProblem()))
                .flatMap(Optional::stream)
                .forEach(problem -> found.add(FindingCode.CERTIFICATE.found(problem.text(), problem.remedy())));
        found.addAll(readings.warnings());
    }
}
