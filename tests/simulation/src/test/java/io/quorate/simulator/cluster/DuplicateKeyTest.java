package io.quorate.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two nodes with the key of one validator, and nodes that may be the second one: consensus.md, Before the first vote of
 * a process.
 */
@Tag("simulation")
@Tag("full")
class DuplicateKeyTest {
    /** Node 4 has so little power that the others don't need it. */
    private static Cluster cluster(long seed, long epochMillis) {
        Cluster cluster =
                new Cluster(Cluster.scenario(seed, "1..5ms", 0, epochMillis, 2, 2, 2, 2, 1)).start(0, 1, 2, 3);
        cluster.runUntil(Duration.ofSeconds(30), () -> cluster.lowestHeight() >= 5);
        return cluster;
    }

    /** Starts node 4 with the key of node 0, and runs until it is silenced. */
    private static void startSilencedNode(Cluster cluster) {
        cluster.node(4).keys().signWith(cluster.world.keys().of(0).first());
        cluster.start(4);
        cluster.runUntil(Duration.ofSeconds(10), () -> signing(cluster, 4) == SigningState.SILENCED);
    }

    private static SigningState signing(Cluster cluster, int node) {
        return cluster.replica(node).snapshot().signing();
    }

    private static void assertVotes(Cluster cluster, int node) {
        int before = cluster.votes(node).size();
        cluster.runFor(Duration.ofMinutes(1));
        assertThat(cluster.votes(node)).hasSizeGreaterThan(before + 50);
        assertThat(signing(cluster, node)).isEqualTo(SigningState.SIGNING);
    }

    @Test
    void theSecondNodeWithAKeyIsSilencedAndTheFirstContinues() {
        Cluster cluster = cluster(4, 3_600_000);

        startSilencedNode(cluster);

        assertVotes(cluster, 0);
        assertThat(signing(cluster, 4)).isEqualTo(SigningState.SILENCED);
    }

    /** A forgotten second node stays silenced in each epoch, however often the first one restarts. */
    @Test
    void theSigningNodeMayRestartDespiteASilencedNodeWithItsKey() {
        Cluster cluster = cluster(5, 20_000);
        startSilencedNode(cluster);

        cluster.stop(0);
        cluster.start(0);

        assertVotes(cluster, 0);
        assertThat(signing(cluster, 4)).isEqualTo(SigningState.SILENCED);
    }

    /** The other node may only be restarting, or cut off. */
    @Test
    void aSilencedNodeStaysSilentInLaterEpochsAndAfterARestart() {
        Cluster cluster = cluster(5, 20_000);
        startSilencedNode(cluster);

        cluster.stop(0);
        cluster.runFor(Duration.ofMinutes(1));
        assertThat(signing(cluster, 4)).isEqualTo(SigningState.SILENCED);

        cluster.stop(4);
        cluster.start(4).runFor(Duration.ofMinutes(1));
        assertThat(cluster.replica(4).snapshot().round().epoch().number()).isGreaterThan(3);
        assertThat(signing(cluster, 4)).isEqualTo(SigningState.SILENCED);
    }

    @Test
    void aNodesOwnVotesFromBeforeARestartDoNotSilenceIt() {
        Cluster cluster = new Cluster(3, 1, 1, 1, 1).startAll();
        for (int i = 0; i < 12; i++) {
            cluster.runFor(Duration.ofSeconds(7));
            cluster.stop(i % 4);
            cluster.start(i % 4);
        }

        assertVotes(cluster, 0);
        assertThat(cluster.world.machines()).allMatch(SimulatedNode::takesPart);
    }

    @Test
    void theDoppelgangerCheckDoesNotDelayANewChain() {
        Cluster cluster = new Cluster(1, 1, 1, 1, 1);
        cluster.world.machines().forEach(node -> node.configure(config -> config.withDoppelgangerCheck(true)));
        cluster.startAll();

        cluster.runUntil(Duration.ofSeconds(2), () -> cluster.lowestHeight() >= 1);
    }

    @Test
    void theDoppelgangerCheckWaitsForTwoViewsOfTheOthers() {
        Cluster cluster = new Cluster(2, 1, 1, 1, 1).start(0, 1, 2);
        cluster.runFor(Duration.ofSeconds(5));

        cluster.node(3).configure(config -> config.withDoppelgangerCheck(true));
        cluster.start(3);
        cluster.runFor(Duration.ofMillis(900));
        assertThat(cluster.votes(3)).isEmpty();

        cluster.runUntil(Duration.ofSeconds(6), () -> !cluster.votes(3).isEmpty());
    }

