package io.quorate.node.health;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.NodeStanding;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What a node has measured of its health at one moment. {@link Findings} judges it.
 *
 * @param replica the state of consensus that was assessed
 * @param reason why the node does not follow the chain; empty if it finalizes blocks or is catching up
 * @param remedy what to do about that reason, if only the node knows it
 * @param overdue whether that reason deserves a warning, unlike the short wait after a start or a reconnection
 * @param signerDetail what the signer did, if it is the reason why the node does not sign
 * @param missingKey the key that the validator set names for this node's account, if the node lacks it
 * @param memberProblem what the chain says about this validator's member, if the operator must act on it
 * @param own whether the node is meant to vote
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
        OwnValidator own,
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
                OwnValidator.NONE,
                Duration.ZERO,
                validators,
                disk);
    }

    /** The most important finding that fails {@code /health}. */
    public Optional<Finding> unhealthy() {
        return Findings.ofOwnWork(this).first(FindingCode::failsHealth);
    }

    /** Why {@code /ready} fails: the node should get no traffic, and a rolling restart should wait for it. */
    public Optional<Finding> notReady() {
        return Findings.ofOwnWork(this).first(FindingCode::failsReadiness);
    }

    /** Present if the settings and keys of this node do not fit its validator's status on chain, now or soon. */
    public Optional<Finding> disagreement() {
        return VotingFindings.disagreement(this);
    }

    /** The blocks that this node lacks, if it is stuck. */
    public List<Finding> missingBlocks() {
        return ProgressFindings.missingBlocks(this);
    }

    /** The age of the latest final block by the clocks of most validators, given this machine's time; not negative. */
    public Duration sinceFinalized(Instant now) {
        return Duration.ofMillis(Math.max(
                0, now.minus(clockOffset).toEpochMilli() - replica.head().time().millis()));
    }

    /** Whether this node sees, or is told of, two running nodes of a validator, itself included, with the same keys. */
    boolean hasClone(ValidatorHealth validator) {
        Optional<PublicKey> key =
                Optional.of(replica.epoch().set().get(validator.index()).key());
        List<PeerSummary> holders = peers.stream()
                .filter(peer -> !peer.isSilent() && peer.key().equals(key))
                .toList();
        // A node whose signer serves another does not hold the key.
        boolean own = replica.self().equals(Optional.of(validator.index())) && !signing.isOfSigner();
        return holders.size() + (own ? 1 : 0) > 1
                || holders.stream().anyMatch(peer -> peer.clones().ofPeer())
                || (own && isCloneReported());
    }

    /** A faulty validator could otherwise get an operator to stop an honest node, so its word alone does not count. */
    private boolean isCloneReported() {
        ValidatorSet set = replica.epoch().set();
        VotingPower reporters = power(validator -> peers.stream()
                .filter(peer -> peer.clones().reported())
                .anyMatch(peer ->
                        peer.key().equals(Optional.of(set.get(validator.index()).key()))));
        return 3 * reporters.units() >= set.total().units()
                || peers.stream().anyMatch(peer -> peer.clones().reportedByReserved());
    }

    /** Whether the only nodes that this one sees of a validator, itself included, lack the key that the set names. */
    public boolean hasWrongKey(ValidatorHealth validator) {
        // A node that is behind may not know the newest keys.
        if (validator.isPresent() || replica.syncTarget().isPresent()) {
            return false;
        }
        // A validator keeps its name when it rotates its key.
        Optional<String> name = Optional.of(validator.name());
        return missingKey.equals(
                        Optional.of(replica.epoch().set().get(validator.index()).key()))
                || peers.stream()
                        .anyMatch(peer -> !peer.isSilent() && peer.validator().equals(name));
    }

    /**
     * How well this node could vote if a signer served it.
     *
     * @param own the key of its member's validator. A spare node does not hold that key, but would vote with it
     */
    public NodeStanding standing(Optional<PublicKey> own) {
        NodeStanding withoutQuorum = hasResponsivePeer() ? NodeStanding.CONNECTED : NodeStanding.UNABLE;
        return switch (progress) {
            case FINALIZING -> NodeStanding.FINALIZING;
            case BEFORE_GENESIS, STARTING, STALLED -> reachesQuorum(own) ? NodeStanding.REACHES_QUORUM : withoutQuorum;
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

    /** The keys of the validators that are directly connected and responsive, including this node's own. */
    public List<PublicKey> connectedValidators() {
        return validators.stream()
                .filter(ValidatorHealth::isConnected)
                .map(validator -> replica.epoch().set().get(validator.index()).key())
                .toList();
    }

    /** The voting power of the validators that meet a condition. */
    public VotingPower power(Predicate<ValidatorHealth> condition) {
        return validators.stream()
                .filter(condition)
                .map(ValidatorHealth::power)
                .reduce(VotingPower.NONE, VotingPower::plus);
    }

    /** Whether the node sees no new blocks, although it is able to and is not known to be behind. */
    boolean isWaitingForChain() {
        return progress == Progress.STALLED
                || (progress == Progress.STARTING && replica.syncTarget().isEmpty());
    }

    boolean hasResponsivePeer() {
        return !peers.stream().allMatch(PeerSummary::isSilent);
    }
}
