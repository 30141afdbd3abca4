package io.quorate.node.health;

import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.config.Chains;
import io.quorate.node.log.HealthLog;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.VotingPower;
import io.quorate.protocol.types.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The health model of a node of {@code local4}, with its log. */
final class HealthFixture {
    static final Genesis GENESIS = Chains.load("local4");

    final ValidatorActivity activity;
    final HealthMonitor monitor;
    Duration blockInterval;
    DiskHealth disk = DiskHealth.GOOD;
    Optional<PublicKey> registered = Optional.empty();
    Optional<SignerProblem> signerProblem = Optional.empty();
    Optional<MemberProblem> memberProblem = Optional.empty();
    private final HealthLog log;

    HealthFixture(VotingKeys keys, Duration blockInterval, LongSupplier nanos, LongSupplier millis) {
        this.blockInterval = blockInterval;
        InstantSource wall = () -> Instant.ofEpochMilli(millis.getAsLong());
        ValidatorNames names =
                new ValidatorNames(GENESIS, epoch -> Optional.of(GENESIS.validators()), () -> key -> Optional.empty());
        activity = new ValidatorActivity(names, keys::holds, () -> this.blockInterval, nanos, wall);
        monitor = new HealthMonitor(
                activity,
                keys,
                () -> signerProblem,
                () -> registered
                        .map(key ->
                                new OwnValidator(!keys.held().isEmpty(), keys.held(), Optional.of(account(key)), false))
                        .orElse(OwnValidator.NONE),
                () -> memberProblem,
                () -> disk,
                () -> this.blockInterval,
                nanos,
                wall);
        log = new HealthLog(nanos);
    }

    static Optional<PublicKey> key(String name) {
        return DevelopmentKeys.byName(name).map(keys -> keys.consensus().publicKey());
    }

    /** The account of an active validator named alice. */
    static ValidatorAccount account(PublicKey key) {
        return ValidatorAccount.outside(key, new VotingPower(100))
                .named("alice", key)
                .with(ValidatorStatus.ACTIVE);
    }

    /** Checks and logs, as a node does every second. */
    NodeHealth check(ReplicaSnapshot replica, List<PeerSummary> peers) {
        NodeHealth health = monitor.check(replica, peers);
        log.report(health);
        return health;
    }

    NodeHealth check() {
        return check(HealthMonitorTest.at(6, new Waiting.Start(), Optional.empty()), List.of());
    }
}
