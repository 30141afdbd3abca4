package io.quorate.node.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.ledger.Operation;
import io.quorate.ledger.decisions.BallotRule;
import io.quorate.ledger.decisions.DecisionRules;
import io.quorate.ledger.decisions.Electorate;
import io.quorate.ledger.decisions.QuorumKind;
import io.quorate.ledger.decisions.Weighting;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Transaction;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StrangerPaceTest {
    private int validators = 1;
    private final StrangerPace pace = new StrangerPace(() -> validators, known -> false);

    @Test
    void eachValidatorAcceptsItsPartOfTheRate() {
        PacedQueue.Pace own = pace.ofOneValidator();
        assertThat(own.perSecond().getAsDouble()).isEqualTo(StrangerPace.RATE);
        validators = 4;
        assertThat(own.perSecond().getAsDouble()).isEqualTo(StrangerPace.RATE / 4.0);
        assertThat(own.saved().getAsDouble()).isEqualTo(StrangerPace.BURST / 4.0);
    }

    @Test
    void noTransactionIsTooExpensive() {
        validators = 1_000_000;
        assertThat(pace.price(List.of(transaction(1))))
                .isEqualTo(StrangerPace.MAX_SECONDS
                        * pace.ofOneValidator().perSecond().getAsDouble());
    }

    @Test
    void aLongMessageIsSplitSoThatOthersGetTheirTurn() {
        List<Transaction> many = LongStream.range(0, 1_000)
                .mapToObj(StrangerPaceTest::transaction)
                .toList();
        validators = 4;
        List<List<Transaction>> parts = pace.split(many);
        assertThat(parts.stream().flatMap(List::stream).toList()).isEqualTo(many);
        assertThat(parts).allMatch(part -> pace.price(part) <= StrangerPace.RATE / 16);
        validators = 1_000_000;
        assertThat(pace.split(many)).hasSize(1_000);
        assertThat(pace.split(List.of())).isEmpty();
    }

    private static Transaction transaction(long salt) {
        return transaction(salt, new byte[1]);
    }

    private static Transaction transaction(long salt, byte[] operation) {
        Signer signer = SignatureSchemes.ed25519().signer(new byte[32]);
        Transaction.Draft draft = new Transaction.Draft(
                new ChainId(Hash.of(new byte[32])),
                signer.publicKey(),
                new Transaction.Salt(1, salt),
                new BlockTime(1),
                List.of(operation));
        return draft.signed(Signature.of(new byte[64]));
    }

    @Test
    void eachListedElectorCostsAsMuchAsItsEntryInTheState() {
        Electorate thousand = new Electorate.Listed(
                IntStream.range(0, 1_000).mapToObj(Integer::toString).toList());
        Operation open = new Operation.OpenDecision(
                "d", new DecisionRules(thousand, QuorumKind.MAJORITY, Weighting.EQUAL, BallotRule.withoutDeadline()));

        assertThat(pace.price(List.of(transaction(1, open.encode())))).isGreaterThan(64_000);
    }

    /** A transaction that the pool refuses is known, and each copy of it makes the replica read the state again. */
    @Test
    void copiesOfKnownTransactionsHaveALimitedRate() {
        StrangerPace remembering = new StrangerPace(() -> 4, known -> true);
        List<Transaction> copy = List.of(transaction(1));

        double copiesASecond =
                remembering.ofOneValidator().perSecond().getAsDouble() / remembering.cost(copy, () -> true);

        assertThat(copiesASecond * (double) StrangerPace.price(copy.get(0))).isCloseTo(1 << 20, within(1.0));
    }

    @Test
    void validTransactionsOfARejectedMessageStayPaid() {
        Set<Transaction> verified = new HashSet<>();
        StrangerPace remembering = new StrangerPace(() -> 1, verified::contains);
        Transaction valid = transaction(1);

        double cost = remembering.cost(List.of(valid, transaction(2)), () -> {
            verified.add(valid);
            return false;
        });

        assertThat(cost).isEqualTo((double) StrangerPace.price(valid));
    }
}