    /** A chain without clients, whose leaders wait a minute before they propose an empty block. */
    private static Cluster idle(String delays, Long... powers) {
        Cluster cluster = new Cluster(new Scenario(
                3,
                List.of(powers),
                List.of(),
                Conditions.healthy(Delays.parse(delays)),
                List.of(),
                new ChainSettings(250, 60_000, 3_600_000),
                new ClientLoad(false, 0),
                0));
        cluster.world.machines().forEach(node -> node.configure(config -> config.withDoppelgangerCheck(true)));
        return cluster;
    }

    private static void write(Cluster cluster, int node) {
        TransactionId id = cluster.submit(node);
        cluster.runUntil(Duration.ofSeconds(10), () -> cluster.isFinal(id));
        cluster.runFor(Duration.ofSeconds(2));
    }

    /** Restarts a node, and returns the virtual time for which it has listened. */
    private static Duration restart(Cluster cluster, int node) {
        cluster.stop(node);
        cluster.start(node)
                .runUntil(Duration.ofSeconds(10), () -> signing(cluster, node) == SigningState.DOPPELGANGER_CHECK);
        BlockTime began = cluster.replica(node).time();
        cluster.runUntil(Duration.ofSeconds(30), () -> signing(cluster, node) == SigningState.SIGNING);
        return Duration.ofMillis(cluster.replica(node).time().millis() - began.millis());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void onAnIdleChainAValidatorCausesTheViewsInWhichItListens(int node) {
        Cluster cluster = idle("1..5ms", 1L, 1L, 1L, 1L).startAll();
        cluster.runFor(Duration.ofSeconds(2));
        write(cluster, 0);
        long view = cluster.replica(node).round().view().number();

        assertThat(restart(cluster, node)).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(2));
        ReplicaSnapshot listened = cluster.replica(node).snapshot();
        assertThat(listened.round().view().number() >= view + 2
                        || listened.self().equals(Optional.of(listened.leader())))
                .as("it has heard two views, or reached one of its own, in which a doppelganger would have proposed")
                .isTrue();
    }

    @Test
    void aValidatorThatTheChainNeedsListensForOnlyFourDelta() {
        Cluster cluster = idle("1..5ms", 1L, 1L, 1L, 1L).startAll();
        cluster.runFor(Duration.ofSeconds(2));
        write(cluster, 0);
        cluster.stop(3);

        assertThat(restart(cluster, 0)).isBetween(Duration.ofSeconds(1), Duration.ofMillis(1_250));
        write(cluster, 1);
    }

    /**
     * Node 4 has signed with the key before node 0 took it over, so it starts with a journal that seems complete. Its clock is behind,
     * so node 0 takes it for the older process, and does not answer its question. Only listening can then stop it.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCloneBehindADistantSentryDoesNotSignOnAnIdleChain(boolean isAnotherDown) {
        Cluster cluster = idle("130ms", 3L, 3L, 3L, 3L, 1L);
        cluster.world.topology().restrictTo(4, 1);
        cluster.node(4).keys().signWith(cluster.world.keys().of(0).first());
        cluster.start(1, 2, 3, 4).runFor(Duration.ofSeconds(5));
        write(cluster, 1);
        cluster.stop(4);
        cluster.start(0).runUntil(Duration.ofMinutes(1), () -> signing(cluster, 0) == SigningState.SIGNING);
        if (isAnotherDown) {
            cluster.stop(3);
        }
        cluster.node(4).clock().jump(-60_000);

        cluster.start(4);
        for (int tick = 0; tick < 40; tick++) {
            cluster.runFor(Duration.ofMillis(250));
            assertThat(signing(cluster, 4)).isNotEqualTo(SigningState.SIGNING);
        }
    }

    /**
     * Only an untrusted peer may hold what it signed in that view, and would prove a second proposal to be an
     * equivocation.
     */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aValidatorWithoutItsJournalLeavesTheViewInWhichAllStoppedToTheOthers(int journalLost) {
        Cluster cluster = new Cluster(7, 1, 1, 1, 1).startAll();
        cluster.runUntil(Duration.ofSeconds(10), () -> cluster.lowestHeight() >= 3);
        Round stopped = cluster.replica(journalLost).snapshot().round();
        cluster.stop(0, 1, 2, 3);
        cluster.world.machines().forEach(node -> node.configure(config -> config.withDoppelgangerCheck(true)));
        cluster.node(journalLost).diskChanges().replaceDisk(Duration.ofMillis(1), "loses its disk", DiskCopy.EMPTY);
        int before = cluster.votes(journalLost).size();

        cluster.start(IntStream.range(0, 4).toArray());
        cluster.runUntil(
                Duration.ofMinutes(1),
                () -> signing(cluster, journalLost) == SigningState.SIGNING && cluster.lowestHeight() >= 8);

        assertThat(cluster.votes(journalLost).stream().skip(before))
                .isNotEmpty()
                .allMatch(vote -> vote.round().isAfter(stopped));
    }

