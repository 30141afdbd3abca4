package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.staking.ValidatorScore;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.Signature;
import io.quorate.network.p2p.PeerNetwork;
import io.quorate.network.p2p.ReceivedRefusals;
import io.quorate.network.p2p.identity.ConnectionRefusal;
import io.quorate.node.EmptyBlocks;
import io.quorate.protocol.fetch.MissingBlock;
import io.quorate.protocol.gossip.BanTarget;
import io.quorate.protocol.limits.Offenders;
import io.quorate.protocol.mempool.DivergenceIsolation.Isolated;
import io.quorate.protocol.replica.Lag;
import io.quorate.protocol.sending.UplinkGauge;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.storage.rocks.DatabaseDamage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** findings.md: what a node concludes from its measurements. */
class FindingsTest {
    private final JudgedNode node = new JudgedNode();

    @Test
    void codesAreOrderedByLevel() {
        assertThat(FindingCode.values())
                .extracting(code -> List.of("critical", "warning", "info").indexOf(code.level()))
                .isSorted();
    }

    @Test
    void aHealthyNodeFindsNothing() {
        node.found();
        assertThat(node.findings().summary()).isEqualTo("Finalizing blocks");
    }

    @Test
    void blocksThatLeaveOutPendingTransactionsAreNoHealthyProgress() {
        node.starvedFor = Duration.ofSeconds(5);
        node.found();

        node.starvedFor = Duration.ofSeconds(6);
        assertThat(node.found("starved")).contains("left out transactions of this node's mempool for over 6 s");
        assertThat(node.findings().summary()).isNotEqualTo("Finalizing blocks");
    }

    @Test
    void aValidatorThatVotesButLosesMostOfItsTurnsIsNamed() {
        ValidatorSet set = HealthFixture.GENESIS.validators();
        ValidatorIndex dave = new ValidatorIndex(3);
        VoteHistory history = new VoteHistory(
                epoch -> Optional.of(set),
                key -> key.equals(JudgedNode.key("dave")) ? "dave" : key.toHex(),
                () -> Duration.ZERO,
                () -> 0);
        for (int view = 1; view <= 21; view++) {
            node.participation = history.participation();
            node.found();
            Round round = Round.of(1, view);
            history.entered(round, new ValidatorIndex((view + 3) % 4), Optional.empty());
            history.certified(new Certificate(
                    view % 4 == 0
                            ? VoteSubject.nullify(round)
                            : VoteSubject.notarize(
                                    round, View.ZERO, EmptyBlocks.at(1).id()),
                    Signers.none(4).with(dave),
                    List.of(Signature.of(new byte[64]))));
        }

        node.participation = history.participation();
        assertThat(node.found("starved")).contains("most of the last views led by dave were nullified");
    }

    @Test
    void validatorsWhoseVotesArriveThroughOthersArePresent() {
        node.disconnect("charlie", "dave");
        node.found();

        node.progress = Progress.STALLED;
        node.found("stalled");
    }

    @Test
    void aValidatorThatIsBehindUsesUpTheToleratedCrashAlthoughItVotes() {
        node.behind = List.of("dave");

        assertThat(node.tolerance()).isEqualTo(new RemainingTolerance(Optional.of(0), Optional.of(1)));
    }

    @Test
    void aMissingOrSilentValidatorUsesUpTheToleratedCrash() {
        assertThat(node.tolerance()).isEqualTo(new RemainingTolerance(Optional.of(1), Optional.of(1)));
        node.disconnect("dave");
        assertThat(node.tolerance().crashes()).contains(1);

        node.lose("dave");
        assertThat(node.tolerance()).isEqualTo(new RemainingTolerance(Optional.of(0), Optional.of(1)));
        node.connected.add("dave");
        assertThat(node.tolerance().crashes()).contains(0);
    }

    @Test
    void aTombstonedValidatorInTheSetUsesUpAllTolerance() {
        node.accounts.put(JudgedNode.key("dave"), JudgedNode.ACCOUNT.with(ValidatorStatus.TOMBSTONED));

        assertThat(node.tolerance()).isEqualTo(new RemainingTolerance(Optional.of(0), Optional.of(0)));
    }

