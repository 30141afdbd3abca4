package io.quorate.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import io.quorate.simulator.SampleSize;
import io.quorate.simulator.module.ModuleSetup;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.scheme.SimulatedScheme;
import io.quorate.simulator.time.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The chain continues while its validator set changes: consensus.md, Epochs, and validators.md, Change. */
@Tag("simulation")
@Tag("full")
class EpochChangeTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    /**
     * Seven validators become three, then seven again, then four others. Their order changes too, so that an index
     * means another validator.
     */
    private static final NavigableMap<Long, List<Integer>> SEVEN_THREE_SEVEN_FOUR = new TreeMap<>(Map.of(
            1L, List.of(0, 1, 2, 3, 4, 5, 6),
            2L, List.of(0, 1, 2),
            3L, List.of(0, 1, 2, 3),
            4L, List.of(4, 3, 2, 1, 0),
            5L, List.of(0, 6, 1, 5, 2, 4, 3),
            7L, List.of(6, 5, 4, 3, 2),
            8L, List.of(3, 4, 5, 6)));

    /** The ledger, with validator sets that the test chooses. They may change faster than the ledger allows. */
    private static final class ChosenSets extends SharedGenesis {
        private final NavigableMap<Long, List<Integer>> members;
        private final ValidatorKeys keys;

        ChosenSets(Application ledger, ValidatorKeys keys, NavigableMap<Long, List<Integer>> members) {
            super(ledger, keys.genesis());
            this.keys = keys;
            this.members = members;
        }

        @Override
        public Outcome execute(MerkleState parent, BlockContext context, List<Transaction> transactions) {
            Outcome outcome = super.execute(parent, context, transactions);
            return context.lastOfEpoch() && outcome instanceof Execution done
                    ? new Execution(
                            done.stateRoot(),
                            done.changes(),
                            done.results(),
                            done.events(),
                            set(context.epoch().next()),
                            done.work())
                    : outcome;
        }

        @Override
        public Outcome propose(
                MerkleState parent, BlockContext context, List<Transaction> transactions, LongSupplier workPerSource) {
            return execute(parent, context, transactions);
        }

        /** Each member has a power of 1 + its number. */
        private ValidatorSet set(Epoch epoch) {
            return ValidatorSet.of(members.floorEntry(epoch.number()).getValue().stream()
                    .map(member -> new Validator(
                            keys.of(member).first().publicKey(), new VotingPower(1 + member), 1 + 2L * member))
                    .toList());
        }
    }

    private static Cluster cluster(long seed, double loss, NavigableMap<Long, List<Integer>> members) {
        long[] powers =
                members.floorEntry(1L).getValue().stream().mapToLong(node -> 1).toArray();
        Scenario scenario = Cluster.scenario(seed, "1..5ms", loss, 5_000, powers);
        SimulatedScheme scheme = new SimulatedScheme(seed);
        ValidatorKeys keys = new ValidatorKeys(scenario, scheme, scheme, ModuleSetup.PLATFORM.specs());
        return new Cluster(scenario, ledger -> new ChosenSets(ledger, keys, members));
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, SampleSize.of(1));
    }

    private static boolean isMember(int node, long epoch) {
        return SEVEN_THREE_SEVEN_FOUR.floorEntry(epoch).getValue().contains(node);
    }

    private static Set<Long> votedIn(Cluster cluster, int node) {
        return cluster.votes(node).stream()
                .map(vote -> vote.round().epoch().number())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void sevenValidatorsBecomeThreeAndSevenAndFourWithoutStopping(long seed) {
        Cluster cluster = cluster(seed, 0, SEVEN_THREE_SEVEN_FOUR).startAll();

        cluster.runUntil(LONG, () -> cluster.lowestEpoch() >= 10);

        for (int node = 0; node < 7; node++) {
            int member = node;
            assertThat(votedIn(cluster, node).stream().filter(epoch -> epoch < 10))
                    .as("seed %d: node %d votes in exactly the epochs it is a member of", seed, node)
                    .containsExactlyElementsOf(LongStream.range(1, 10)
                            .filter(epoch -> isMember(member, epoch))
                            .boxed()
                            .toList());
        }
        assertThat(cluster.lowestHeight()).as("seed %d", seed).isGreaterThanOrEqualTo(9 * 4);
    }

    /** validators.md, Keys: the node holds both keys, and votes with the one that the set names. */
    @Test
    void aValidatorReplacesItsKeyWithoutMissingAView() {
        Cluster cluster = new Cluster(9, 1, 1, 1, 1).startAll();
        cluster.runUntil(LONG, () -> cluster.lowestHeight() >= 2);
        PublicKey later = cluster.world.keys().of(3).later().publicKey();

        cluster.node(3).keys().holdLaterKey();
        cluster.world.operators().rotate(3);
        cluster.runUntil(LONG, () -> cluster.lowestEpoch() >= 3);

        assertThat(cluster.node(0).set(new Epoch(1)).orElseThrow().indexOf(later))
                .isEmpty();
        assertThat(cluster.node(0).set(new Epoch(2)).orElseThrow().indexOf(later))
                .isPresent();
        assertThat(finalized(cluster, 3)).hasSizeGreaterThan(30).isEqualTo(finalized(cluster, 0));
    }

    /** signatures.md, Move a running chain to another scheme. */
    @Test
    void aRunningChainMovesToAnotherScheme() {
        Scenario scenario = Cluster.scenario(9, "1..5ms", 0, 5_000, 1, 1, 1, 1).withScheme("ed25519,ed25519+ml-dsa-65");
        Cluster cluster = new Cluster(scenario, ledger -> ledger).startAll();
        cluster.runUntil(LONG, () -> cluster.lowestHeight() >= 2);

        for (int node = 0; node < 4; node++) {
            cluster.node(node).keys().holdLaterKey();
            cluster.world.operators().rotate(node);
        }
        cluster.runUntil(LONG, () -> cluster.lowestEpoch() >= 4);

        assertThat(keyLengths(cluster, 1)).containsExactly(32, 32, 32, 32);
        assertThat(keyLengths(cluster, 3)).containsExactly(1984, 1984, 1984, 1984);
        assertThat(finalized(cluster, 3)).hasSizeGreaterThan(6).isEqualTo(finalized(cluster, 0));
    }

    private static List<Integer> keyLengths(Cluster cluster, long epoch) {
        return cluster.node(0).set(new Epoch(epoch)).orElseThrow().validators().stream()
                .map(validator -> validator.key().length())
                .toList();
    }

    /** The rounds of the first two epochs in which a node voted to finalize. */
    private static Set<Round> finalized(Cluster cluster, int node) {
        return cluster.votes(node).stream()
                .filter(vote -> vote.kind() == VoteKind.FINALIZE)
                .map(VoteSubject::round)
                .filter(round -> round.epoch().number() <= 2)
                .filter(round -> !round.isAfter(lastRound(cluster, round.epoch())))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The round that ended an epoch. Only nodes that learn this late vote in a further one. */
    private static Round lastRound(Cluster cluster, Epoch epoch) {
        BlockStore store = cluster.node(0).store();
        return store.finalization(store.epoch(epoch.next()).orElseThrow().height())
                .orElseThrow()
                .round();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void setsChangeDespiteMessageLossAndCrashes(long seed) {
        Cluster cluster = cluster(seed, 0.05, SEVEN_THREE_SEVEN_FOUR).startAll();
        SeededRandom random = SeededRandom.of(seed, "crashes");

        for (int i = 0; i < 30; i++) {
            int victim = random.below(7);
            cluster.stop(victim);
            cluster.runFor(Duration.ofMillis(900));
            cluster.start(victim);
            cluster.runFor(Duration.ofMillis(600));
        }

        cluster.runUntil(LONG, () -> cluster.lowestEpoch() >= 10);
    }

    @Test
    void allSetsWithinTheEvidenceWindowAreKnown() {
        Cluster cluster = new Cluster(Cluster.scenario(1, "1..5ms", 0, 1_000, 1, 1, 1, 1)).startAll();
        cluster.runUntil(LONG, () -> cluster.lowestEpoch() >= 67);
        assertThat(cluster.replica(0).epochSets().get(new Epoch(1))).isPresent();

        cluster.stop(0);
        cluster.start(0);

        assertThat(cluster.replica(0).epochSets().get(new Epoch(1)))
                .as("restarted")
                .isPresent();
    }

    @Test
    void aLateNodeSyncsAndVotesFromItsFirstEpochOn() {
        Cluster cluster = cluster(
                5, 0, new TreeMap<>(Map.of(1L, List.of(0, 1, 2, 3), 2L, List.of(0, 1, 2), 6L, List.of(0, 3, 1, 2))));
        cluster.start(0, 1, 2);
        cluster.runUntil(LONG, () -> cluster.lowestEpoch() >= 4);

        cluster.start(3);
        cluster.runUntil(LONG, () -> cluster.lowestEpoch() >= 8);

        assertThat(votedIn(cluster, 3)).startsWith(6L);
    }

    @Test
    void aNodeAwayForManyEpochsLearnsTheChangedSets() {
        Cluster cluster = cluster(11, 0, SEVEN_THREE_SEVEN_FOUR).startAll();
        cluster.runUntil(LONG, () -> cluster.lowestEpoch() >= 3);
        cluster.stop(5);
        cluster.runUntil(LONG, () -> cluster.lowestEpoch() >= 9);

        cluster.start(5);

        cluster.runUntil(Duration.ofMinutes(1), () -> cluster.lowestEpoch() >= 11);
        assertThat(votedIn(cluster, 5)).contains(10L);
    }

    /** The new set has only new members, and only former members hold the finalization that starts its epoch. */
    @Test
    void formerMembersServeTheLastFinalizationToANewSet() {
        Cluster cluster = cluster(
                7, 0, new TreeMap<>(Map.of(1L, List.of(0, 1, 2, 3, 4, 5), 2L, List.of(0, 1, 2), 3L, List.of(5, 4, 3))));
        cluster.startAll();
        cluster.runUntil(LONG, () -> cluster.lowestEpoch() == 2);
        cluster.runFor(Duration.ofSeconds(1));
        // The new members don't receive the finalization of the last block.
        cluster.separate(3, 4, 5);
        cluster.runUntil(
                LONG,
                () -> cluster.replica(0).epochSets().latest().number() == 3
                        && cluster.replica(1).epochSets().latest().number() == 3
                        && cluster.replica(2).epochSets().latest().number() == 3);
        cluster.stop(1, 2);

        cluster.world.network().heal();

        cluster.runUntil(LONG, () -> cluster.lowestEpoch() >= 5);
        assertThat(votedIn(cluster, 0)).doesNotContain(3L, 4L);
    }
}
