package io.quorate.simulator.check;

import io.quorate.chain.slashing.Slash;
import io.quorate.protocol.evidence.Offence;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Staking;
import io.quorate.protocol.types.ValidatorSet;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks that the evidence of each fault reaches all honest nodes, and that each fault is punished once on chain. */
public final class PenaltyCheck {
    private static final long SECOND_MICROS = 1_000_000;

    /** Time in which evidence must reach all nodes. A node sends one piece again every 5 s. */
    private static final long PROPAGATION_TIMEOUT_MICROS = 300 * SECOND_MICROS;

    /** Time after that in which proven faults must be punished. Nodes take turns to submit evidence, 2 s apart. */
    private static final long SLASHING_TIMEOUT_MICROS = 120 * SECOND_MICROS;

    private static final long CHECK_INTERVAL_MICROS = SECOND_MICROS / 4;

    private final CheckedCluster cluster;
    private final TreeSet<Integer> punished = new TreeSet<>();

    public PenaltyCheck(CheckedCluster cluster) {
        this.cluster = cluster;
    }

    /** The punished validators. */
    public List<Integer> punished() {
        return List.copyOf(punished);
    }

    /**
     * Waits until all honest nodes hold all evidence. Evidence that is not on chain is sent again every few seconds.
     */
    public void awaitEvidence() {
        long end = cluster.queue().now() + PROPAGATION_TIMEOUT_MICROS;
        for (Optional<CheckedNode> incomplete = incomplete(cluster.honest()); incomplete.isPresent(); ) {
            if (cluster.hasSeenEnough()) {
                return;
            }
            if (cluster.queue().now() > end) {
                throw new Violation(
                        Invariant.EVIDENCE_SPREADS,
                        "node " + incomplete.get().number() + " has no evidence of "
                                + notHeldBy(incomplete.get())
                                        .map(offence -> offence + ", proven by "
                                                + cluster.checker().proof(offence))
                                        .orElseThrow());
            }
            cluster.queue().step();
            // Checks the last incomplete node first, since it usually still is.
            incomplete = incomplete(List.of(incomplete.get())).or(() -> incomplete(cluster.honest()));
        }
    }

    /**
     * Waits until all proven faults are punished on chain. This takes a few turns, since the node whose turn it is may
     * be Byzantine or down.
     */
    public void awaitPenalties() {
        List<Offence> pooled = cluster.honest().stream()
                .flatMap(node -> node.replica().stream())
                .flatMap(replica -> replica.snapshot().evidence().stream())
                .flatMap(evidence -> Offence.of(evidence).stream())
                .distinct()
                .toList();
        long end = cluster.queue().now() + SLASHING_TIMEOUT_MICROS;
        for (long nextCheck = cluster.queue().now(); !cluster.hasSeenEnough(); nextCheck += CHECK_INTERVAL_MICROS) {
            Optional<Violation> unpunished = unpunished(pooled);
            if (unpunished.isEmpty()) {
                return;
            }
            if (cluster.queue().now() > end) {
                throw unpunished.get();
            }
            while (cluster.queue().now() < nextCheck) {
                cluster.queue().step();
            }
        }
    }

    /**
     * Describes a fault without a penalty, if there is one. All honest nodes have the same chain, so the first one is
     * enough.
     */
    private Optional<Violation> unpunished(List<Offence> pooled) {
        return cluster.honest().stream()
                .findFirst()
                .flatMap(node -> cluster.checker()
                        .firstNotHeld(node.penalties()::has)
                        // Includes invalid proposals, which the checker does not follow.
                        .or(() -> pooled.stream()
                                .filter(offence -> !node.penalties().has(offence))
                                .findFirst())
                        .map(offence -> new Violation(
                                Invariant.PUNISHED,
                                "on the chain of node " + node.number() + " there is no penalty for " + offence
                                        + ", proven by " + cluster.checker().proof(offence))));
    }

