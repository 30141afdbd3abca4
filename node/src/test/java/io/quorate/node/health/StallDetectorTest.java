package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.node.config.Chains;
import io.quorate.node.rpc.LogCapture;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.port.BlockStore.EpochStart;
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
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.Status.ViewHoldings;
import io.quorate.protocol.types.Status.VoteHoldings;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VotingPower;
import io.quorate.protocol.types.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** operations.md, HTTP and Logs: 503 with the reason if the node does not follow the chain, and a warning that says why. */
class StallDetectorTest {
    private static final long BLOCK_MILLIS = 500;
    private static final Genesis GENESIS = Chains.load("local4");
    private static final Waiting VOTES = new Waiting.Votes(
            VoteKind.NOTARIZE,
            List.of(new ValidatorIndex(2), new ValidatorIndex(3)),
            new VotingPower(2),
            new VotingPower(3));

    private final EpochSets sets = EpochSets.of(new Epoch(1), GENESIS.validators());
    private final LogCapture log = new LogCapture("quorate.consensus");
    private long nanos = Long.MAX_VALUE - 1_000;
    private long ageMillis;
    private DiskHealth disk = DiskHealth.GOOD;
    private final StallDetector detector = new StallDetector(
            new ValidatorNames(GENESIS, sets::get, () -> key -> Optional.empty()),
            GENESIS.blockInterval(),
            () -> nanos,
            () -> BLOCK_MILLIS + ageMillis,
            () -> disk);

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
                0,
                List.of(),
                waiting,
                SigningState.SIGNING,
                Duration.ofMillis(750),
                syncTarget,
                syncTarget);
    }

    private static PeerSummary peer(String name) {
        return new PeerSummary(
                new PeerId("12D3" + name),
                "somewhere",
                true,
                Optional.of(name),
                Optional.empty(),
                Duration.ZERO,
                0,
                0,
                0,
                0);
    }

    private void check(long height) {
        check(height, VOTES, Optional.empty());
    }

    private void check(long height, Waiting waiting, Optional<Long> syncTarget) {
        detector.check(at(height, waiting, syncTarget), List.of(peer("bob"), peer("charlie")));
    }

    private void advance(long seconds) {
        nanos += TimeUnit.SECONDS.toNanos(seconds);
    }

    @Test
    void aNodeIsHealthyOnceItsChainMakesProgress() {
        assertThat(detector.reason()).contains("it has just started");
        check(5);
        assertThat(detector.reason()).contains("it has just started");
        check(6);
        assertThat(detector.reason()).isEmpty();
        advance(9);
        check(6);
        assertThat(detector.reason()).isEmpty();
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void theReasonNamesMissingVotesAndPeers() {
        check(5);
        check(6);
        advance(11);
        check(6);

        String expected = "no block became final for 11 s at height 6: view 1/9 waits for notarize votes of charlie,"
                + " dave (2 of 3 power); not connected: dave";
        assertThat(detector.reason())
                .contains(expected.replace("1/9", Round.of(1, 9).toString()));
        assertThat(log.lines()).containsExactly(detector.reason().orElseThrow());

        check(7);
        assertThat(detector.reason()).as("the chain makes progress again").isEmpty();
    }

    private static PeerSummary peerAt(long height, Optional<String> validator) {
        return new PeerSummary(
                new PeerId("12D3"), "somewhere", true, validator, Optional.empty(), Duration.ZERO, height, 0, 0, 0);
    }

    private String reasonAmong(long height, PeerSummary... peers) {
        detector.check(at(height, VOTES, Optional.empty()), List.of(peers));
        advance(11);
        detector.check(at(height, VOTES, Optional.empty()), List.of(peers));
        return detector.reason().orElseThrow();
    }

    /** A new node knows only the keys of genesis, so it may take all validators for strangers. */
    @Test
    void claimedHeightsAloneDoNotMakeANodeLeftBehind() {
        String reason = reasonAmong(0, peerAt(900, Optional.empty()));

        assertThat(reason).contains("height 900", "block 1 has not arrived").doesNotContain("pruned", "to do");
        assertThat(detector.progress()).isEqualTo(Progress.BEHIND);
        assertThat(log.lines()).containsExactly(reason);
    }

    @Test
    void snapshotSyncSaysThatANodeIsLeftBehindAndWhatToDo() {
        detector.onSyncStatus(
                new SyncStatus.Blocked(SyncStatus.Obstacle.TRUST_EXPIRED, new Height(900), new Height(850)));

        assertThat(reasonAmong(7)).contains("left behind at height 7", "evidence window", "850", "--trusted");
        assertThat(detector.progress()).isEqualTo(Progress.LEFT_BEHIND);
    }

    @Test
    void aStalledDiskIsNotBlamedOnThePeers() {
        PeerSummary ahead = peerAt(900, Optional.of("bob"));
        disk = new DiskHealth(
                Optional.of(new DiskHealth.Stall("the database", Duration.ofSeconds(30), Optional.empty())), List.of());
        assertThat(reasonAmong(7, ahead)).startsWith("the disk is stalled");
        assertThat(detector.progress()).isEqualTo(Progress.DISK_STALLED);

        disk = DiskHealth.GOOD;
        detector.check(at(7, VOTES, Optional.empty()), List.of(ahead));
        assertThat(detector.progress()).isEqualTo(Progress.BEHIND);
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void peersThatHaveJustConnectedGetTimeToSendBlocks() {
        assertThat(reasonAmong(7)).startsWith("no block became final");

        detector.check(at(7, VOTES, Optional.empty()), List.of(peerAt(900, Optional.of("bob"))));
        assertThat(detector.reason()).contains("this node is behind its peers, which say that they are at height 900");
        assertThat(detector.progress()).isEqualTo(Progress.BEHIND);
    }

    @Test
    void noStrangerCanAdviseTheLastSurvivorToGiveUpItsBlocks() {
        assertThat(reasonAmong(7, peerAt(900, Optional.empty()))).startsWith("no block became final");
    }

    @Test
    void strangersAndOneLiarCannotHideAHalt() {
        PeerSummary stranger = peerAt(900, Optional.empty());

        assertThat(reasonAmong(7, peerAt(7, Optional.of("bob")), peerAt(900, Optional.of("dave")), stranger, stranger))
                .startsWith("no block became final");
    }

    @Test
    void aPeerFromWhichNothingComesIsNamedAsSilent() {
        PeerSummary cut = new PeerSummary(
                new PeerId("12D3"),
                "somewhere",
                true,
                Optional.of("charlie"),
                Optional.empty(),
                Duration.ofSeconds(11),
                0,
                0,
                0,
                0);
        check(6);
        advance(11);
        detector.check(at(6, VOTES, Optional.empty()), List.of(peer("bob"), cut));

        assertThat(detector.reason().orElseThrow()).endsWith("connected, but silent: charlie; not connected: dave");
    }

    @Test
    void theReasonTellsWhyAVoteMayNeverCome() {
        Round round = Round.of(1, 9);
        VoteHoldings skip =
                new VoteHoldings(Subject.nullify(round), Signers.none(4).with(new ValidatorIndex(2)));
        ReplicaSnapshot snapshot = at(
                6,
                VOTES,
                Optional.empty(),
                List.of(new ViewHoldings(round.view(), false, false, false, true, List.of(skip))));
        check(6);
        advance(11);
        detector.check(snapshot, List.of());

        assertThat(detector.reason().orElseThrow()).contains("or for its timeout: charlie voted to skip it");
        assertThat(WaitingText.of(snapshot, NodeSigning.LISTENING, String::valueOf))
                .contains("this validator listens");
        assertThat(WaitingText.of(snapshot, NodeSigning.STOPPED, String::valueOf))
                .isEqualTo("nothing: this node is stopped");
    }

    @Test
    void theReasonNamesTheMissingLeader() {
        check(6, new Waiting.Leader(new ValidatorIndex(1)), Optional.empty());
        advance(11);
        check(6, new Waiting.Leader(new ValidatorIndex(1)), Optional.empty());

        assertThat(detector.reason().orElseThrow()).contains(" waits for a proposal of bob; ");
    }

    @Test
    void theWarningIsRepeatedEveryTenSeconds() {
        check(5);
        for (int halfSeconds = 0; halfSeconds < 64; halfSeconds++) {
            nanos += TimeUnit.MILLISECONDS.toNanos(500);
            check(5);
        }
        assertThat(log.lines()).hasSize(3);
    }

    @Test
    void aNodeThatCatchesUpIsHealthy() {
        for (long height = 0; height < 100; height++) {
            check(height, VOTES, Optional.of(100_000L));
            advance(5);
        }
        assertThat(detector.reason()).isEmpty();
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void aNodeThatFailsToCatchUpIsUnhealthy() {
        check(5, VOTES, Optional.of(100_000L));
        check(6, VOTES, Optional.of(100_000L));
        advance(11);
        check(6, VOTES, Optional.of(100_000L));

        assertThat(detector.reason().orElseThrow()).contains("peers say that they are at height 100000");
    }

    /** A node that has just caught up with a halted chain has seen its height change a moment ago. */
    @Test
    void aNodeThatCaughtUpWithAHaltedChainSaysSinceWhen() {
        ageMillis = 100_000;
        check(0, VOTES, Optional.of(500L));
        check(400, VOTES, Optional.of(500L));
        assertThat(detector.reason()).as("while it catches up").isEmpty();
        assertThat(detector.isFinalizing()).isFalse();
        check(500);

        assertThat(detector.isFinalizing()).isFalse();
        assertThat(detector.reason().orElseThrow()).startsWith("no block became final for 100 s at height 500");

        ageMillis = 40;
        check(501);
        assertThat(detector.isFinalizing()).isTrue();
        assertThat(detector.reason()).isEmpty();
    }

    @Test
    void anIdleChainMayWaitThreeIntervalsForABlock() {
        StallDetector slow = new StallDetector(
                new ValidatorNames(GENESIS, sets::get, () -> key -> Optional.empty()),
                Duration.ofMinutes(1),
                () -> nanos,
                () -> BLOCK_MILLIS,
                () -> disk);
        slow.check(at(5, VOTES, Optional.empty()), List.of());
        slow.check(at(6, VOTES, Optional.empty()), List.of());
        advance(179);
        slow.check(at(6, VOTES, Optional.empty()), List.of());
        assertThat(slow.isFinalizing()).isTrue();
        advance(2);
        slow.check(at(6, VOTES, Optional.empty()), List.of());
        assertThat(slow.isFinalizing()).isFalse();
    }

    @Test
    void aLiarWithManyConnectionsHasOneVoice() {
        PeerSummary liar = peerAt(900, Optional.of("dave"));

        assertThat(reasonAmong(7, peerAt(7, Optional.of("bob")), liar, liar, liar))
                .startsWith("no block became final");
    }

    @Test
    void aHaltIsOverAsSoonAsSomebodyAsksAfterANewBlock() {
        assertThat(reasonAmong(7)).startsWith("no block became final");

        detector.check(at(7, VOTES, Optional.empty()), List.of());
        assertThat(detector.reason()).isPresent();
        detector.check(at(8, VOTES, Optional.empty()), List.of());
        assertThat(detector.reason()).isEmpty();
    }

    @Test
    void aValidatorIsNoLongerCalledAbsentAsSoonAsSomebodyAsksAfterItsReturn() {
        assertThat(reasonAmong(7)).endsWith("not connected: bob, charlie, dave");

        detector.check(at(7, VOTES, Optional.empty()), List.of(peerAt(7, Optional.of("bob"))));

        assertThat(detector.reason().orElseThrow()).endsWith("not connected: charlie, dave");
    }

    @Test
    void aNodeThatStartsOnAHaltedChainCountsFromItsLastBlock() {
        ageMillis = 43_000;

        assertThat(reasonAmong(7)).startsWith("no block became final for 43 s");
    }

    @Test
    void aBlockIsOutdatedByItsAgeOrByStayingTheNewest() {
        ReplicaSnapshot snapshot = at(5, VOTES, Optional.empty());
        detector.check(snapshot, List.of());
        ageMillis = 10_000;
        assertThat(detector.isOutdated(snapshot.head())).isFalse();
        ageMillis++;
        assertThat(detector.isOutdated(snapshot.head())).isTrue();

        ageMillis = -3_600_000;
        nanos += TimeUnit.SECONDS.toNanos(11);
        assertThat(detector.isOutdated(snapshot.head())).isTrue();
        assertThat(detector.isOutdated(at(6, VOTES, Optional.empty()).head())).isFalse();
    }
}