    @Test
    void aNodeThatDoesNotFollowTheChainClaimsNoTolerance() {
        node.progress = Progress.STALLED;
        assertThat(node.tolerance().crashes()).isEmpty();

        node.progress = Progress.CATCHING_UP;
        assertThat(node.tolerance()).isEqualTo(new RemainingTolerance(Optional.empty(), Optional.empty()));
    }

    @Test
    void twoNodesWithOneConsensusKeyAreClonesUnlessOneIsASpare() {
        node.peers.add("bob");
        assertThat(node.found("clone")).startsWith("two nodes run with the keys of bob");

        node.peers.set(3, "alice");
        assertThat(node.found("clone")).startsWith("two nodes run with the keys of alice");

        node.signing = NodeSigning.SIGNER_BUSY;
        node.found("signer");
    }

    @Test
    void aNodeBelievesItsSentryOrAThirdOfThePowerThatItHasAClone() {
        node.clones.put("bob", new PeerSummary.Clones(false, true, false));
        assertThat(node.findings().all()).isEmpty();

        node.clones.put("charlie", new PeerSummary.Clones(false, true, false));
        assertThat(node.found("clone")).contains("the keys of alice", "find the other node");

        node.clones.clear();
        node.clones.put("bob", new PeerSummary.Clones(false, true, true));
        node.found("clone");
    }

    @Test
    void missingAndSilentValidatorsAreToldApartBeforeTheQuorumIsLost() {
        node.lose("bob");
        node.voting.remove("dave");

        assertThat(node.found("missing", "silent"))
                .contains(
                        "start bob, or fix the network before another validator fails",
                        "dave is connected, but has not voted for 812 s => have the operator of dave run quorate diagnose");
        assertThat(node.findings().summary()).isEqualTo("Finalizing blocks");
    }

    @Test
    void nobodyIsToldToStartAValidatorThatThisNodeHasBanned() {
        node.lose("bob");
        node.bans.put(JudgedNode.key("bob"), new PeerNetwork.Ban(new BanTarget.Member("bob"), Duration.ofSeconds(90)));

        assertThat(node.found("banned")).contains("refuses bob for another 90 s", "quorate peers unban bob");
    }

    @Test
    void nobodyIsToldToStartAValidatorThatRunsWithAnOldKey() {
        node.lose("bob", "dave");
        node.peers.add("bob");

        assertThat(node.found("peer_key", "missing")).contains("bob is running with a key other", "start dave,");
    }

    @Test
    void nobodyIsToldToStartATombstonedValidatorUnlessTheChainNeedsIt() {
        node.lose("dave");
        node.accounts.put(JudgedNode.key("dave"), JudgedNode.ACCOUNT.with(ValidatorStatus.TOMBSTONED));
        assertThat(node.found("removed"))
                .contains("dave was slashed and jailed permanently (tombstoned)", "quorate forensics");

        node.lose("bob");
        node.progress = Progress.STALLED;
        assertThat(node.found("no_quorum", "removed", "missing")).contains("start bob, dave");
    }

    @Test
    void floodsClocksAndLostReputationAreBlamedOnTheirValidators() {
        node.floods.put("bob", 22_500L);
        node.clocks.put("dave", Duration.ofMillis(5_012));
        node.clockOffset = Duration.ofSeconds(-3);
        node.accounts.put(JudgedNode.key("charlie"), JudgedNode.ACCOUNT.with(new ValidatorScore(9_600, 10_000)));

        assertThat(node.found("flooding", "clock", "clock", "inactive"))
                .contains("bob sends 22500 signatures", "or forwards a flood", "only if it is faulty", "peers ban bob")
                .contains("dave is 5.0 s ahead of most validators => synchronise the clock of dave")
                .contains("this machine is 3.0 s behind most validators")
                .contains("charlie missed too many proposals", "(reputation 96%)");
    }

    @Test
    void aMemberThatIsCostlyThrottledFaultyOrIsolatedIsNamed() {
        node.offenders.add(new Offenders.Offender(
                "mallory",
                new TreeSet<>(List.of("admission_time", "execution_time", "peer_frames")),
                new TreeSet<>(List.of("malformed"))));
        node.isolated.add(new Isolated("acme", List.of("dice")));

        assertThat(node.found("faulty", "throttled", "costly", "isolated"))
                .contains(
                        "mallory sent invalid content in the last minute: malformed => notify the operators of mallory",
                        "mallory exceeded its share of admission_time, peer_frames in",
                        "mallory made calls that took far longer",
                        "ask member acme to stop its calls of module dice");
    }

