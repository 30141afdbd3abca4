package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.quorate.crypto.hash.Hash;
import io.quorate.network.LogCapture;
import io.quorate.node.config.Chains;
import io.quorate.protocol.mempool.Backlog;
import io.quorate.protocol.mempool.DivergenceIsolation.Isolated;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.EpochRules;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.replica.Lag;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.sync.SyncStatus;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Phase;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.Status.VoteHoldings;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ViewHoldings;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import io.quorate.protocol.types.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * monitor.md, Health checks and Logs: 503 with the reason if the node does not follow the chain, and a warning that
 * says why.
 */
class HealthMonitorTest {
    private static final long BLOCK_MILLIS = 500;
    private static final Genesis GENESIS = Chains.load("local4");
    private static final Waiting VOTES = new Waiting.Votes(
            VoteKind.NOTARIZE,
            List.of(new ValidatorIndex(2), new ValidatorIndex(3)),
            new VotingPower(2),
            new VotingPower(3));

    private final LogCapture log = new LogCapture("quorate.consensus");
    private long nanos = Long.MAX_VALUE - 1_000;
    private long ageMillis;
    private final HealthFixture node =
            new HealthFixture(VotingKeys.of(), GENESIS.blockInterval(), () -> nanos, () -> BLOCK_MILLIS + ageMillis);
    private NodeHealth health;

    /** Dave is absent in most tests, and one test covers the warning of that. */
    private List<String> logged() {
        return log.lines().stream()
                .filter(line -> !line.contains("no votes arrive from"))
                .toList();
    }

    @AfterEach
    void close() {
        log.close();
    }

    /** A snapshot of Alice's node at a height. */
    static ReplicaSnapshot at(long height, Waiting waiting, Optional<Long> syncTarget) {
        return at(height, waiting, syncTarget, List.of());
    }

    private static ReplicaSnapshot at(
            long height, Waiting waiting, Optional<Long> syncTarget, List<ViewHoldings> views) {
        return at(height, waiting, syncTarget, views, EpochRules.of(GENESIS));
    }

    private static ReplicaSnapshot at(
            long height, Waiting waiting, Optional<Long> syncTarget, List<ViewHoldings> views, EpochRules rules) {
        return at(height, waiting, syncTarget, views, rules, List.of());
    }

    private static ReplicaSnapshot at(
            long height,
            Waiting waiting,
            Optional<Long> syncTarget,
            List<ViewHoldings> views,
            EpochRules rules,
            List<Isolated> isolated) {
        BlockHeader head = new BlockHeader(
                BlockHeader.VERSION,
                GENESIS.chain(),
                new Epoch(1),
                new Height(height),
                new BlockId(Hash.ZERO),
                new ValidatorIndex(0),
                new BlockTime(BLOCK_MILLIS),
                0,
                0,
                0,
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO);
        EpochStart epoch = new EpochStart(
                new Epoch(1), new BlockId(Hash.ZERO), Height.ZERO, new BlockTime(0), Hash.ZERO, GENESIS.validators());
        return new ReplicaSnapshot(
                Optional.of(new ValidatorIndex(0)),
                Round.of(1, 9),
                new ValidatorIndex(1),
                Phase.VOTING,
                epoch,
                head,
                head.id(),
                Round.of(1, 8),
                views,
                0,
                0,
                Backlog.EMPTY,
                Duration.ZERO,
                isolated,
                List.of(),
                waiting,
                SigningState.SIGNING,
                Duration.ofMillis(750),
                Optional.empty(),
                syncTarget,
                syncTarget,
                Lag.NONE,
                List.of(),
                List.of(),
                rules,
                Optional.empty());
    }

    static PeerSummary peer(String name) {
        return peer(name, 0, PeerSummary.Clones.NONE);
    }

    static PeerSummary peer(String name, long height, PeerSummary.Clones clones) {
        return new PeerSummary(
                new PeerId("12D3" + name),
                "somewhere",
                Optional.empty(),
                true,
                Optional.of(name),
                HealthFixture.key(name),
                Duration.ZERO,
                height,
                0,
                0,
                0,
                clones,
                Optional.empty(),
                0);
    }

    private void check(long height) {
        check(height, VOTES, Optional.empty());
    }

    private void check(long height, Waiting waiting, Optional<Long> syncTarget) {
        health = node.check(at(height, waiting, syncTarget), List.of(peer("bob"), peer("charlie")));
    }

    private void advance(long seconds) {
        nanos += TimeUnit.SECONDS.toNanos(seconds);
    }

