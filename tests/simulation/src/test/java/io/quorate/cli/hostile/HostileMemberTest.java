package io.quorate.cli.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.cli.CommandResult;
import io.quorate.cli.hostile.Attack.Delivery;
import io.quorate.cli.hostile.Attack.Manner;
import io.quorate.cli.hostile.Attacker.Role;
import io.quorate.cli.hostile.Sabotage.Tactic;
import io.quorate.client.QuorateClient;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestMember;
import io.quorate.node.config.Chains;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Staking;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * One member, with all the keys that it can give itself, attacks the honest validators over their peer ports. It can
 * neither halt the chain nor fill the disks (threat-model.md).
 *
 * <p>The three tests of all kinds are broad, and run each attack only until one honest write through each node is
 * final. The system property {@code hostile.writes} raises that number, and {@code hostile.kinds} selects kinds by a
 * regular expression. The other tests sustain attacks that once succeeded.
 */
class HostileMemberTest extends AttackFixture {
    private static final int WRITES_PER_KIND = Integer.getInteger("hostile.writes", 1);
    private static final Pattern KINDS = Pattern.compile(System.getProperty("hostile.kinds", ""));

    private static final TestMember MALLORY = TestMember.of("mallory", 16);

    private static final int BLOCK_BYTES = 256 * 1024;
    private static final long SMALL_BUDGET = 256 * 1024;
    private static final long LARGE_BUDGET = 1L << 30;

    /**
     * Owner requests have a balance of their own, which has this size for a small budget (ledger.md, Storage budget).
     */
    private static final long GOVERNANCE_BALANCE = 256 * 1024;

    /** A view has at most twelve votes, and each of three peers may send its three certificates of three signatures. */
    private static final int MAX_SIGNATURES_PER_VIEW = 12 + 27;

    /** What one greedy peer gets beyond the rate is less than this: a burst of 40 ms, and the block that overdraws it. */
    private static final long SERVING_BURST_BYTES = 256 << 10;

    private Attacks attacks;
    private final List<Flood> floods = new ArrayList<>();

    @ParameterizedTest
    @EnumSource(Role.class)
    void everyMessageAndOperationKindHasAnAttack(Role role) {
        try (Attacker idle =
                new Attacker(Chains.load("local"), MALLORY, role, QuorateClient.at("http://127.0.0.1:1"))) {
            assertThat(Attacks.of(idle).byKind().keySet()).containsExactlyInAnyOrderElementsOf(Attacks.kinds());
        }
    }

    /** The budget is large, so that the transactions of every kind execute. */
    @Test
    @Tag("nightly-attacks")
    void noAttackByAMemberWithoutStakeHarmsTheChain() throws Exception {
        start(Role.MEMBER, LARGE_BUDGET);

        attackWithEveryKind(32, Transaction.MAX_BYTES);

        assertThat(storedBytes()).isPositive();
        cluster.expel(MALLORY.name());
    }

    /** The budget is small, so that a kind of transaction that does not spend from it shows. */
    @Test
    @Tag("full")
    void noAttackByAValidatorHarmsTheChainOrExceedsItsBudget() throws Exception {
        start(Role.VALIDATOR, SMALL_BUDGET);

        attackWithEveryKind(Long.MAX_VALUE, Long.MAX_VALUE);

        assertThat(storedBytes()).isBetween(1L, withOvershoot(SMALL_BUDGET) + withOvershoot(GOVERNANCE_BALANCE));
        cluster.expel(MALLORY.name());
    }

    @Test
    @Tag("nightly-attacks")
    void noAttackByAnExpelledValidatorHarmsTheChainOrStoresAnything() throws Exception {
        start(Role.EXPELLED, LARGE_BUDGET);

        attackWithEveryKind(Long.MAX_VALUE, Long.MAX_VALUE);

        assertThat(storedBytes()).isZero();
    }

    @Test
    @Tag("full")
    void changesOfAMembersPeerRecordsDoNotMakeHonestNodesBanEachOther() throws Exception {
        start(Role.MEMBER, LARGE_BUDGET);

        changePeerRecords();

        assertDiagnoseNamesTheAttackerDuring(attacks.get("peer.Peers.records", Manner.RELAYED));
        cluster.expel(MALLORY.name());
    }

    @Test
    @Tag("nightly-attacks")
    void changesOfAnExpelledValidatorsPeerRecordsDoNotMakeHonestNodesBanEachOther() throws Exception {
        start(Role.EXPELLED, LARGE_BUDGET);

        changePeerRecords();
    }