    /** Together they have half of the power, but each finds the others with all that they held. */
    @Test
    void twoValidatorsThatLoseTheirDisksInTurnAreNotAccused() {
        Cluster cluster = new Cluster(Cluster.scenario(9, "1..5ms", 0, 3_600_000, 1, 1, 1, 1)).startAll();
        for (int journalLost = 0; journalLost < 2; journalLost++) {
            loseDiskInAnOpenView(cluster, journalLost);
        }
    }

    @Test
    void aValidatorBehindASentryLearnsItsVotesThroughIt() {
        Cluster cluster = new Cluster(Cluster.scenario(9, "1..5ms", 0, 3_600_000, 1, 1, 1, 1));
        cluster.world.topology().restrictTo(0, 1);
        loseDiskInAnOpenView(cluster.startAll(), 0);
    }

    /** Two of four give up a view, which stays open. Then one of them loses its disk, and must get that vote back. */
    private static void loseDiskInAnOpenView(Cluster cluster, int journalLost) {
        cluster.runFor(Duration.ofSeconds(5));
        cluster.stop(2, 3);
        cluster.runFor(Duration.ofSeconds(10));
        VoteSubject nullify =
                VoteSubject.nullify(cluster.replica(journalLost).snapshot().round());
        assertThat(cluster.votes(journalLost)).contains(nullify);
        long height = cluster.lowestHeight();

        cluster.stop(journalLost);
        cluster.node(journalLost).diskChanges().replaceDisk(Duration.ofMillis(1), "loses its disk", DiskCopy.EMPTY);
        cluster.start(journalLost).runFor(Duration.ofSeconds(10));
        assertThat(signing(cluster, journalLost)).isEqualTo(SigningState.AWAITING_QUORUM);
        assertThat(cluster.node(journalLost).journal().durable().votes()).contains(nullify);

        cluster.start(2).runUntil(Duration.ofMinutes(1), () -> cluster.lowestHeight() > height + 3);
        cluster.start(3);
        assertThat(cluster.evidenceHolders).isEmpty();
    }

    /** It cannot know whether others have joined since. If so, they find it within a minute. */
    @Test
    void aSoleValidatorWithoutAJournalWhoseEpochIsOverWaitsForBlocksBeforeItMakesItsOwn() {
        Cluster cluster = new Cluster(Cluster.scenario(8, "1..5ms", 0, 20_000, 1));
        cluster.node(0).configure(config -> config.withDoppelgangerCheck(true));
        cluster.runFor(Duration.ofMinutes(1));

        cluster.start(0).runFor(Duration.ofSeconds(65));
        assertThat(cluster.votes(0)).isEmpty();

        cluster.runUntil(Duration.ofSeconds(10), () -> cluster.height(0) >= 1);
    }

    @Test
    void aSoleValidatorWithItsJournalOnlyListensHoweverLongItWasDown() {
        Cluster cluster = new Cluster(Cluster.scenario(8, "1..5ms", 0, 20_000, 1));
        cluster.node(0).configure(config -> config.withDoppelgangerCheck(true));
        cluster.start(0).runUntil(Duration.ofSeconds(10), () -> cluster.height(0) >= 3);
        long height = cluster.height(0);
        cluster.stop(0);
        cluster.runFor(Duration.ofMinutes(5));

        cluster.start(0).runUntil(Duration.ofSeconds(12), () -> cluster.height(0) > height);
    }

    @Test
    void theSoleValidatorOfANewChainDoesNotWait() {
        Cluster cluster = new Cluster(Cluster.scenario(8, "1..5ms", 0, 20_000, 1));
        cluster.node(0).configure(config -> config.withDoppelgangerCheck(true));

        cluster.start(0).runUntil(Duration.ofSeconds(2), () -> cluster.height(0) >= 1);
    }

    /** Two of three validators are a quorum, so the view that one of them nullified needs its old vote or a new one. */
    @Test
    void aValidatorMovedWithItsVotesDoesNotStopTheChain() {
        Cluster cluster = new Cluster(6, 1, 1, 1).startAll();
        cluster.runUntil(Duration.ofSeconds(10), () -> cluster.lowestHeight() >= 3);
        cluster.stop(1, 2);
        cluster.runFor(Duration.ofSeconds(10));

        cluster.node(0).diskChanges().move(Duration.ofSeconds(1));
        cluster.start(1);

        long height = cluster.height(1);
        cluster.runFor(Duration.ofSeconds(2));
        cluster.runUntil(Duration.ofMinutes(1), () -> cluster.lowestHeight() > height + 5);
    }
}
