package io.quorate.node.health;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.health.HealthProblem.Cause;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.NodeStanding;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The health of a node at one moment. RPC, the HTTP probes, the log and the metrics all present this record.
 *
 * @param replica the state of consensus that was assessed
 * @param reason why the node does not follow the chain; empty if it finalizes blocks or is catching up
 * @param remedy what to do about that reason, if only the node knows it
 * @param overdue whether that reason deserves a warning, unlike the short wait after a start or a reconnection
 * @param signerDetail what the signer did, if it is the reason why the node does not sign
 * @param missingKey the key that the validator set names for this node's account, if the node lacks it
 * @param memberProblem what the chain says about this validator's member, if the operator must act on it
 * @param clockOffset how far this machine's clock is ahead of the majority of validators
 * @param validators the current set, in order
 */
public record NodeHealth(
        ReplicaSnapshot replica,
        List<PeerSummary> peers,
        Progress progress,
        Optional<String> reason,
        Optional<String> remedy,
        boolean overdue,
        NodeSigning signing,
        Optional<String> signerDetail,
        Optional<PublicKey> missingKey,
        Optional<MemberProblem> memberProblem,
        Duration clockOffset,
        List<ValidatorHealth> validators,
        DiskHealth disk) {
    /** Separates a problem from its remedy in one line of the log. */
    public static final String ADVICE = "; to do: ";

    public NodeHealth {
        peers = List.copyOf(peers);
        validators = List.copyOf(validators);
    }

    /** The health of a node that is not running, and so has no measurements. */
    public static NodeHealth stopped(ReplicaSnapshot replica, ValidatorNames names, DiskHealth disk, String reason) {
        ValidatorSet set = replica.epoch().set();
        List<ValidatorHealth> validators = set.indexes().stream()
                .map(index -> new ValidatorHealth(
                        index,
                        names.of(set.get(index).key()),
                        set.get(index).power(),
                        ValidatorHealth.Connection.DISCONNECTED,
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()))
                .toList();
        return new NodeHealth(
                replica,
                List.of(),
                Progress.STOPPED,
                Optional.of(reason),
                Optional.empty(),
                false,
                NodeSigning.STOPPED,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Duration.ZERO,
                validators,
                disk);
    }

    /** Why {@code /health} fails: the node cannot sign, does not follow the chain, or has a damaged database. */
    public Optional<HealthProblem> unhealthy() {
        return consensusProblem()
                .or(() -> disk.damageProblem().map(damage -> new HealthProblem(Cause.DAMAGED_DATABASE, damage.text())));
    }

    /** Why {@code /ready} fails: the node should get no traffic, and a rolling restart should wait for it. */
    public Optional<HealthProblem> notReady() {
        return consensusProblem()
                .or(() -> replica.syncTarget()
                        .map(target -> new HealthProblem(Cause.PROGRESS, "catching up to height " + target)))
                .or(() -> signingIf(signing.isStarting()));
    }

    /**
     * How well this node could vote if a signer served it.
     *
     * @param own the key of its member's validator. A spare node does not hold that key, but would vote with it
     */
    public NodeStanding standing(Optional<PublicKey> own) {
        NodeStanding withoutQuorum =
                peers.stream().allMatch(PeerSummary::isSilent) ? NodeStanding.UNABLE : NodeStanding.CONNECTED;
        return switch (progress) {
            case FINALIZING -> NodeStanding.FINALIZING;
            case STARTING, STALLED -> reachesQuorum(own) ? NodeStanding.REACHES_QUORUM : withoutQuorum;
            case CATCHING_UP, BEHIND -> withoutQuorum;
            case LEFT_BEHIND, UPGRADE_REQUIRED, DISK_STALLED, STOPPED -> NodeStanding.UNABLE;
        };
    }

    private boolean reachesQuorum(Optional<PublicKey> own) {
        ValidatorSet set = replica.epoch().set();
        Signers none = Signers.none(set.size());
        Signers reached = own.flatMap(set::indexOf).map(none::with).orElse(none);
        for (ValidatorHealth validator : validators) {
            if (validator.isConnected()) {
                reached = reached.with(validator.index());
            }
        }
        return set.isQuorum(reached);
    }

    /** This machine's clock offset, if that needs correcting. */
    public Optional<Duration> clockSkew() {
        return Optional.of(clockOffset).filter(ClockSamples::isSkewed);
    }

    /** The voting power of the validators that meet a condition. */
    public VotingPower power(Predicate<ValidatorHealth> condition) {
        return validators.stream()
                .filter(condition)
                .map(ValidatorHealth::power)
                .reduce(VotingPower.NONE, VotingPower::plus);
    }

    private Optional<HealthProblem> consensusProblem() {
        // A node that lacks an upgrade signs nothing, whatever else is wrong with its key.
        return signingIf(signing.isFault() && progress != Progress.UPGRADE_REQUIRED)
                .or(() -> reason.map(text -> new HealthProblem(Cause.PROGRESS, text)));
    }

    private Optional<HealthProblem> signingIf(boolean condition) {
        return condition
                ? Optional.of(new HealthProblem(
                        Cause.SIGNING,
                        "this validator " + signing.text()
                                + signerDetail
                                        .map(detail -> " (" + detail + ")")
                                        .orElse("")))
                : Optional.empty();
    }
}