    /** Two node keys each send 127 valid changes of their own record to a validator: twice, and to two validators. */
    private void changePeerRecords() throws Exception {
        Attack changes = attacks.get("peer.Peers.records", Manner.RELAYED);
        for (String victim : List.of("alice", "alice", "bob", "bob")) {
            cluster.awaitConnected();
            for (int key = 0; key < 2; key++) {
                floods.add(attacker.flood(changes, cluster.node(victim).address(), 127, Long.MAX_VALUE));
            }
            judge.await("all changes are sent", () -> floods.stream().allMatch(Flood::isExhausted));
            for (Flood flood : floods) {
                judge.awaitRead(flood, Flood.Sent::allBytes);
            }
            assertChainIsUnharmed(2);
            stopFloods();
        }
    }

    @Test
    @Tag("nightly-attacks")
    void transactionsThatHonestNodesForwardDoNotMakeThemPenalizeEachOther() throws Exception {
        start(Role.MEMBER, LARGE_BUDGET);

        Attack oneInEachMessage = attacks.get("wire.Envelope.transactions", Manner.RELAYED);
        for (String victim : List.of("alice", "alice", "bob", "bob")) {
            floods.add(attacker.flood(oneInEachMessage, cluster.node(victim).address()));
        }
        judge.awaitFirstItemsRead(floods);

        assertChainIsUnharmed(10);
    }

    /**
     * Whether the attacker is also named depends on the machine: a busy one cannot spend even a member's share of time.
     */
    @Test
    @Tag("nightly-attacks")
    void oneCostlyTransactionThatIsRepeatedDoesNotDelayVotes() throws Exception {
        start(Role.MEMBER, LARGE_BUDGET);

        Attack repeated = new OperationAttacks(attacker).repeatedOpenings();
        for (String victim : List.of("alice", "bob")) {
            floods.add(attacker.flood(repeated, cluster.node(victim).address()));
        }
        judge.awaitFirstItemsRead(floods);

        assertChainIsUnharmed(20);
    }

    @Test
    @Tag("nightly-attacks")
    void transactionsThatFailStoreNoMoreThanTheBudget() throws Exception {
        start(Role.MEMBER, SMALL_BUDGET);

        Attack puts = new OperationAttacks(attacker).putsIntoTheNamespaceOf("bob");
        // For a second after its start, a node may not know the new member yet, and then ignores its transactions.
        for (int attempt = 0; attempt < 10 && storedBytes() < SMALL_BUDGET / 2; attempt++) {
            Flood flood = attacker.flood(puts, cluster.node("alice").address(), Long.MAX_VALUE, 16 * SMALL_BUDGET);
            floods.add(flood);
            judge.await("all transactions are sent", flood::isExhausted);
            judge.awaitRead(flood, Flood.Sent::allBytes);
            // Each round of writes takes at least one block, so there is room for all that was sent.
            for (int round = 0; round < 16; round++) {
                judge.assertWritesBecomeFinal();
            }
        }

        assertThat(storedBytes()).isBetween(SMALL_BUDGET / 2, withOvershoot(SMALL_BUDGET));
        assertChainIsUnharmed(1);
    }

    @Test
    @Tag("full")
    void aBannedValidatorCannotReturnWithAFreshNodeKey() throws Exception {
        start(Role.VALIDATOR, LARGE_BUDGET);
        Identity first = attacker.freshIdentity();
        try (Link link = dialAlice(first)) {
            judge.await(
                    "the attacker is connected",
                    () -> cluster.node("alice").node().peers().stream()
                            .anyMatch(peer -> peer.id().equals(first.nodeKey().peerId())));
            runOnAlice("peers ban " + first.nodeKey().peerId());
            judge.await("the connection is closed", () -> !link.isOpen());
        }

        assertAliceRefuses(attacker.freshIdentity());
        assertAliceRefuses(attacker.takeIdentity().orElseThrow());
        assertChainIsUnharmed(1);
        assertThat(runOnAlice("diagnose")).contains("quorate peers unban mallory");

        cluster.restart("alice");
        assertAliceRefuses(attacker.freshIdentity());
        assertThat(runOnAlice("peers bans")).contains("mallory");

        runOnAlice("peers unban mallory");
        try (Link link = dialAlice(attacker.freshIdentity())) {
            assertThat(link.verdict()).isCompletedWithValue(true);
        }
    }

    /** Connects, and waits until the node has accepted or refused the hello. */
    private Link dialAlice(Identity identity) throws Exception {
        Link link = attacker.dial(identity, cluster.node("alice").address());
        link.send(attacker.handshake(identity));
        judge.await("alice has answered the hello", link.verdict()::isDone);
        return link;
    }

    private void assertAliceRefuses(Identity identity) throws Exception {
        try (Link link = dialAlice(identity)) {
            assertThat(link.verdict())
                    .as("whether alice accepts the banned member")
                    .isCompletedWithValue(false);
            assertThat(link.refusal()).startsWith("banned for");
        }
    }

