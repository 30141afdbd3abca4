package io.quorate.modules;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.ChainFailures;
import io.quorate.chain.module.Failure;
import io.quorate.chain.module.Operation;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.decisions.execution.QuorumEvents;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.Application.Outcome;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The limits on the work of a transaction and of a block (ledger.md, Work). */
@Tag("full")
class WorkLimitTest {
    /** Work decides validity, so another sum here is another protocol, unless only the upkeep has changed. */
    @Test
    void theWorkOfBlocksStaysTheSame() {
        BuiltInTestChain chain = RandomChain.fresh();
        long work = 0;
        for (RandomChain.Step step : RandomChain.steps(1, 120)) {
            work += ((Execution) chain.tryBlock(step.time(), step.transactions())).work();
            chain.block(step.time(), step.transactions());
        }
        assertThat(work).isEqualTo(16_106_184L);
    }

    @Test
    void aTransactionOverItsLimitFailsWholeAndCostsItsLimit() {
        BuiltInTestChain chain = BuiltInTestChain.fresh();
        chain.register("anna/a", "anna/b");
        Operation[] deciding = new Operation[Transaction.MAX_OPERATIONS];
        for (int i = 0; i < deciding.length; i++) {
            chain.cast(
                    QuorumCalls.vote("anna/a", "anna/t" + i, "x".repeat(QuorumCalls.MAX_VOTE_BYTES), Optional.empty()));
            deciding[i] = QuorumCalls.vote("anna/b", "anna/t" + i, "y", Optional.empty());
        }
        List<Transaction> five =
                Stream.generate(() -> chain.ofVoter(deciding)).limit(5).toList();

        assertThat(chain.tryBlock(chain.time(), five)).isInstanceOf(Outcome.Invalid.class);
        assertThat(chain.block(chain.time(), five.subList(0, 4)))
                .allSatisfy(result -> assertThat(
                                Failure.of((TransactionResult.Failed) result).code())
                        .isEqualTo(ChainFailures.WORK_LIMIT_EXCEEDED.code()));
        assertThat(chain.decision("anna/t0").orElseThrow().voteCount()).isOne();
        assertThat(chain.events(QuorumEvents.DECISION_MADE)).isEmpty();
        chain.succeed(BuiltInTestChain.keyOf("anna/b"), Arrays.copyOf(deciding, deciding.length / 2));
    }
}
