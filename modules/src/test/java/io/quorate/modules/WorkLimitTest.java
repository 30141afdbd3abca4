package io.quorate.modules;

import static io.quorate.modules.LedgerTestChain.ANNA;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.Chain;
import io.quorate.chain.ChainFailures;
import io.quorate.chain.module.Failure;
import io.quorate.chain.module.Operation;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.StakingOperation.RotateKey;
import io.quorate.chain.work.Price;
import io.quorate.modules.quorum.QuorumEvents;
import io.quorate.modules.quorum.QuorumOperation;
import io.quorate.modules.quorum.QuorumOperation.CastVote;
import io.quorate.modules.quorum.QuorumOperation.RegisterInstance;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.Application.Outcome;
import io.quorate.protocol.types.BlockDefect;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorSet;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The limits on the work of a transaction and of a block (ledger.md, Work). */
class WorkLimitTest {
    /** Work decides validity, so another sum here is another protocol, unless only the upkeep has changed. */
    @Test
    void theWorkOfBlocksStaysTheSame() {
        LedgerTestChain chain = RandomChain.fresh();
        long work = 0;
        for (RandomChain.Step step : RandomChain.steps(1, 120)) {
            work += ((Execution) chain.tryBlock(step.time(), step.transactions())).work();
            chain.block(step.time(), step.transactions());
        }
        assertThat(work).isEqualTo(16_605_824L);
    }

    @Test
    void signatureChecksOfFailingTransactionsCountAgainstTheBlock() {
        StakingChain chain = StakingChain.of(1, 1, 1, 1);
        RotateKey good = StakingChain.rotation("a", StakingChain.votes("a"), StakingChain.votes("next"));
        RotateKey bad = new RotateKey(good.newKey(), good.byOld(), good.byOld());
        assertThat(chain.fail("a", bad)).isEqualTo("INVALID_PROOF");
        List<Transaction> block = Stream.generate(() -> chain.transaction(StakingChain.account("a"), bad))
                .limit(3_150)
                .toList();

        assertThat(chain.outcome(block))
                .isInstanceOfSatisfying(
                        Outcome.Invalid.class,
                        invalid -> assertThat(invalid.rejection().code())
                                .isEqualTo(BlockDefect.BLOCK_WORK_EXCEEDED.name()));
    }

    @Test
    void aTransactionOverItsLimitFailsWholeAndCostsItsLimit() {
        LedgerTestChain chain = LedgerTestChain.fresh();
        chain.succeed(ANNA, new RegisterInstance("a"), new RegisterInstance("b"));
        Operation[] deciding = new Operation[Transaction.MAX_OPERATIONS];
        for (int i = 0; i < deciding.length; i++) {
            chain.succeed(
                    ANNA, new CastVote("a", "t" + i, "x".repeat(QuorumOperation.MAX_VOTE_BYTES), Optional.empty()));
            deciding[i] = new CastVote("b", "t" + i, "y", Optional.empty());
        }
        List<Transaction> five = Stream.generate(() -> chain.transaction(ANNA, deciding))
                .limit(5)
                .toList();

        assertThat(chain.tryBlock(chain.time(), five)).isInstanceOf(Outcome.Invalid.class);
        assertThat(chain.block(chain.time(), five.subList(0, 4)))
                .allSatisfy(result -> assertThat(
                                Failure.of((TransactionResult.Failed) result).code())
                        .isEqualTo(ChainFailures.WORK_LIMIT_EXCEEDED.code()));
        assertThat(chain.decision("t0").orElseThrow().voteCount()).isOne();
        assertThat(chain.events(QuorumEvents.DECISION_MADE)).isEmpty();
        chain.succeed(ANNA, Arrays.copyOf(deciding, deciding.length / 2));
    }

    @Test
    void theLongestTransactionCanBeDecodedWithinItsLimit() {
        assertThat(Price.TRANSACTION.units()
                        + Transaction.MAX_OPERATIONS * Price.OPERATION.units()
                        + Transaction.MAX_EVIDENCE_BYTES * Price.BYTE_READ.units())
                .isLessThan(Chain.MAX_TRANSACTION_WORK);
    }

    @Test
    void collusionOfTheLargestSetCanBePunishedButOnlyTheFirstEvidenceIsExempt() {
        StakingChain chain = StakingChain.of(
                IntStream.range(0, ValidatorSet.LIMIT).mapToLong(i -> 10).toArray());
        String[] all = IntStream.range(0, ValidatorSet.LIMIT)
                .mapToObj(StakingChain::name)
                .toArray(String[]::new);
        Transaction large = chain.transaction(ANNA, new SubmitEvidence(chain.collusion(chain.epoch(), 1, all)));
        Transaction small = chain.transaction(ANNA, new SubmitEvidence(chain.equivocation("a", chain.epoch(), 2)));

        assertThat(chain.outcome(List.of(small, large))).isInstanceOf(Outcome.Invalid.class);
        Execution execution =
                (Execution) chain.outcome(List.of(chain.transaction(ANNA, new RegisterInstance("i")), large));
        assertThat(execution.results()).hasOnlyElementsOfType(TransactionResult.Ok.class);
        assertThat(execution.work()).isGreaterThan(Chain.MAX_BLOCK_WORK);
    }
}
