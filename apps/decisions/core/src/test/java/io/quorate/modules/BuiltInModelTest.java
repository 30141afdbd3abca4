package io.quorate.modules;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.FailureCode;
import io.quorate.chain.module.Operation;
import io.quorate.modules.TopicModel.Act;
import io.quorate.modules.ballots.SealedBallot;
import io.quorate.modules.decisions.Decision.Closing;
import io.quorate.modules.decisions.Decision.Status;
import io.quorate.modules.decisions.execution.QuorumEvents;
import io.quorate.modules.decisions.queries.DecisionQueries;
import io.quorate.modules.decisions.queries.DecisionQueries.DecisionView;
import io.quorate.modules.decisions.queries.Summary;
import io.quorate.modules.decisions.queries.Usage;
import io.quorate.modules.values.StoredValue;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random transactions have the same results in the ledger and in the reference model. */
@Tag("full")
@Tag("sweep")
class BuiltInModelTest {
    /** The number of chains. */
    private static final int SEQUENCES = 250 * Integer.getInteger("sweep.depth", 1);

    private static final int BLOCKS = 24;
    private static final int BLOCKS_PER_ERA = 12;
    private static final BuiltInSettings LIMITS = new BuiltInSettings(
            2,
            2,
            900,
            Duration.ofSeconds(4),
            List.of(new BuiltInSettings.Weight(BuiltInTestChain.keyOf("anna/i0"), 1L << 60)));

    private final Map<FailureCode, Integer> failures = new EnumMap<>(FailureCode.class);
    private final Map<Status, Integer> ends = new EnumMap<>(Status.class);

    @Test
    void theLedgerBehavesLikeTheModelAndEveryFailureAndStatusOccurs() {
        for (long seed = 0; seed < SEQUENCES; seed++) {
            run(seed);
        }
        // StakingModelTest covers the codes of validators' operations.
        Set<FailureCode> others = EnumSet.allOf(FailureCode.class);
        others.removeAll(EnumSet.range(FailureCode.NOT_A_VALIDATOR, FailureCode.INVALID_EVIDENCE));
        others.remove(FailureCode.MALFORMED_OPERATION);
        others.remove(FailureCode.WORK_LIMIT_EXCEEDED);
        assertThat(failures).containsOnlyKeys(others);
        assertThat(ends).containsOnlyKeys(EnumSet.allOf(Status.class));
    }

    private void run(long seed) {
        Random random = new Random(seed);
        // Tiny, uneven and maximum stakes.
        long[] stakes = List.of(new long[] {1, 1, 1}, new long[] {10, 3, 1}, new long[] {1L << 60, (1L << 60) - 9, 9})
                .get(random.nextInt(3));
        BuiltInTestChain chain = BuiltInTestChain.development(LIMITS, stakes[0], stakes[1], stakes[2])
                .register(RandomOperations.REGISTERED);
        BuiltInModel model = new BuiltInModel(LIMITS, Map.of("alice", stakes[0], "bob", stakes[1]), chain.time());
        RandomOperations operations = new RandomOperations(random);
        for (int block = 0; block < BLOCKS; block++) {
            String where = "seed " + seed + ", block " + block;
            BlockTime time = chain.time().plus(Duration.ofSeconds(random.nextInt(4)));
            model.block(time);
            List<Transaction> transactions = new ArrayList<>();
            List<Expectation> expectations = new ArrayList<>();
            for (int i = 1 + random.nextInt(5); i > 0; i--) {
                RandomOperations.Batch next = operations.next(block / BLOCKS_PER_ERA, time);
                transactions.add(next.transaction(chain, time));
                BuiltInModel after = model.copy();
                Expectation expectation = expect(after, next.sender(), next.operations());
                expectations.add(expectation);
                model = expectation.failure().isEmpty() ? after : model;
            }
            List<TransactionResult> results = chain.block(time, transactions);
            for (int i = 0; i < results.size(); i++) {
                assertThat(expectationOf(results.get(i)))
                        .as("%s, transaction %d", where, i)
                        .isEqualTo(expectations.get(i));
            }
            if (block % 3 == 2) {
                assertSame(chain, model, where);
            }
        }
    }

    private record Expectation(int operation, Optional<FailureCode> failure) {}