    private String runOnAlice(String command) {
        CommandResult result =
                CommandResult.of((command + " --rpc " + cluster.node("alice").rpcUrl()).split(" "));
        assertThat(result.status()).as(result.toString()).isZero();
        return result.out();
    }

    /** The attacker does not vote, so each write needs the votes of all nodes that get the unwanted blocks. */
    @Test
    @Tag("full")
    void blocksThatNobodyWantedCostNoSignatureCheckBeforeHonestWritesAreFinal() throws Exception {
        startSabotage(threeOfFourValidators().genesis(json -> json.put("blockInterval", "1s")));
        ClusterNode victim = cluster.node("alice");
        sabotage.use(Tactic.SERVE_UNWANTED_BLOCKS, Tactic.WITHHOLD_FROM_NEXT_LEADER, Tactic.ABSTAIN);

        judge.await(
                "the attack is under way",
                () -> sabotage.unwantedBlocksSentTo(victim) >= 10 && sabotage.withheldProposals() >= 2);
        assertChainIsUnharmed(5);

        // Without the rule, the first unwanted block alone would cost ten times what is allowed here for the writes and
        // the start.
        assertThat(victim.metric("signature_verifications_total").orElseThrow())
                .as("the signatures that the victim has verified")
                .isLessThan(Sabotage.UNWANTED_TRANSACTIONS / 10.0
                        + MAX_SIGNATURES_PER_VIEW
                                * victim.metric("consensus_rounds_started_total")
                                        .orElseThrow());
    }

    /** An epoch is long enough for a validator to lose reputation even if each of its turns ends by a timeout. */
    @Test
    @Tag("nightly-attacks")
    void withheldAndUnwantedBlocksLowerNoHonestValidatorsReputation() throws Exception {
        startSabotage(threeOfFourValidators()
                .genesis(json -> json.put("blockInterval", "50ms").put("epochDuration", "20s")));
        sabotage.use(Tactic.SERVE_UNWANTED_BLOCKS, Tactic.WITHHOLD_FROM_NEXT_LEADER);
        judge.await("a block is withheld", () -> sabotage.withheldProposals() > 0);
        QuorateClient client = QuorateClient.at(cluster.node("alice").rpcUrl());

        cluster.awaitBlocks(1);
        cluster.awaitNextEpoch();
        assertThat(client.call("consensus.validators", Json.object(), Validators.class)
                        .validators())
                .filteredOn(line -> !line.publicKey().equals(MALLORY.consensus().publicKey()))
                .hasSize(3)
                .allSatisfy(line -> assertThat(line.stake().reputation()).contains(Staking.WHOLE));
        assertChainIsUnharmed(1);
    }

    /** The block interval is so long that a view which waits for it cannot be mistaken for one on a busy machine. */
    @Test
    @Tag("full")
    void aWriteStartsTheTimerOfALeaderThatHoldsItsView() throws Exception {
        startSabotage(threeOfFourValidators()
                .genesis(json -> json.put("delta", "250ms").put("blockInterval", "1m")));
        ClusterNode alice = cluster.node("alice");
        Height first = alice.head().height();

        sabotage.use(Tactic.HOLD_OWN_VIEWS);
        // Each round of writes takes a view, so the attacker leads at least one of them.
        assertChainIsUnharmed(8);
        List<BlockHeader> headers = headersFrom(alice, first);
        for (int i = 1; i < headers.size(); i++) {
            assertThat(headers.get(i).time())
                    .as("no view has waited for the block interval")
                    .isLessThan(headers.get(i - 1).time().plus(cluster.genesis().blockInterval()));
        }
    }

    private static List<BlockHeader> headersFrom(ClusterNode node, Height first) {
        return LongStream.rangeClosed(first.number(), node.head().height().number())
                .mapToObj(height ->
                        node.node().blocks().header(new Height(height)).orElseThrow())
                .toList();
    }

    /** A slow machine only raises the bound. */
    @Test
    @Tag("full")
    void requestsForRangesDrawNoMoreThanThreeQuartersOfTheUplink() throws Exception {
        long bytesPerSecond = 16_000_000 / Byte.SIZE * 3 / 4;
        startSabotage(threeOfFourValidators().setting("uplink", "16"));
        ClusterNode victim = cluster.node("alice");
        Height large =
                cluster.succeed(victim.write("large", "x".repeat(32_000))).height();
        cluster.awaitBlocks(1);

        long begin = System.nanoTime();
        sabotage.use(Tactic.REQUEST_RANGES);
        judge.await("the burst is far exceeded", () -> {
            sabotage.requestRange(victim.node().peerId(), large);
            return sabotage.bytesServedBy(victim) > 16 * SERVING_BURST_BYTES;
        });
        assertChainIsUnharmed(3);

        assertThat(sabotage.bytesServedBy(victim))
                .as("the bytes that the victim has served")
                .isLessThanOrEqualTo(SERVING_BURST_BYTES
                        + bytesPerSecond
                                * Duration.ofNanos(System.nanoTime() - begin).toMillis()
                                / 1_000);
    }