    @Test
    void aNodeThatIsStuckInAModuleGivesNoOtherAdviceOnItsStall() {
        node.progress = Progress.STALLED;
        node.warnings.add(FindingCode.STUCK.found("in dice", "fix dice"));

        assertThat(node.found("stuck", "stalled")).containsOnlyOnce(" => ").contains("fix dice");
    }

    @Test
    void aFullLinkIsReportedWithItsSpeed() {
        node.congestion = Optional.of(new UplinkGauge.Congestion(46.6, OptionalInt.empty()));
        assertThat(node.found("uplink")).contains("is full at about 47 Mbit/s => set --uplink to what the link sends");

        node.congestion = Optional.of(new UplinkGauge.Congestion(46.6, OptionalInt.of(50)));
        assertThat(node.found("uplink")).contains("is full at about 47 Mbit/s => raise --uplink if");

        node.congestion = Optional.of(new UplinkGauge.Congestion(46.6, OptionalInt.of(100)));
        assertThat(node.found("uplink")).contains("which is slower than --uplink 100");
    }

    @Test
    void delaysBeyondDeltaAreNamedWithTheDeltaThatSuitsThem() {
        node.roundTrip = Optional.of(Duration.ofMillis(500));
        node.found();

        node.roundTrip = Optional.of(Duration.ofMillis(620));
        assertThat(node.found("delta"))
                .contains("a quorum takes 620 ms", "Delta of 250 ms allows for 500", "raise Delta to at least 620 ms");
    }

    @Test
    void whatRunsOutOrExpiresIsNamedWithItsRemedy() {
        node.headroom.add(Headroom.of("a", "a list", 100, 100, "places", "nothing"));
        node.headroom.add(Headroom.of("b", "a quota", 10, 100, "keys", "raise it"));
        node.headroom.add(Headroom.of("c", "a budget", 0, 100, "bytes", "write less"));
        CertificateStatus.Limit limit = new CertificateStatus.Limit(Instant.EPOCH, "the TLS certificate");
        node.certificate = Optional.of(new CertificateStatus(limit, limit, false));

        assertThat(node.found("exhausted", "low", "certificate"))
                .contains("bytes left => write less", "keys left => raise it", "=> renew the TLS certificate");
    }

    @Test
    void databaseDamageIsReportedEvenWhileBlocksAreFinalized() {
        node.disk = new DiskHealth(Optional.empty(), List.of(new DatabaseDamage("7.sst", "bad checksum", true)));

        assertThat(node.found("damaged")).contains("replace db");
        assertThat(node.findings().summary()).isEqualTo("This node's database is damaged");
    }

    @Test
    void aNodeThatWaitsForItsDiskBlamesNobodyElse() {
        node.progress = Progress.DISK_STALLED;
        node.disk = new DiskHealth(
                Optional.of(new DiskHealth.Stall("the database", Duration.ofSeconds(30), Optional.empty())), List.of());
        node.lose("bob", "dave");

        assertThat(node.found("disk_stall")).contains("=> check the disk");
    }

    @ParameterizedTest
    @CsvSource({
        "STOPPED, stopped, run quorate diagnose against a running node",
        "STARTING, starting, wait for the node to catch up",
        "CATCHING_UP, catching_up, wait for the node to catch up",
        "BEHIND, behind, wait for the node to catch up",
        "LEFT_BEHIND, left_behind, use a snapshot",
        "UPGRADE_REQUIRED, upgrade, install the upgrade"
    })
    void aNodeWithAnOldStateBlamesNobodyElse(Progress progress, String code, String remedy) {
        node.progress = progress;
        node.syncTarget = Optional.of(900L);
        node.lose("bob", "dave");

        assertThat(node.found(code)).contains("=> " + remedy);
    }

    @Test
    void aNodeThatRefusesCallsBecauseItLagsIsNotReady() {
        node.lag = Lag.BEHIND;

        assertThat(node.health().notReady()).map(Finding::code).contains(FindingCode.CATCHING_UP);
        assertThat(node.health().unhealthy()).isEmpty();
    }

    @Test
    void aNodeThatHasJustStartedOnlyHasToWait() {
        node.progress = Progress.STARTING;

        assertThat(node.found("starting")).endsWith("=> retry in a few seconds");
    }

