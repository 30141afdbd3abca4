package io.quorate.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.snapshot.ScriptedSync.Server;
import io.quorate.protocol.codec.SnapshotContent.Offer;
import io.quorate.protocol.codec.SnapshotContent.Reply;
import io.quorate.protocol.codec.SnapshotContent.TrustedHeader;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.EpochRules;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.sync.SnapshotProver;
import io.quorate.protocol.sync.SyncConfig;
import io.quorate.protocol.sync.SyncStatus;
import io.quorate.protocol.sync.SyncStatus.Obstacle;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt.Step;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.ValidatorSet;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** network.md, Left behind: when a running node replaces its blocks by a snapshot, and when it asks its operator. */
class LeftBehindTest {
    private static final Height HEIGHT = SnapshotSample.HEIGHT;
    private static final SyncStatus RESTORED = new SyncStatus.Restored(HEIGHT);
    private static final SyncStatus FOLLOWING = new SyncStatus.Following();
    private static final Reply HAS_ALL_BLOCKS =
            new Reply(Height.ZERO, HEIGHT, Optional.empty(), Optional.empty(), List.of());

    private final ScriptedSync node = new ScriptedSync();
    private final ValidatorSet founders = node.sample.genesis().validators();
    private final List<Server> peers = List.of(node.validator(1), node.validator(2), node.validator(3));

    @BeforeEach
    void fallBehind() {
        node.isAt(7, Duration.ZERO, founders);
    }

    @Test
    void aNodeThatFollowsTheChainWakesOnceInTenSeconds() {
        node.now = new BlockTime(node.sample.genesis().time().millis() - 60_000);

        assertThat(node.run(60)).isEqualTo(FOLLOWING);
        assertThat(node.wakeUps).isEqualTo(1 + 6);
    }

    private static SyncStatus blocked(Obstacle obstacle) {
        return new SyncStatus.Blocked(obstacle, HEIGHT, HEIGHT);
    }

    /** The snapshot is signed by founders 0 to 2. */
    private ValidatorSet founders(int from, int to) {
        return ValidatorSet.of(founders.validators().subList(from, to));
    }

    @Test
    void aPruningNodeFetchesASnapshotAndKeepsItsStoreUntilItsNextStart() {
        assertThat(node.run(11)).isEqualTo(RESTORED);
        assertThat(node.store.height()).isEqualTo(new Height(7));
    }

    /** consensus.md, Parameters and upgrades */
    @Test
    void aNodeThatLacksAnUpgradeFetchesNoSnapshot() {
        node.rules = new EpochRules(
                node.rules.parameters(), Rejection.because(RejectionCode.UPGRADE_REQUIRED, "install version 2"));

        assertThat(node.run(11)).isEqualTo(FOLLOWING);
    }

    /** As when the node's own disk is blocked. */
    @Test
    void oneValidatorThatClaimsToHavePrunedDoesNotMakeAStalledNodeLeftBehind() {
        peers.get(0).configured = true;
        peers.get(1).reply = HAS_ALL_BLOCKS;
        peers.get(2).delayTicks = 10_000;
        node.validator(1);
        node.untrusted();

        assertThat(node.run(120)).isEqualTo(FOLLOWING);
    }

    /** Leaves one validator, which claims to have all blocks, and two full nodes that have pruned. */
    private Server onlyValidator() {
        peers.subList(1, 3).forEach(peer -> peer.key = Optional.empty());
        peers.get(0).reply = HAS_ALL_BLOCKS;
        return peers.get(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10_000})
    void aValidatorThatNeitherServesNorConfirmsOnlyDelaysTheSnapshot(int delayTicks) {
        onlyValidator().delayTicks = delayTicks;

        assertThat(node.run(180)).isEqualTo(RESTORED);
    }