    /** A node that lacks evidence of a proven fault. */
    private Optional<CheckedNode> incomplete(List<? extends CheckedNode> among) {
        return among.stream()
                .filter(node -> notHeldBy(node).isPresent())
                .findFirst()
                .map(CheckedNode.class::cast);
    }

    private Optional<Offence> notHeldBy(CheckedNode node) {
        return cluster.checker().firstNotHeld(offence -> holds(node, offence));
    }

    private static boolean holds(CheckedNode node, Offence offence) {
        return node.penalties().has(offence)
                || node.replica()
                        .map(replica ->
                                replica.snapshot().evidence().stream().anyMatch(held -> offence.isIn(Offence.of(held))))
                        .orElse(false);
    }

    /** Checks that no honest validator is punished, and others at most once for each epoch and kind of fault. */
    public void check() {
        for (CheckedNode node : cluster.honest()) {
            Set<String> faults = new TreeSet<>();
            for (Slash slash : node.penalties().all()) {
                int validator = cluster.validator(slash.key());
                punished.add(validator);
                cluster.checker()
                        .accused(node.validator(), validator, slash.round(), "a fault, and punishes it: " + slash);
                String fault = slash.reason() + " in epoch " + slash.round().epoch();
                if (!faults.add("node " + validator + ": " + fault)) {
                    throw new Violation(
                            Invariant.PUNISHED_ONCE, "node " + validator + " is punished twice for " + fault);
                }
                checkJail(node, validator, slash);
            }
        }
    }

    /** validators.md, Faults: the penalty is a share of the remaining stake, and the validator stays jailed. */
    private void checkJail(CheckedNode node, int validator, Slash slash) {
        Parameters parameters = cluster.checker().parameters(slash.round().epoch());
        int share = switch (slash.reason()) {
            case EQUIVOCATION -> parameters.equivocationPenalty();
            case INVALID_PROPOSAL -> parameters.invalidProposalPenalty();
            case COLLUSION -> Staking.WHOLE;
        };
        if (share == 0 && slash.penalty().units() > 0) {
            throw new Violation(
                    Invariant.EPOCH_RULES, "node " + validator + " loses stake that its epoch does not take: " + slash);
        }
        if (slash.reason() != Slash.Reason.COLLUSION && exceedsShare(node, slash, share)) {
            throw new Violation(
                    Invariant.PUNISHED_ONCE, "node " + validator + " loses more than its epoch allows: " + slash);
        }
        if (share > 0 && slash.penalty().units() < 1 && slash.left().units() > 0) {
            throw new Violation(Invariant.PUNISHED, "node " + validator + " got a penalty of zero: " + slash);
        }
        if (slash.reason() == Slash.Reason.INVALID_PROPOSAL) {
            return;
        }
        Epoch epoch = node.store()
                .block(slash.height())
                .or(() -> cluster.archived(slash.height()).map(Commit::block))
                .orElseThrow()
                .header()
                .epoch()
                .next();
        for (Optional<ValidatorSet> set = node.set(epoch); set.isPresent(); set = node.set(epoch)) {
            // The last validator stays.
            if (set.get().size() > 1
                    && set.get().validators().stream()
                            .anyMatch(member -> cluster.validator(member.key()) == validator)) {
                throw new Violation(
                        Invariant.PUNISHED,
                        "node " + validator + " is in the set of epoch " + epoch + " though " + slash);
            }
            epoch = epoch.next();
        }
    }

    /** Whether a penalty is more than a share, rounded up, of the validator's power in the epoch of the fault. */
    private static boolean exceedsShare(CheckedNode node, Slash slash, int share) {
        ValidatorSet set = node.set(slash.round().epoch()).orElseThrow();
        long power = set.get(set.indexOf(slash.key()).orElseThrow()).power().units();
        BigInteger oneLess =
                BigInteger.valueOf(slash.penalty().units() - 1).multiply(BigInteger.valueOf(Staking.WHOLE));
        return oneLess.compareTo(BigInteger.valueOf(power).multiply(BigInteger.valueOf(share))) >= 0;
    }
}
