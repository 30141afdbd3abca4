package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.p2p.PeerNetwork;
import io.quorate.network.p2p.ReceivedRefusals;
import io.quorate.node.health.ValidatorHealth.Connection;
import io.quorate.protocol.fetch.MissingBlock;
import io.quorate.protocol.limits.Offenders;
import io.quorate.protocol.mempool.DivergenceIsolation.Isolated;
import io.quorate.protocol.replica.Lag;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.sending.UplinkGauge;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The measurements of Alice's node of {@code local4}. All is well until a test changes them. */
final class JudgedNode {
    static final PublicKey KEY = key("alice");
    static final ValidatorAccount ACCOUNT = HealthFixture.account(KEY);

    private static final List<String> NAMES = List.of("alice", "bob", "charlie", "dave");

    Progress progress = Progress.FINALIZING;
    NodeSigning signing = NodeSigning.SIGNING;
    OwnValidator own = new OwnValidator(true, List.of(KEY), Optional.of(ACCOUNT), false);
    DiskHealth disk = DiskHealth.GOOD;
    Duration clockOffset = Duration.ZERO;
    Instant now = Instant.ofEpochSecond(1);
    Duration starvedFor = Duration.ZERO;
    Participation participation = Participation.none();
    Lag lag = Lag.NONE;
    Optional<Long> syncTarget = Optional.empty();
    Optional<MemberProblem> memberProblem = Optional.empty();
    Optional<CertificateStatus> certificate = Optional.empty();

    /** The validators whose nodes are this node's peers. */
    final List<String> peers = new ArrayList<>(NAMES.subList(1, 4));

    final List<String> connected = new ArrayList<>(NAMES);
    final List<String> voting = new ArrayList<>(NAMES);
    final Map<String, PeerSummary.Clones> clones = new TreeMap<>();
    final Map<String, Duration> clocks = new TreeMap<>();
    final Map<String, Long> floods = new TreeMap<>();
    final Map<PublicKey, ValidatorAccount> accounts = new TreeMap<>();
    final Map<PublicKey, PeerNetwork.Ban> bans = new TreeMap<>();
    final List<Finding> warnings = new ArrayList<>();
    final List<Isolated> isolated = new ArrayList<>();
    final List<MissingBlock> missingBlocks = new ArrayList<>();
    final List<ReceivedRefusals.Refused> refusals = new ArrayList<>();
    final List<Offenders.Offender> offenders = new ArrayList<>();
    Optional<UplinkGauge.Congestion> congestion = Optional.empty();
    Optional<Duration> roundTrip = Optional.empty();
    final List<Headroom> headroom = new ArrayList<>();

    static PublicKey key(String name) {
        return HealthFixture.key(name).orElseThrow();
    }

    void disconnect(String... names) {
        peers.removeAll(List.of(names));
        connected.removeAll(List.of(names));
    }

    void lose(String... names) {
        disconnect(names);
        voting.removeAll(List.of(names));
    }

    NodeHealth health() {
        boolean follows = progress == Progress.FINALIZING || progress == Progress.CATCHING_UP;
        return new NodeHealth(
                replica(),
                peers.stream()
                        .map(name ->
                                HealthMonitorTest.peer(name, 6, clones.getOrDefault(name, PeerSummary.Clones.NONE)))
                        .toList(),
                progress,
                follows ? Optional.empty() : Optional.of("the reason"),
                Optional.of("use a snapshot"),
                progress == Progress.STALLED,
                signing,
                signing.isOfSigner() ? Optional.of("the detail") : Optional.empty(),
                Optional.empty(),
                memberProblem,
                own,
                clockOffset,
                NAMES.stream().map(this::validator).toList(),
                disk);
    }

    List<String> behind = List.of();

    private ValidatorHealth validator(String name) {
        ValidatorIndex index = new ValidatorIndex(NAMES.indexOf(name));
        return new ValidatorHealth(
                index,
                name,
                HealthFixture.GENESIS.validators().get(index).power(),
                connected.contains(name)
                        ? Connection.CONNECTED
                        : voting.contains(name) ? Connection.RELAYED : Connection.DISCONNECTED,
                voting.contains(name),
                voting.contains(name) ? Optional.empty() : Optional.of(Duration.ofSeconds(812)),
                Optional.ofNullable(clocks.get(name)),
                Optional.ofNullable(floods.get(name)));
    }

    private ReplicaSnapshot replica() {
        ReplicaSnapshot base = HealthMonitorTest.at(6, new Waiting.Leader(new ValidatorIndex(1)), syncTarget);
        return new ReplicaSnapshot(
                base.self().filter(any -> signing != NodeSigning.NO_VALIDATOR),
                base.round(),
                base.leader(),
                base.phase(),
                base.epoch(),
                base.head(),
                base.headId(),
                base.finalizedRound(),
                base.views(),
                0,
                0,
                base.backlog(),
                starvedFor,
                isolated,
                base.evidence(),
                base.waitingFor(),
                base.signing(),
                base.viewTimer(),
                roundTrip,
                syncTarget,
                syncTarget,
                lag,
                behind.stream()
                        .map(name -> new ValidatorIndex(NAMES.indexOf(name)))
                        .toList(),
                missingBlocks,
                base.rules(),
                base.haltHeight());
    }

    Findings findings() {
        return Findings.of(health(), readings());
    }

    RemainingTolerance tolerance() {
        return RemainingTolerance.of(health(), readings());
    }

    private NodeReadings readings() {
        return new NodeReadings(
                now,
                key -> Optional.ofNullable(accounts.get(key)),
                key -> Optional.ofNullable(bans.get(key)),
                Optional::empty,
                () -> participation,
                refusals,
                Optional.empty(),
                offenders,
                congestion,
                headroom,
                certificate,
                warnings);
    }

    /** Asserts that exactly these codes are found, in this order, and returns all texts and remedies. */
    String found(String... codes) {
        List<Finding> all = findings().all();
        assertThat(all).extracting(one -> one.code().label()).containsExactly(codes);
        return all.stream()
                .map(one -> one.text() + one.remedy().map(" => "::concat).orElse(""))
                .collect(Collectors.joining("\n"));
    }
}
