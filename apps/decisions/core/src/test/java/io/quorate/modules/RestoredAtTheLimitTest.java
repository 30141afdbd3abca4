package io.quorate.modules;

import static io.quorate.modules.BuiltInTestChain.ANNA;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.RestoredStateTest;
import io.quorate.chain.module.Operation;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.Application.Outcome;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A Byzantine proposer fills a block to its limit, and closes decisions from the middle of the index of deadlines.
 * The test searches for the limit, as the proposer would, so it holds whatever is counted.
 */
@Tag("full")
class RestoredAtTheLimitTest {
    private static final int DEADLINES = 1_000;
    private static final int CLOSED = 100;
    private static final int LONG_VOTES = 2_100;
    private static final int MARGIN_BYTES = 3_000;

    private final BuiltInTestChain chain = BuiltInTestChain.fresh();

    @Test
    void aRestoredNodeGivesTheSameVerdictOnBothSidesOfTheLimit() {
        chain.register("anna/a", "anna/b");
        BlockTime first = chain.time().plus(Duration.ofHours(1));
        prepare(
                DEADLINES,
                i -> QuorumCalls.open(
                        "anna/timed" + i,
                        Poll.rules(
                                new Electorate.Open(1),
                                QuorumKind.PLURALITY,
                                new BallotRule.Open(Optional.of(first.plus(Duration.ofSeconds(i)))))));
        prepare(LONG_VOTES, i -> vote("anna/a", "anna/long" + i, "x".repeat(QuorumCalls.MAX_VOTE_BYTES)));
        SortedMap<StateKey, byte[]> restored = RestoredStateTest.restored(chain.entries(), chain.root());

        int votes = largest(LONG_VOTES, count -> executed(block(count, MARGIN_BYTES)) instanceof Execution);
        int padding = largest(KvCalls.MAX_VALUE_BYTES, bytes -> executed(block(votes, bytes)) instanceof Execution);

        for (int bytes : new int[] {padding - MARGIN_BYTES, padding}) {
            List<Transaction> block = block(votes, bytes);
            Execution expected = (Execution) executed(block);
            assertThat(expected.results()).hasOnlyElementsOfType(TransactionResult.Ok.class);
            assertThat(on(restored, block)).isInstanceOfSatisfying(Execution.class, actual -> {
                assertThat(actual.stateRoot()).isEqualTo(expected.stateRoot());
                assertThat(actual.work()).isEqualTo(expected.work());
            });
        }
        for (List<Transaction> over : List.of(block(votes, padding + 1), block(LONG_VOTES, 0))) {
            assertThat(on(restored, over)).isInstanceOf(Outcome.Invalid.class).isEqualTo(executed(over));
        }
    }

    private void prepare(int count, IntFunction<Operation> operation) {
        for (int from = 0; from < count; from += 100) {
            assertThat(chain.block(
                            chain.time(),
                            IntStream.range(from, from + 100)
                                    .mapToObj(i -> transaction(operation.apply(i)))
                                    .toList()))
                    .hasOnlyElementsOfType(TransactionResult.Ok.class);
        }
    }

    /** Closes the decisions with the latest deadlines, decides some with a long result, and stores a value. */
    private List<Transaction> block(int votes, int padding) {
        List<Operation> operations = new ArrayList<>();
        IntStream.rangeClosed(1, CLOSED)
                .forEach(i -> operations.add(vote("anna/a", "anna/timed" + (DEADLINES - i), "y")));
        IntStream.range(0, votes).forEach(i -> operations.add(vote("anna/b", "anna/long" + i, "y")));
        operations.add(KvCalls.put("anna/padding", Bytes.of(new byte[padding])));
        operations.add(KvCalls.put("anna/last", Bytes.of(new byte[0])));
        return operations.stream().map(this::transaction).toList();
    }

    private Transaction transaction(Operation operation) {
        return operation.call() instanceof QuorumProto.Call call && call.hasVote()
                ? chain.ofVoter(operation)
                : chain.transaction(ANNA, operation);
    }

    private static Operation vote(String instance, String topic, String value) {
        return QuorumCalls.vote(instance, topic, value, Optional.empty());
    }

    private Outcome executed(List<Transaction> block) {
        return chain.tryBlock(chain.time(), block);
    }

    private Outcome on(SortedMap<StateKey, byte[]> state, List<Transaction> block) {
        return chain.ledger().execute(MemoryState.of(state), chain.context(chain.time()), block);
    }

    /** The largest number below {@code bound} that is valid, by bisection. */
    private static int largest(int bound, IntPredicate valid) {
        int low = 0;
        int high = bound;
        while (high - low > 1) {
            int middle = (low + high) / 2;
            if (valid.test(middle)) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