    @Test
    void aNodeThatLacksAnUpgradeSaysAtOnceWhatToInstall() {
        check(1);
        check(2);
        advance(11);
        EpochRules rules = new EpochRules(
                GENESIS.parameters(), Rejection.because(RejectionCode.UPGRADE_REQUIRED, "install version 2"));

        health = node.check(at(3, VOTES, Optional.empty(), List.of(), rules), List.of(peer("bob")));

        assertThat(health.progress()).isEqualTo(Progress.UPGRADE_REQUIRED);
        assertThat(health.unhealthy().map(Finding::code)).contains(FindingCode.UPGRADE);
        assertThat(health.unhealthy().map(Finding::text))
                .contains("this node has stopped at height 3: install version 2");
        assertThat(health.notReady()).isEqualTo(health.unhealthy());
        assertThat(logged()).containsExactly(health.unhealthy().orElseThrow().text());
    }

    @Test
    void theLogSaysAtOnceWhenOneMoreFailureWouldHaltTheChainAndWhenThatIsOver() {
        List<PeerSummary> all = List.of(peer("bob"), peer("charlie"), peer("dave"));
        try (LogCapture info = new LogCapture("quorate.consensus", Level.INFO)) {
            long height = 0;
            for (int peers : List.of(3, 3, 2, 2, 1, 2, 3, 3)) {
                node.check(at(++height, VOTES, Optional.empty()), all.subList(0, peers));
            }

            assertThat(info.lines().stream().map(line -> line.split(":", 2)[0]))
                    .containsExactly(
                            "no votes arrive from dave, so one more failure would halt the chain",
                            "no votes arrive from charlie, dave, so the chain halts",
                            "a quorum votes again, but no votes arrive from dave, so one more failure would halt the chain",
                            "no validator is missing any more");
        }
    }

    @Test
    void aLongerBlockIntervalIsNoStall() {
        check(1);
        check(2);
        node.blockInterval = Duration.ofMinutes(1);

        advance(179);
        check(2);
        assertThat(health.progress()).isEqualTo(Progress.FINALIZING);

        advance(2);
        check(2);
        assertThat(health.progress()).isEqualTo(Progress.STALLED);
    }

    @Test
    void aNodeIsHealthyOnceItsChainMakesProgress() {
        assertThat(node.monitor.progress()).isEqualTo(Progress.STARTING);
        check(5);
        assertThat(health.reason()).contains("it has just started");
        check(6);
        assertThat(health.reason()).isEmpty();
        advance(9);
        check(6);
        assertThat(health.reason()).isEmpty();
        assertThat(logged()).isEmpty();
    }

    @Test
    void theReasonNamesMissingVotesAndPeers() {
        check(5);
        check(6);
        advance(11);
        check(6);

        String expected = "no block finalized for 11 s at height 6: view 1/9 waits for notarize votes of charlie, dave "
                + "(2 of 3 power); not connected: dave";
        assertThat(health.reason())
                .contains(expected.replace("1/9", Round.of(1, 9).toString()));
        assertThat(logged()).containsExactly(health.reason().orElseThrow());

        check(7);
        assertThat(health.reason()).as("the chain makes progress again").isEmpty();
    }

    private static PeerSummary peerAt(long height, Optional<String> validator) {
        return new PeerSummary(
                new PeerId("12D3"),
                "somewhere",
                Optional.empty(),
                true,
                validator,
                validator.flatMap(HealthFixture::key),
                Duration.ZERO,
                height,
                0,
                0,
                0,
                PeerSummary.Clones.NONE,
                Optional.empty(),
                0);
    }

    private String reasonAmong(long height, PeerSummary... peers) {
        health = node.check(at(height, VOTES, Optional.empty()), List.of(peers));
        advance(11);
        health = node.check(at(height, VOTES, Optional.empty()), List.of(peers));
        return health.reason().orElseThrow();
    }

    /** A new node knows only the keys of genesis, so it may take all validators for untrusted peers. */
    @Test
    void claimedHeightsAloneDoNotMakeANodeLeftBehind() {
        String reason = reasonAmong(0, peerAt(900, Optional.empty()));

        assertThat(reason).contains("height 900", "block 1 has not arrived").doesNotContain("pruned", "to do");
        assertThat(health.progress()).isEqualTo(Progress.BEHIND);
        assertThat(logged()).containsExactly(reason);
    }

    @Test
    void snapshotSyncSaysThatANodeIsLeftBehindAndWhatToDo() {
        node.monitor.onSyncStatus(
                new SyncStatus.Blocked(SyncStatus.Obstacle.TRUST_EXPIRED, new Height(900), new Height(850)),
                new SnapshotProgress(() -> 0));

        assertThat(reasonAmong(7)).contains("left behind at height 7", "evidence window");
        assertThat(health.remedy().orElseThrow()).contains("850", "--trusted");
        assertThat(health.progress()).isEqualTo(Progress.LEFT_BEHIND);
    }

