package io.quorate.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import com.google.protobuf.UInt64Value;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.ReadContext;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.mempool.DivergenceIsolation;
import io.quorate.protocol.mempool.DivergenceIsolation.Isolated;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.simulator.SampleSize;
import io.quorate.simulator.module.ModuleSetup;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Motion;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.scheme.MemberKeys;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** consensus.md, Isolation: a module whose results differ between the nodes delays only those who call it. */
@Tag("simulation")
@Tag("full")
class DisagreementTest {
    private static final String MODULE = "stopwatch";
    private static final Empty EMPTY = Empty.getDefaultInstance();
    private static final Operation CALL = Operation.of(MODULE, EMPTY);
    private static final Duration BLOCK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration SOON = Duration.ofSeconds(3);
    private static final Isolated FIRST_MEMBER = new Isolated("node-0", List.of(MODULE));

    private Cluster cluster;
    private long executions;
    /** The result of a call. Like a clock, it is another one at each execution. */
    private LongSupplier result = () -> executions++;

    private final class Stopwatch implements ChainModule<Empty, Empty, UInt64Value, Empty> {
        @Override
        public ModuleSchema<Empty, Empty, UInt64Value, Empty> schema() {
            return ModuleSchema.of(MODULE, 1, EMPTY, EMPTY, UInt64Value.getDefaultInstance(), EMPTY);
        }

        @Override
        public UInt64Value execute(CallContext context, Empty call) {
            return UInt64Value.of(result.getAsLong());
        }

        @Override
        public Message query(ReadContext context, Empty request) {
            return EMPTY;
        }
    }

    /** Starts a chain of members, each of which has a validator. */
    private void start(long seed, int members, ByzantineValidator... byzantine) {
        Scenario scenario = new Scenario(
                seed,
                Collections.nCopies(members, 100L),
                List.of(byzantine),
                Conditions.healthy(Delays.parse("5..20ms")),
                List.of(),
                new ChainSettings(250, BLOCK_INTERVAL.toMillis(), 20_000),
                new ClientLoad(false, 0),
                0);
        ModuleSetup platform = ModuleSetup.PLATFORM;
        ModuleSetup modules = new ModuleSetup(
                platform.builtIn(),
                platform.plugins(),
                Stream.concat(
                                platform.specs().stream(),
                                Stream.of(new Stopwatch().schema().spec(EMPTY)))
                        .toList(),
                List.of(new Stopwatch()),
                platform.workload(),
                platform.invariant(),
                platform.outcomes(),
                platform.errors());
        cluster = Cluster.withoutDeterminismCheck(scenario, modules).startAll();
        cluster.runFor(Duration.ofSeconds(3));
    }

    private MemberKeys member(int node) {
        return cluster.world.keys().member(node);
    }

    private TransactionId submit(Signer sender, Operation operation) {
        Transaction transaction = cluster.world.clients().transaction(sender, operation);
        cluster.world.clients().submit(transaction, cluster.node(1));
        return transaction.id();
    }

    private TransactionId write(int member) {
        return submit(member(member).operator(), Clients.put(member(member).name("key"), "value"));
    }

    /** The members from {@code first} on write at the same moment, and all their writes become final in time. */
    private void assertWritesBecomeFinal(int first, Duration within) {
        List<TransactionId> writes = IntStream.range(
                        first, cluster.world.scenario().nodes())
                .mapToObj(this::write)
                .toList();
        cluster.runUntil(within, () -> writes.stream().allMatch(cluster::isFinal));
    }

    private List<List<Isolated>> isolatedByEachNode() {
        return cluster.world.honest().stream()
                .map(node -> cluster.replica(node.number()).snapshot().isolated())
                .toList();
    }

    /**
     * Each validator has to lead at least six views, and a view of an idle chain takes a block interval. Leaders and
     * samples are drawn, so the time is not fixed, and grows with the number of validators.
     */
    private void awaitIsolation(Isolated expected) {
        Duration twentyViewsForEachLeader =
                BLOCK_INTERVAL.multipliedBy(20L * cluster.world.scenario().nodes());
        cluster.runUntil(
                twentyViewsForEachLeader, () -> isolatedByEachNode().stream().allMatch(List.of(expected)::equals));
    }

