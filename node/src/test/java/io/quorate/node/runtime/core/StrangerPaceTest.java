package io.quorate.node.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.protobuf.Empty;
import io.quorate.chain.module.Operation;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.ledger.ballots.BallotRule;
import io.quorate.ledger.decisions.DecisionRules;
import io.quorate.ledger.decisions.Electorate;
import io.quorate.ledger.decisions.QuorumKind;
import io.quorate.ledger.decisions.Weighting;
import io.quorate.ledger.quorum.QuorumOperation;
import io.quorate.node.config.Chains;
import io.quorate.node.memory.UnverifiedMemory;
import io.quorate.node.transport.Origin;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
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
    void validatorsShareABatchIntervalAtWhichTwoBlocksStayWithinTheRate() {
        ValidatorSet set = Chains.load("local4").validators();
        assertThat(StrangerPace.blockBytes(set)).isEqualTo(1_536);
        assertThat(LongStream.of(23_000, 23_001, 23_022).map(now -> now + StrangerPace.millisToNextBatch(set, now)))
                .containsOnly(23_023L);
    }

    @Test
    void transactionsThatComeOneByOneAreForwardedInOneBatch() throws InterruptedException {
        Semaphore batches = new Semaphore(0);
        BlockingQueue<Message> passed = new LinkedBlockingQueue<>();
        try (StrangerVerifiers verifiers = new StrangerVerifiers(
                (from, message, taken) -> passed.add(message),
                pace,
                batches::acquire,
                futile -> false,
                () -> new CoreShare(1, () -> false, () -> 1),
                new UnverifiedMemory(1 << 20),
                () -> 0)) {
            for (int i = 0; i < 3; i++) {
                Message one = new Message.TransactionsMessage(Optional.empty(), List.of(transaction(i)));
                verifiers.add(new PeerId("eve"), Origin.UNKNOWN, one, 1);
            }
            while (!batches.hasQueuedThreads() && passed.isEmpty()) {
                Thread.onSpinWait();
            }
            assertThat(passed).isEmpty();

            batches.release();
            for (int i = 0; i < 3; i++) {
                assertThat(passed.poll(1, TimeUnit.MINUTES)).isNotNull();
            }
        }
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
        Operation open = new QuorumOperation.OpenDecision(
                "d", new DecisionRules(thousand, QuorumKind.MAJORITY, Weighting.EQUAL, BallotRule.withoutDeadline()));

        assertThat(pace.price(List.of(transaction(1, open.encode())))).isGreaterThan(64_000);
    }

    @Test
    void asManyAccusationsAsABlockTakesCostASecond() {
        Transaction accusation = transaction(
                1,
                Operation.of(SubmitEvidence.MODULE, Empty.getDefaultInstance()).encode());
        assertThat(SubmitEvidence.isAloneIn(accusation)).isTrue();
        assertThat(Application.MAX_ACCUSATIONS * StrangerPace.price(accusation)).isGreaterThan(StrangerPace.RATE);
    }

    @Test
    void copiesOfKnownTransactionsHaveALimitedRate() {
        StrangerPace remembering = new StrangerPace(() -> 4, known -> true);
        List<Transaction> copy = List.of(transaction(1));

        double copiesASecond = remembering.ofOneValidator().perSecond().getAsDouble() / remembering.price(copy);

        assertThat(copiesASecond * (double) StrangerPace.price(copy.get(0))).isCloseTo(1 << 20, within(1.0));
    }
}