    /** Describes three honest validators, and a hostile one with the same power. */
    private InProcessCluster.Builder threeOfFourValidators() {
        return InProcessCluster.in(directory)
                .validators("alice", "bob", "carol")
                .absentValidator(MALLORY, 100);
    }

    /**
     * Starts all four, and causes the first block by a write, so that the test does not wait for the block interval.
     */
    private void startSabotage(InProcessCluster.Builder builder) throws Exception {
        cluster = builder.prepare();
        List.of("alice", "bob", "carol").forEach(cluster::start);
        ClusterNode alice = cluster.node("alice");
        attacker = new Attacker(cluster.genesis(), MALLORY, Role.VALIDATOR, QuorateClient.at(alice.rpcUrl()));
        judge = new Judge(cluster, MALLORY.name());
        sabotage = Sabotage.start(cluster, attacker);
        judge.await(
                "all four are connected",
                () -> cluster.nodes().stream()
                        .allMatch(node -> node.node().peers().size() == 3));
        cluster.write("alice", "first");
    }

    /**
     * Starts four honest validators, and gives the attacker its role. A hostile validator has a small stake, and an
     * epoch that outlasts the test, so that neither evidence nor its expulsion takes its key out of the set.
     */
    private void start(Role role, long budget) throws Exception {
        InProcessCluster.Builder builder = honestValidators(BLOCK_BYTES, budget).setting("snapshot-interval", "10");
        if (role != Role.MEMBER) {
            builder.absentValidator(MALLORY, 10);
        }
        start(builder, MALLORY, role);
        attacks = Attacks.of(attacker);
        if (role != Role.EXPELLED) {
            attacker.prepare();
        }
    }

    /**
     * Runs the attacks on one kind after another. Those on a kind run at the same time against three nodes. The fourth
     * has no connection to the attacker, so the others relay to it.
     *
     * @param maxTransactions limits the items of each attack whose transactions blocks may include; likewise
     *     {@code maxBytes}
     */
    private void attackWithEveryKind(long maxTransactions, long maxBytes) throws Exception {
        List<ClusterNode> nodes = new ArrayList<>(cluster.nodes());
        for (Map.Entry<String, List<Attack>> kind : attacks.byKind().entrySet()) {
            if (!KINDS.matcher(kind.getKey()).find()) {
                continue;
            }
            Collections.rotate(nodes, 1);
            for (Attack attack : kind.getValue()) {
                Multiaddr victim = nodes.get(floods.size() % (nodes.size() - 1)).address();
                floods.add(
                        attack.delivery() == Delivery.CHAIN
                                ? attacker.flood(attack, victim, maxTransactions, maxBytes)
                                : attacker.flood(attack, victim));
            }
            try {
                judge.awaitFirstItemsRead(floods);
                assertChainIsUnharmed(WRITES_PER_KIND);
            } catch (AssertionError e) {
                throw new AssertionError(e.getMessage() + "\nduring " + floods, e);
            }
            stopFloods();
        }
        assertDiagnoseNamesTheAttackerDuring(attacks.get("wire.Envelope.vote", Manner.REFUSED));
        cluster.assertSameChain();
    }

    /** A node reports only the last minute, so the attack goes on while it is asked. */
    private void assertDiagnoseNamesTheAttackerDuring(Attack attack) throws InterruptedException {
        ClusterNode victim = cluster.node("carol");
        floods.add(attacker.flood(attack, victim.address()));
        judge.assertDiagnoseNamesTheAttacker(victim);
        stopFloods();
    }

    private void assertChainIsUnharmed(int writes) throws Exception {
        for (int round = 0; round < writes; round++) {
            judge.assertWritesBecomeFinal();
            judge.assertNoHonestNodeIsPenalized();
        }
        judge.assertVotesWaitedForOneBulkStepAtMost();
    }

    /** The bytes of the attacker's transactions and their results in the final blocks. */
    private long storedBytes() {
        return Judge.storedBytes(
                cluster.node("dave"),
                Set.of(MALLORY.operator().publicKey(), attacker.instanceKey().publicKey()));
    }

    /** A balance may be overdrawn by one block. In the minutes of a test it refills by less than a hundredth. */
    private static long withOvershoot(long balance) {
        return balance + balance / 100 + BLOCK_BYTES;
    }

    @AfterEach
    void stopFloods() {
        floods.forEach(Flood::close);
        floods.clear();
    }
}