    static Stream<Arguments> seedsAndSizes() {
        return LongStream.rangeClosed(1, SampleSize.of(3))
                .boxed()
                .flatMap(seed -> Stream.of(Arguments.of(seed, 4), Arguments.of(seed, 7)));
    }

    @ParameterizedTest
    @MethodSource("seedsAndSizes")
    void otherMembersWritesBecomeFinalAndEveryValidatorNamesMemberAndModule(long seed, int members) {
        start(seed, members);

        TransactionId call = submit(member(0).operator(), CALL);

        for (int round = 0; round < 5; round++) {
            assertWritesBecomeFinal(1, SOON);
            assertThat(isolatedByEachNode()).allMatch(List.of(FIRST_MEMBER)::containsAll);
        }
        awaitIsolation(FIRST_MEMBER);
        assertThat(cluster.world.checker().isFinal(call)).isFalse();
        assertThat(cluster.evidenceHolders).isEmpty();
    }

    /**
     * A node executes a proposal when it receives it. Half of the validators vote for the block, which is no quorum.
     */
    @Test
    void resultThatDependsOnTheMachineCostsNoTimeouts() {
        start(1, 8);
        result = () -> cluster.lastReceiver % 2;

        submit(member(0).operator(), CALL);

        assertWritesBecomeFinal(1, SOON);
        awaitIsolation(FIRST_MEMBER);
    }

    @Test
    void lastMemberStillWritesWhileAllOthersKeepCallingTheModule() {
        start(1, 7);

        for (int round = 0; round < 5; round++) {
            IntStream.range(0, 6).forEach(caller -> submit(member(caller).operator(), CALL));
            assertWritesBecomeFinal(6, Duration.ofSeconds(5));
        }

        assertThat(isolatedByEachNode().stream().flatMap(List::stream).map(Isolated::member))
                .doesNotContain("node-6");
    }

    @Test
    void validatorThatNullifiesEveryViewFramesNobodyAndPreventsNoIsolation() {
        start(1, 4, new ByzantineValidator(3, List.of(BehaviorKind.NULLIFY)));

        submit(member(0).operator(), CALL);

        for (int round = 0; round < 5; round++) {
            assertWritesBecomeFinal(1, SOON);
            assertThat(isolatedByEachNode()).allMatch(List.of(FIRST_MEMBER)::containsAll);
        }
        awaitIsolation(FIRST_MEMBER);
    }

    @Test
    void isolatedCallCausesNoMoreBlocksThanAnIdleChainHas() {
        start(1, 4);
        submit(member(0).operator(), CALL);
        awaitIsolation(FIRST_MEMBER);
        long before = cluster.height(0);

        cluster.runFor(Duration.ofSeconds(30));

        assertThat(cluster.height(0) - before).isBetween(20L, 32L);
    }

    @Test
    void isolatedMembersTransactionsAreDelayedButNotDropped() {
        start(1, 4);
        TransactionId call = submit(member(0).operator(), CALL);
        awaitIsolation(FIRST_MEMBER);
        TransactionId write = write(0);

        result = () -> 0;

        cluster.runUntil(
                DivergenceIsolation.RETRY_INTERVAL.plus(SOON), () -> cluster.isFinal(call) && cluster.isFinal(write));
        assertThat(isolatedByEachNode()).allMatch(List::isEmpty);
    }

    @Test
    void isolatedMemberRevokesTheCallingKeyAtOnceAndThenWritesAgain() {
        start(1, 4);
        submit(member(0).spare(), CALL);
        awaitIsolation(FIRST_MEMBER);

        Agenda agenda = cluster.world.agenda();
        agenda.add(new Motion.RevokeKey(0));
        agenda.start();
        cluster.runFor(Duration.ofMillis(500));

        assertThat(new Members(cluster.node(1).store().state())
                        .sender(member(0).spare().publicKey()))
                .isInstanceOf(Sender.Revoked.class);
        TransactionId write = write(0);
        cluster.runUntil(DivergenceIsolation.RETRY_INTERVAL.plus(SOON), () -> cluster.isFinal(write));
    }
}