    /** Every second period of 10 s shows progress, and a round of offers takes longer than one period. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aValidatorThatServesInBurstsMustBeFasterThanTheChainOnAverage(boolean faster) {
        onlyValidator().delayTicks = 10_000;
        BlockTime start = node.now;
        node.eachTick = () -> {
            long bursts = (node.now.millis() - start.millis()) / 20_000;
            node.isAt(7 + bursts, Duration.ofSeconds(bursts * (faster ? 30 : 15)), founders);
        };

        assertThat(node.run(300)).isEqualTo(faster ? FOLLOWING : RESTORED);
    }

    @Test
    void timeWithoutAnyOfferDoesNotCountAgainstAValidatorThatHasTheBlocks() {
        onlyValidator();
        Reply offer = peers.get(1).reply;
        BlockTime start = node.now;
        node.eachTick = () -> {
            long seconds = (node.now.millis() - start.millis()) / 1_000;
            peers.subList(1, 3).forEach(peer -> peer.reply = seconds < 30 || seconds > 240 ? offer : HAS_ALL_BLOCKS);
        };

        assertThat(node.run(300)).isEqualTo(FOLLOWING);
    }

    @Test
    void claimsWithoutACertifiedBlockProveNothing() {
        peers.forEach(peer -> peer.reply = new Reply(HEIGHT, HEIGHT, Optional.empty(), Optional.empty(), List.of()));

        assertThat(node.run(60)).isEqualTo(FOLLOWING);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOnlyPeerWithOldBlocksMustServeThemFasterThanTheChainGrows(boolean faster) {
        peers.get(0).reply = HAS_ALL_BLOCKS;
        node.eachTick = () -> {
            long next = node.store.height().number() + 1;
            node.isAt(next, SyncConfig.TICK.multipliedBy(faster ? 2 * next : next), founders);
        };

        assertThat(node.run(30)).isEqualTo(faster ? FOLLOWING : RESTORED);
    }

    @Test
    void aDownloadEndsWhenBlocksOvertakeIt() {
        peers.get(0).parts = request -> {
            node.isAt(HEIGHT.number(), Duration.ZERO, founders);
            return node.part(request);
        };

        assertThat(node.run(11)).isEqualTo(FOLLOWING);
        assertThat(node.staging.exists()).isFalse();
    }

    @Test
    void anArchiveNodeKeepsItsHistory() {
        node.history = SyncConfig.History.KEEP;

        assertThat(node.run(60)).isEqualTo(blocked(Obstacle.ARCHIVE));
        assertThat(node.staging.exists()).isFalse();
    }

    @Test
    void anArchiveNodeThatIsStillJoiningTakesANewerSnapshot() {
        node.history = SyncConfig.History.KEEP_ONCE_SYNCED;

        assertThat(node.run(11)).isEqualTo(RESTORED);
    }

    @Test
    void anArchiveNodeThatHasJoinedKeepsItsHistoryThoughItsOptionsStayTheSame() {
        node.history = SyncConfig.History.KEEP_ONCE_SYNCED;
        node.eachTick = () -> {
            if (node.store.height().equals(node.store.oldest())) {
                Block next = Block.of(
                        node.sample.header(
                                new Height(8),
                                node.now,
                                node.store.head().orElseThrow().block().id()),
                        List.of());
                node.store.commit(new Commit(
                        next, List.of(), StateChanges.NONE, List.of(), Optional.empty(), Optional.empty(), List.of()));
            }
        };

        assertThat(node.run(60)).isEqualTo(blocked(Obstacle.ARCHIVE));
        assertThat(node.run(60)).as("after a restart").isEqualTo(blocked(Obstacle.ARCHIVE));
    }

    @Test
    void noSnapshotAboveTheHaltHeightIsUsed() {
        node.haltHeight = Optional.of(new Height(100));

        assertThat(node.run(11)).isEqualTo(blocked(Obstacle.HALT_HEIGHT));
    }

    @Test
    void aHistoryThatFormerValidatorsProveFromGenesisIsRefused() {
        node.isAt(7, Duration.ZERO, founders(2, 4));

        assertThat(node.run(11)).isEqualTo(blocked(Obstacle.NO_PROOF_FROM_HEAD));
    }

    @Test
    void aChangedSetIsFollowedWithinTheEvidenceWindow() {
        node.isAt(7, Duration.ZERO, founders(0, 3));

        assertThat(node.run(11)).isEqualTo(RESTORED);
    }

    @Test
    void anUnchangedSetIsFollowedBeyondTheEvidenceWindow() {
        node.now = node.now.plus(Evidence.WINDOW);

        assertThat(node.run(11)).isEqualTo(RESTORED);
    }

    @Test
    void aChangedSetBeyondTheEvidenceWindowNeedsTheRightTrustedBlock() {
        node.isAt(7, Duration.ZERO, founders(0, 3));
        node.now = node.now.plus(Evidence.WINDOW);
        assertThat(node.run(11)).isEqualTo(blocked(Obstacle.TRUST_EXPIRED));

        BlockHeader recent = node.sample.offer(new Height(900)).header();
        showAsTrusted(recent, founders);
        node.trusted = Optional.of(new TrustedBlock(recent.height(), recent.parent()));
        assertThat(node.run(11)).as("another block").isEqualTo(blocked(Obstacle.NO_PROOF_FROM_TRUSTED));

        node.trusted = Optional.of(new TrustedBlock(recent.height(), recent.id()));
        showAsTrusted(recent, founders(0, 1));
        assertThat(node.run(11)).as("other validators").isEqualTo(blocked(Obstacle.NO_PROOF_FROM_TRUSTED));

        showAsTrusted(recent, founders);
        assertThat(node.run(11)).isEqualTo(RESTORED);
    }

    private void showAsTrusted(BlockHeader header, ValidatorSet set) {
        peers.forEach(peer -> peer.reply =
                new Reply(HEIGHT, HEIGHT, peer.reply.offer(), Optional.of(new TrustedHeader(header, set)), List.of()));
    }

    @Test
    void aNodeWithAnotherBlockAtTheTrustedHeightMustStop() {
        node.trusted = Optional.of(
                new TrustedBlock(new Height(7), node.sample.offer().block().id()));

        assertThat(node.run(1)).isInstanceOf(SyncStatus.Forked.class);
    }

    private Reply offering(Step... path) {
        return ScriptedSync.offering(
                new Offer(List.of(path), Block.of(path[path.length - 1].header(), List.of()), founders));
    }

    /**
     * That block seeds the leader schedule, and a former quorum can sign another one that leads to the true snapshot.
     */
    @Test
    void theBlockThatBeganTheEpochMustBeOfTheValidatorsThatTheStateNames() {
        node.sample = new SnapshotSample(node.sample.genesis(), true);
        Step real = node.sample.finalizedBy(founders, new Epoch(1), new Height(900));
        Step forged = node.sample.finalizedBy(founders(0, 3), new Epoch(1), new Height(900));
        Step snapshot = node.sample.finalizedBy(founders, new Epoch(2), HEIGHT);
        peers.forEach(peer -> peer.reply = offering(real, snapshot));
        peers.get(0).reply = offering(forged, snapshot);

        assertThat(node.run(15)).isEqualTo(RESTORED);
        assertThat(node.staging.install(node.store)).isTrue();
        assertThat(node.store.head().orElseThrow().epoch().block())
                .isEqualTo(real.header().id());
        assertThat(node.penalized).containsOnly(peers.get(0));
    }