    private Expectation expect(BuiltInModel model, String sender, List<Operation> operations) {
        for (int i = 0; i < operations.size(); i++) {
            Optional<FailureCode> failure = model.apply(sender, operations.get(i));
            if (failure.isPresent()) {
                failures.merge(failure.get(), 1, Integer::sum);
                return new Expectation(i, failure);
            }
        }
        return new Expectation(0, Optional.empty());
    }

    private static Expectation expectationOf(TransactionResult result) {
        return result instanceof TransactionResult.Failed failed
                ? new Expectation(failed.operation(), Optional.of(FailureCode.valueOf(failed.code())))
                : new Expectation(0, Optional.empty());
    }

    /** Compares all facts with one assertion, because this runs very often. */
    private void assertSame(BuiltInTestChain chain, BuiltInModel model, String where) {
        DecisionQueries queries = chain.queries();
        Facts real = new Facts();
        Facts expected = new Facts();
        model.values.forEach((key, entry) -> {
            real.add(chain.value(key).map(StoredValue::value));
            expected.add(Optional.of(entry.value()));
        });
        model.topics.forEach((name, topic) -> {
            for (int seconds : new int[] {0, 5}) {
                // Also compares the status after a later deadline, if nothing else happens until then.
                BlockTime now = chain.time().plus(Duration.ofSeconds(seconds));
                DecisionView view = queries.decision(name, now).orElseThrow();
                ends.merge(view.status(), 1, Integer::sum);
                describe(view, topic, real);
                describe(topic, now, expected);
            }
        });
        for (String member : RandomOperations.MEMBERS) {
            real.add(queries.usage(member));
            expected.add(new Usage(model.openDecisions(member), model.keys(member), model.bytes(member)));
        }
        real.add(queries.summary());
        expected.add(new Summary(
                model.topics.size(), model.decided(), RandomOperations.REGISTERED.size(), model.values.size()));
        real.add(chain.events().stream()
                .filter(event -> event.name().equals(QuorumEvents.DECISION_MADE)
                        || event.name().equals(QuorumEvents.DECISION_CLOSED))
                .map(BuiltInModelTest::closing)
                .toList());
        expected.add(model.closings);
        assertThat(real.all).as(where).isEqualTo(expected.all);
    }

    private static final class Facts {
        private final List<Object> all = new ArrayList<>();

        void add(Object fact) {
            all.add(fact);
        }
    }

    private static String closing(Event event) {
        return event.fields().get("decision") + " " + event.fields().get("status") + " "
                + event.fields().getOrDefault("value", "-");
    }

    private static void describe(DecisionView view, TopicModel topic, Facts facts) {
        facts.add(view.status());
        facts.add(view.result());
        facts.add(view.rules().firstDifference(topic.rules()).isEmpty());
        facts.add(view.voteCount());
        facts.add(view.pruned());
        facts.add(view.closing().map(Closing::time));
        facts.add(view.votes().stream()
                .map(vote -> vote.instance() + "=" + vote.value() + "*" + vote.weight())
                .toList());
        facts.add(view.tally().stream()
                .map(tally -> tally.value() + "=" + tally.weight())
                .sorted()
                .toList());
        facts.add(view.sealedBallots().stream().map(SealedBallot::instance).toList());
        facts.add(view.electors().stream()
                .map(elector -> elector.instance() + "*" + elector.weight())
                .toList());
    }

    private static void describe(TopicModel topic, BlockTime now, Facts facts) {
        List<Act> counted = topic.pruned() ? List.of() : topic.counted();
        facts.add(topic.status(now));
        facts.add(topic.result(now));
        facts.add(true);
        facts.add(topic.counted().size());
        facts.add(topic.pruned());
        facts.add(topic.closed());
        facts.add(counted.stream()
                .map(act -> act.instance() + "=" + act.value().orElseThrow() + "*" + topic.weightOf(act))
                .toList());
        facts.add(counted.stream()
                .map(act -> act.value().orElseThrow())
                .distinct()
                .map(value -> value + "=" + topic.weightOf(value, counted))
                .sorted()
                .toList());
        facts.add(
                topic.secret() && !topic.pruned()
                        ? topic.acts().stream().map(Act::instance).toList()
                        : List.of());
        facts.add(
                topic.pruned()
                        ? List.of()
                        : topic.weights().entrySet().stream()
                                .map(each -> each.getKey() + "*" + each.getValue())
                                .toList());
    }
}