    @Test
    void aBlockIsLateFiveSecondsAfterTheBlockInterval() {
        node.now = Instant.ofEpochSecond(5).plus(HealthFixture.GENESIS.blockInterval());
        node.found();

        node.now = node.now.plusSeconds(1);
        assertThat(node.found("delayed")).contains("waits for a proposal of bob");
    }

    @Test
    void withoutAQuorumTheMissingValidatorsAndPowerAreNamed() {
        node.progress = Progress.STALLED;
        node.lose("bob", "charlie");
        assertThat(node.found("no_quorum", "missing"))
                .contains("67 more voting power", "start bob, charlie,")
                .doesNotContain("before another");

        node.lose("dave");
        assertThat(node.found("no_quorum", "missing")).contains("--bootnodes");
    }

    @ParameterizedTest
    @CsvSource({
        "JAILED, was slashed and jailed for an invalid proposal",
        "TOMBSTONED, was slashed and jailed permanently (tombstoned) for conflicting votes",
        "EXPELLED, was expelled by a proposal"
    })
    void aRemovedValidatorIsNamedWithTheReasonThatTheChainRecords(ValidatorStatus status, String reason) {
        node.accounts.put(JudgedNode.key("dave"), JudgedNode.ACCOUNT.with(status));

        assertThat(node.found("removed")).startsWith("dave " + reason + ", and leaves");
        assertThat(node.findings().all().get(0).members()).containsExactly("dave");
    }

    @Test
    void theChainHasHaltedOnlyIfTheValidatorsOutOfReachAreNoQuorum() {
        node.progress = Progress.STALLED;
        node.lose("charlie", "dave");
        assertThat(node.findings().summary()).isEqualTo("The chain has halted");
        assertThat(node.findings().all().get(0).members()).containsExactly("charlie", "dave");

        node.syncTarget = Optional.of(900L);
        assertThat(node.findings().summary()).isEqualTo("No quorum is in reach of this node");

        node.syncTarget = Optional.empty();
        node.lose("bob");
        assertThat(node.findings().summary()).isEqualTo("No quorum is in reach of this node");
        assertThat(node.found("no_quorum", "missing")).doesNotContain("halted");
    }

    @Test
    void theRemedyForAStallWithAQuorumDependsOnWhatTheNodeWaitsFor() {
        node.progress = Progress.STALLED;
        assertThat(node.found("stalled")).contains("check their logs", "just started and is not signing yet");

        node.signing = NodeSigning.DOPPELGANGER_CHECK;
        assertThat(node.found("stalled", "key_check")).contains("=> retry in a minute");

        node.syncTarget = Optional.of(900L);
        assertThat(node.found("stalled", "key_check")).contains("if this persists, connect this node to an archive");
    }

    @Test
    void onlyAStuckNodeSaysWhichBlocksItLacksAndWhomItHasAsked() {
        node.missingBlocks.add(new MissingBlock(Optional.empty(), List.of("bob", "the public")));
        node.missingBlocks.add(new MissingBlock(Optional.of(new BlockId(Hash.ZERO)), List.of()));
        node.found();

        node.progress = Progress.STALLED;
        assertThat(node.found("stalled", "lacks_block", "lacks_block"))
                .contains(
                        "lacks block 7, and has asked bob, the public",
                        Hash.ZERO.toHex() + ", and has had no peer to ask");
    }

    @ParameterizedTest
    @CsvSource({
        "NOT_A_MEMBER, no member",
        "KEY_REVOKED, expelled",
        "CHAIN, different chains",
        "VERSION, versions",
        "BANNED, banned"
    })
    void aRefusalIsCriticalOnlyForANodeThatIsCutOff(ConnectionRefusal.Cause cause, String why) {
        node.refusals.add(new ReceivedRefusals.Refused("bob", ConnectionRefusal.of(cause)));
        node.found("declined");
        node.progress = Progress.STALLED;
        node.found("stalled", "declined");

        node.lose("bob", "charlie", "dave");
        assertThat(node.found("refused", "no_quorum"))
                .contains("refused by bob: ", why)
                .doesNotContain("=> start");
        assertThat(node.findings().summary()).isEqualTo("Peers refuse this node");
    }
}