    @Test
    void aValidatorWhoseOfferWasFalseIsNotBelievedAgainWhenItReconnects() {
        node.sample = new SnapshotSample(node.sample.genesis(), true);
        Step real = node.sample.finalizedBy(founders, new Epoch(1), new Height(900));
        Step forged = node.sample.finalizedBy(founders(0, 3), new Epoch(1), new Height(900));
        Step snapshot = node.sample.finalizedBy(founders, new Epoch(2), HEIGHT);
        peers.forEach(peer -> peer.reply = offering(real, snapshot));
        peers.get(0).reply = offering(forged, snapshot);
        peers.get(0).reconnects = true;

        assertThat(node.run(30)).isEqualTo(RESTORED);
        assertThat(node.penalized).containsExactly(peers.get(0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void withoutValidatorsAMajorityOfPartiesMustHavePruned(boolean oneMember) {
        peers.forEach(peer -> {
            peer.key = Optional.empty();
            peer.member = Optional.of(oneMember ? "mallory" : "member " + peers.indexOf(peer));
        });
        node.untrusted().reply = HAS_ALL_BLOCKS;

        assertThat(node.run(30)).isEqualTo(oneMember ? FOLLOWING : RESTORED);
    }

    @Test
    void anOfferThatFollowsNeitherFromGenesisNorFromTheOwnBlockIsIgnored() {
        Reply invented = offering(node.sample.finalizedBy(founders(0, 1), new Epoch(1), HEIGHT));
        peers.forEach(peer -> peer.reply = invented);
        node.now = node.now.plus(Evidence.WINDOW);

        assertThat(node.run(30)).isEqualTo(FOLLOWING);
        assertThat(peers).allMatch(peer -> peer.requests.isEmpty());
        assertThat(node.penalized).isEmpty();
    }

    @Test
    void anOfferNeedNotBeginAtGenesisIfItFollowsFromTheOwnBlock() {
        Step snapshot = node.sample.finalizedBy(founders(0, 1), new Epoch(1), HEIGHT);
        peers.forEach(peer -> peer.reply = offering(snapshot));
        node.isAt(7, Duration.ZERO, founders(0, 1));

        assertThat(node.run(15)).isEqualTo(RESTORED);
        assertThat(node.staging.install(node.store)).isTrue();
        assertThat(new SnapshotProver(node.store, node.sample.genesis())
                        .prepare(node.store.head().orElseThrow().block())
                        .fromGenesis())
                .isFalse();
    }

    @Test
    void theTimeOfAForkByFormerValidatorsDoesNotEndTheEvidenceWindow() {
        node.isAt(7, Duration.ZERO, founders(2, 4));
        peers.forEach(peer -> peer.reply = offering(node.sample.finalizedBy(founders, new Epoch(1), HEIGHT)));
        peers.get(0).reply =
                offering(node.sample.finalized(node.sample.header(HEIGHT, node.now.plus(Evidence.WINDOW)), 3));

        assertThat(node.run(11)).isEqualTo(RESTORED);
    }

    /** On a halted chain, a validator that withholds its own vote is the only one with the next finalization. */
    @Test
    void validatorsThatAreNotAheadDoNotConfirmThatABlockIsPruned() {
        peers.forEach(peer ->
                peer.reply = new Reply(Height.ZERO, new Height(7), Optional.empty(), Optional.empty(), List.of()));
        peers.get(0).reply =
                new Reply(HEIGHT, HEIGHT, Optional.of(node.sample.offer(new Height(8))), Optional.empty(), List.of());

        assertThat(node.run(60)).isEqualTo(FOLLOWING);
    }

    /** The node would be left behind again after each restart, and ask the same bootnode. */
    @Test
    void aBootnodesSnapshotIsNotPreferredIfTheBlocksAfterItArePruned() {
        peers.get(0).configured = true;
        peers.get(0).reply = ScriptedSync.offering(node.sample.offer(new Height(9)));

        assertThat(node.run(11)).isEqualTo(RESTORED);
    }
}