    @Test
    void aNodeThatIsLeftBehindSaysHowFarItsSnapshotIs() {
        AtomicLong nanos = new AtomicLong();
        SnapshotProgress progress = new SnapshotProgress(nanos::get);
        node.monitor.onSyncStatus(new SyncStatus.Downloading(new Height(900), 1), progress);
        progress.staged(0);
        nanos.set(Duration.ofMinutes(10).toNanos());
        progress.staged(0.5);

        assertThat(reasonAmong(7)).contains("the snapshot of block 900 (40 % done, about 15 min left)");
    }

    @Test
    void aStalledDiskIsNotBlamedOnThePeers() {
        PeerSummary ahead = peerAt(900, Optional.of("bob"));
        node.disk = new DiskHealth(
                Optional.of(new DiskHealth.Stall("the database", Duration.ofSeconds(30), Optional.empty())), List.of());
        assertThat(reasonAmong(7, ahead)).startsWith("the disk is stalled");
        assertThat(health.progress()).isEqualTo(Progress.DISK_STALLED);

        node.disk = DiskHealth.GOOD;
        health = node.check(at(7, VOTES, Optional.empty()), List.of(ahead));
        assertThat(health.progress()).isEqualTo(Progress.BEHIND);
        assertThat(logged()).isEmpty();
    }

    @Test
    void peersThatHaveJustConnectedGetTimeToSendBlocks() {
        assertThat(reasonAmong(7)).startsWith("no block finalized");

        health = node.check(at(7, VOTES, Optional.empty()), List.of(peerAt(900, Optional.of("bob"))));
        assertThat(health.reason()).contains("this node is behind its peers, which report height 900");
        assertThat(health.progress()).isEqualTo(Progress.BEHIND);
    }

    @Test
    void untrustedPeerCannotTriggerAdviceToDiscardHistory() {
        assertThat(reasonAmong(7, peerAt(900, Optional.empty()))).startsWith("no block finalized");
    }

    @Test
    void untrustedPeersAndOneByzantineValidatorCannotHideAHalt() {
        PeerSummary untrusted = peerAt(900, Optional.empty());

        assertThat(reasonAmong(
                        7, peerAt(7, Optional.of("bob")), peerAt(900, Optional.of("dave")), untrusted, untrusted))
                .startsWith("no block finalized");
    }

    @Test
    void peerThatSendsNothingIsReportedAsSilent() {
        PeerSummary cut = new PeerSummary(
                new PeerId("12D3"),
                "somewhere",
                Optional.empty(),
                true,
                Optional.of("charlie"),
                HealthFixture.key("charlie"),
                Duration.ofSeconds(11),
                0,
                0,
                0,
                0,
                PeerSummary.Clones.NONE,
                Optional.empty(),
                0);
        check(6);
        advance(11);
        health = node.check(at(6, VOTES, Optional.empty()), List.of(peer("bob"), cut));

        assertThat(health.reason().orElseThrow()).endsWith("unresponsive: charlie; not connected: dave");
    }

    @Test
    void theReasonTellsWhyAVoteMayNeverCome() {
        Round round = Round.of(1, 9);
        VoteHoldings skip =
                new VoteHoldings(VoteSubject.nullify(round), Signers.none(4).with(new ValidatorIndex(2)));
        ReplicaSnapshot snapshot = at(
                6,
                VOTES,
                Optional.empty(),
                List.of(new ViewHoldings(round.view(), false, false, false, true, List.of(skip))));
        check(6);
        advance(11);
        health = node.check(snapshot, List.of());

        assertThat(health.reason().orElseThrow()).contains("or for its timeout: charlie voted to skip it");
        assertThat(WaitingText.of(snapshot, NodeSigning.DOPPELGANGER_CHECK, String::valueOf))
                .contains("this validator listens");
        assertThat(WaitingText.of(snapshot, NodeSigning.STOPPED, String::valueOf))
                .isEqualTo("nothing: this node is stopped");
    }

    @Test
    void theReasonNamesTheMissingLeader() {
        check(6, new Waiting.Leader(new ValidatorIndex(1)), Optional.empty());
        advance(11);
        check(6, new Waiting.Leader(new ValidatorIndex(1)), Optional.empty());

        assertThat(health.reason().orElseThrow()).contains(" waits for a proposal of bob; ");
    }

    @Test
    void theWarningIsRepeatedEveryTenSeconds() {
        check(5);
        for (int halfSeconds = 0; halfSeconds < 64; halfSeconds++) {
            nanos += TimeUnit.MILLISECONDS.toNanos(500);
            check(5);
        }
        assertThat(logged()).hasSize(3);
    }

    @Test
    void aNodeThatCatchesUpIsHealthy() {
        for (long height = 0; height < 100; height++) {
            check(height, VOTES, Optional.of(100_000L));
            advance(5);
        }
        assertThat(health.reason()).isEmpty();
        assertThat(logged()).isEmpty();
    }

