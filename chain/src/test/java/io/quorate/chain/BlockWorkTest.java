package io.quorate.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.module.Operation;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.work.Price;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.Application.Outcome;
import io.quorate.protocol.types.BlockDefect;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the chain's own operations count against the limits on work (ledger.md, Work). */
class BlockWorkTest {
    @Test
    void signatureChecksOfFailingTransactionsCountAgainstTheBlock() {
        MemberChain chain = MemberChain.of(1, 1, 1, 1);
        Operation good = MemberChain.rotation("a", MemberChain.votes("a"), MemberChain.votes("next"));
        Operation bad = MemberChain.altered(
                good,
                call -> call.getRotateKeyBuilder()
                        .setNewKeySignature(call.getRotateKey().getOldKeySignature()));
        assertThat(chain.fail("a", bad)).isEqualTo("INVALID_PROOF");
        List<Transaction> block = Stream.generate(() -> chain.transaction("a operator", bad))
                .limit(3_150)
                .toList();

        assertThat(chain.outcome(block))
                .isInstanceOfSatisfying(
                        Outcome.Invalid.class,
                        invalid -> assertThat(invalid.rejection().code())
                                .isEqualTo(BlockDefect.BLOCK_WORK_EXCEEDED.name()));
    }

    @Test
    void theLongestTransactionCanBeDecodedWithinItsLimit() {
        assertThat(Price.TRANSACTION.units()
                        + Transaction.MAX_OPERATIONS * Price.OPERATION.units()
                        + Transaction.MAX_EVIDENCE_BYTES * Price.BYTE_READ.units())
                .isLessThan(Chain.MAX_TRANSACTION_WORK);
    }

    @Test
    void consensusKnowsTheWorkOfTheCostliestInvalidBlock() {
        // Execution stops with the transaction that exceeds the limit of the block.
        assertThat(Chain.MAX_BLOCK_WORK + Chain.MAX_TRANSACTION_WORK).isEqualTo(Application.MAX_EXECUTION_WORK);
    }

    @Test
    void collusionOfTheLargestSetCanBePunishedButOnlyTheFirstEvidenceIsExempt() {
        MemberChain chain = MemberChain.of(
                IntStream.range(0, ValidatorSet.LIMIT).mapToLong(i -> 10).toArray());
        String[] all = IntStream.range(0, ValidatorSet.LIMIT)
                .mapToObj(MemberChain::name)
                .toArray(String[]::new);
        Transaction large = chain.transaction("a operator", new SubmitEvidence(chain.collusion(chain.epoch(), 1, all)));
        Transaction small =
                chain.transaction("a operator", new SubmitEvidence(chain.equivocation("a", chain.epoch(), 2)));

        assertThat(chain.outcome(List.of(small, large))).isInstanceOf(Outcome.Invalid.class);
        Execution execution =
                (Execution) chain.outcome(List.of(chain.transaction("a operator", MemberChain.write("a/note")), large));
        assertThat(execution.results()).hasOnlyElementsOfType(TransactionResult.Ok.class);
        assertThat(execution.work()).isGreaterThan(Chain.MAX_BLOCK_WORK);
    }
}
