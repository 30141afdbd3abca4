package io.quorate.ledger;

import static io.quorate.ledger.LedgerTestChain.ANNA;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.consensus.GuardedApplication;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProposedBlockTest {
    private final LedgerTestChain chain = LedgerTestChain.fresh();

    @Test
    void aLeaderEndsItsBlockBeforeShortVotesHaveLongResults() {
        List<Transaction> deciding = secondVotes("x".repeat(Operation.MAX_VOTE_BYTES));

        Execution proposed = propose(deciding);

        assertThat(proposed.footprint()).isLessThan(16L << 20);
        List<Receipt> checked = chain.block(
                chain.time(), deciding.subList(0, proposed.receipts().size()));
        assertThat(checked).isNotEmpty().hasOnlyElementsOfType(Receipt.Ok.class);
        assertThat(proposed.stateRoot()).isEqualTo(chain.root());
    }

    @Test
    void ordinaryVotesAllFit() {
        List<Transaction> deciding = secondVotes("x");

        assertThat(propose(deciding).receipts()).hasSameSizeAs(deciding);
    }

    private List<Transaction> secondVotes(String firstValue) {
        chain.succeed(ANNA, new Operation.RegisterInstance("a"), new Operation.RegisterInstance("b"));
        chain.block(chain.time(), votes("a", firstValue));
        return votes("b", "y");
    }

    private List<Transaction> votes(String instance, String value) {
        return IntStream.range(0, 2_000)
                .mapToObj(i ->
                        chain.transaction(ANNA, new Operation.CastVote(instance, "d" + i, value, Optional.empty())))
                .toList();
    }

    private Execution propose(List<Transaction> transactions) {
        BlockContext next = new BlockContext(
                chain.height().next(),
                new Epoch(1),
                chain.time(),
                LedgerTestChain.genesis(chain.time()).validators(),
                new ValidatorIndex(0),
                false);
        return (Execution) new GuardedApplication(chain.ledger()).propose(chain.state(), next, transactions);
    }
}