    @Test
    void aNodeThatFailsToCatchUpIsUnhealthy() {
        check(5, VOTES, Optional.of(100_000L));
        check(6, VOTES, Optional.of(100_000L));
        advance(11);
        check(6, VOTES, Optional.of(100_000L));

        assertThat(health.reason().orElseThrow()).contains("peers report height 100000");
    }

    /** A node that has just caught up with a halted chain has seen its height change a moment ago. */
    @Test
    void aNodeThatCaughtUpWithAHaltedChainSaysSinceWhen() {
        ageMillis = 100_000;
        check(0, VOTES, Optional.of(500L));
        check(400, VOTES, Optional.of(500L));
        assertThat(health.reason()).as("while it catches up").isEmpty();
        assertThat(health.progress()).isNotEqualTo(Progress.FINALIZING);
        check(500);

        assertThat(health.progress()).isNotEqualTo(Progress.FINALIZING);
        assertThat(health.reason().orElseThrow()).startsWith("no block finalized for 100 s at height 500");

        ageMillis = 40;
        check(501);
        assertThat(health.progress()).isEqualTo(Progress.FINALIZING);
        assertThat(health.reason()).isEmpty();
    }

    @Test
    void anIdleChainMayWaitThreeIntervalsForABlock() {
        HealthMonitor slow =
                new HealthFixture(VotingKeys.of(), Duration.ofMinutes(1), () -> nanos, () -> BLOCK_MILLIS).monitor;
        slow.check(at(5, VOTES, Optional.empty()), List.of());
        slow.check(at(6, VOTES, Optional.empty()), List.of());
        advance(179);
        slow.check(at(6, VOTES, Optional.empty()), List.of());
        assertThat(slow.progress()).isEqualTo(Progress.FINALIZING);
        advance(2);
        slow.check(at(6, VOTES, Optional.empty()), List.of());
        assertThat(slow.progress()).isNotEqualTo(Progress.FINALIZING);
    }

    @Test
    void byzantineValidatorWithManyConnectionsCountsOnce() {
        PeerSummary byzantine = peerAt(900, Optional.of("dave"));

        assertThat(reasonAmong(7, peerAt(7, Optional.of("bob")), byzantine, byzantine, byzantine))
                .startsWith("no block finalized");
    }

    @Test
    void healthQueryAfterANewBlockNoLongerReportsAHalt() {
        assertThat(reasonAmong(7)).startsWith("no block finalized");

        health = node.check(at(7, VOTES, Optional.empty()), List.of());
        assertThat(health.reason()).isPresent();
        health = node.check(at(8, VOTES, Optional.empty()), List.of());
        assertThat(health.reason()).isEmpty();
    }

    @Test
    void healthQueryAfterAValidatorReturnsNoLongerReportsItAsAbsent() {
        assertThat(reasonAmong(7)).endsWith("not connected: bob, charlie, dave");

        health = node.check(at(7, VOTES, Optional.empty()), List.of(peerAt(7, Optional.of("bob"))));

        assertThat(health.reason().orElseThrow()).endsWith("not connected: charlie, dave");
    }

    @Test
    void aNodeThatStartsOnAHaltedChainCountsFromItsLastBlock() {
        ageMillis = 43_000;

        assertThat(reasonAmong(7)).startsWith("no block finalized for 43 s");
    }

    @Test
    void headIsStaleIfItIsOldOrHasNotAdvanced() {
        ReplicaSnapshot snapshot = at(5, VOTES, Optional.empty());
        health = node.check(snapshot, List.of());
        ageMillis = 10_000;
        assertThat(node.monitor.isOutdated(snapshot.head())).isFalse();
        ageMillis++;
        assertThat(node.monitor.isOutdated(snapshot.head())).isTrue();

        ageMillis = -3_600_000;
        nanos += TimeUnit.SECONDS.toNanos(11);
        assertThat(node.monitor.isOutdated(snapshot.head())).isTrue();
        assertThat(node.monitor.isOutdated(at(6, VOTES, Optional.empty()).head()))
                .isFalse();
    }

    @Test
    void anIsolatedMemberIsLoggedOnceWithItsModule() {
        HealthFixture validator = new HealthFixture(VotingKeys.of(), Duration.ofSeconds(1), () -> 0, () -> 0);
        List<Isolated> isolated = List.of(new Isolated("acme", List.of("dice")));
        ReplicaSnapshot replica =
                at(6, new Waiting.Start(), Optional.empty(), List.of(), EpochRules.of(GENESIS), isolated);

        try (LogCapture captured = new LogCapture("quorate.consensus")) {
            validator.check(replica, List.of());
            validator.check(replica, List.of());

            assertThat(captured.lines()).singleElement().asString().contains("member acme", "module dice");
        }
    }
}
