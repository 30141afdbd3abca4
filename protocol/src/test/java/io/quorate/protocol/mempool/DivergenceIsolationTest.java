package io.quorate.protocol.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.Samples;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.mempool.DivergenceIsolation.Isolated;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What one leader proposes after rejections: consensus.md, Isolation. */
class DivergenceIsolationTest {
    private static final Isolated EVIL = new Isolated("evil", List.of("dice"));

    private final Samples samples = new Samples(1);
    private final Transaction like = samples.transaction();
    private final Map<TransactionId, Share> shares = new LinkedHashMap<>();
    private final Mempool mempool = new Mempool(new MempoolConfig(10_000, 16 << 20, 10_000), any -> false);
    private final Map<TransactionId, String> modules = new LinkedHashMap<>();
    private final DivergenceIsolation isolation = new DivergenceIsolation(
            mempool,
            transaction -> Optional.ofNullable(shares.get(transaction.id())),
            transaction -> List.of(modules.getOrDefault(transaction.id(), "dice")));
    private BlockTime now = BlockTime.EPOCH;
    private long view;

    private Transaction transaction(String member, boolean lane) {
        Transaction transaction = new Transaction.Draft(
                        like.chain(),
                        PublicKey.of(samples.bytes(32)),
                        new Transaction.Salt(0, shares.size()),
                        like.expiry(),
                        List.of(new byte[1]))
                .signed(like.signature());
        shares.put(transaction.id(), new Share(member, lane ? Share.Kind.GOVERNANCE : Share.Kind.GENERAL));
        return transaction;
    }

    private Transaction add(String member, boolean lane) {
        Transaction transaction = transaction(member, lane);
        assertThat(mempool.add(Verified.trusted(transaction), shares.get(transaction.id()), 0))
                .isInstanceOf(Admission.Added.class);
        return transaction;
    }

    private Transaction add(String member) {
        return add(member, false);
    }

    private List<Transaction> next() {
        return FairOrder.of(mempool, isolation.leftOut());
    }

    /** Proposes a block, which becomes final unless it is rejected. */
    private void propose(Predicate<List<Transaction>> isRejected) {
        List<Transaction> block = next();
        Round round = Round.of(1, ++view);
        if (isRejected.test(block)) {
            isolation.rejected(round, block, now);
        } else {
            isolation.accepted(round, block);
            makeFinal(block);
        }
    }

    private void makeFinal(List<Transaction> block) {
        List<TransactionId> ids = block.stream().map(Transaction::id).toList();
        mempool.remove(ids);
        isolation.finalized(ids);
    }

    private Transaction isolateEvil() {
        Transaction call = add("evil");
        for (int i = 0; i < 20; i++) {
            propose(block -> block.contains(call));
        }
        assertThat(isolation.isolated()).containsExactly(EVIL);
        return call;
    }

    private void pass(Duration time) {
        now = now.plus(time).plus(Duration.ofMillis(1));
        isolation.expire(now);
    }

    @Test
    void timeoutDelaysNobodyOnceAnotherLeaderHasFinalizedTheTransactions() {
        List<Transaction> first =
                IntStream.range(0, 20).mapToObj(i -> add("member-" + i)).toList();
        propose(any -> true);
        assertThat(next()).hasSizeBetween(1, 19);

        makeFinal(first);

        IntStream.range(0, 20).forEach(i -> add("member-" + i));
        assertThat(next()).hasSize(20);
    }

    @Test
    void outageIsolatesNobody() {
        Transaction write = add("acme");

        for (int i = 0; i < 100; i++) {
            propose(any -> true);
            assertThat(isolation.isolated()).isEmpty();
        }

        IntStream.range(0, 8).forEach(i -> propose(any -> false));
        assertThat(mempool.contains(write.id())).isFalse();
    }

    @Test
    void leaderThatLosesHalfOfItsProposalsIsolatesNobodyWhileOtherLeadersSucceed() {
        Random random = new Random(1);

        for (int i = 0; i < 1_000; i++) {
            Transaction write = add("acme");
            propose(any -> random.nextBoolean());
            assertThat(isolation.isolated()).isEmpty();
            makeFinal(List.of(write));
        }
    }

    @Test
    void byzantineLeaderThatFinalizesEachCallDoesNotKeepAllProposalsFailing() {
        Transaction write = add("acme");

        for (int i = 0; i < 20; i++) {
            Transaction call = add("evil");
            propose(block -> block.contains(call));
            makeFinal(List.of(call));
        }

        assertThat(mempool.contains(write.id())).isFalse();
    }

    @Test
    void callsThatExpireBeforeTheNextProposalDoNotEscapeIsolation() {
        for (int i = 0; i < 20; i++) {
            Transaction call = add("evil");
            propose(block -> block.contains(call));
            mempool.remove(List.of(call.id()));
        }

        assertThat(isolation.isolated()).containsExactly(EVIL);
    }

    @Test
    void isolationCoversAllKeysOfAMemberButNotItsLane() {
        isolateEvil();

        add("evil");
        Transaction revocation = add("evil", true);
        Transaction write = add("acme");

        assertThat(next()).containsExactlyInAnyOrder(revocation, write);
        assertThat(mempool.transactions().filter(each -> !isolation.isIsolated(each.id())))
                .hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aModuleThatMerelySharesTheRejectedBlocksIsNeverNamed(int position) {
        List<Transaction> calls = new ArrayList<>(List.of(add("evil"), add("evil"), add("evil")));
        Transaction faulty = calls.remove(position);
        modules.put(calls.getFirst().id(), "kv");
        modules.put(calls.getLast().id(), "escrow");

        for (int i = 1; i <= 60; i++) {
            propose(block -> block.contains(faulty));
            assertThat(isolation.isolated()).isSubsetOf(EVIL, new Isolated("evil", List.of()));
            if (i % 20 == 0) {
                pass(DivergenceIsolation.RETRY_INTERVAL);
            }
        }

        assertThat(isolation.isolated()).containsExactly(EVIL);
    }

    @Test
    void isolatedMemberGetsATrialAfterEachRetryInterval() {
        Transaction call = isolateEvil();
        pass(DivergenceIsolation.RETRY_INTERVAL);

        propose(any -> false);
        propose(any -> false);

        assertThat(mempool.contains(call.id())).isFalse();
        assertThat(isolation.isolated()).isEmpty();
    }

    @Test
    void clockThatIsSetBackDoesNotPostponeTheTrial() {
        pass(Duration.ofDays(1));
        Transaction call = isolateEvil();
        now = BlockTime.EPOCH;
        isolation.expire(now);
        pass(DivergenceIsolation.RETRY_INTERVAL);

        propose(any -> false);
        propose(any -> false);

        assertThat(mempool.contains(call.id())).isFalse();
    }

    @Test
    void isolationExpiresOnceNothingOfTheMemberIsPending() {
        Transaction call = isolateEvil();
        pass(DivergenceIsolation.EXPIRY);
        assertThat(isolation.isolated()).containsExactly(EVIL);

        mempool.remove(List.of(call.id()));
        pass(DivergenceIsolation.EXPIRY);

        assertThat(isolation.isolated()).isEmpty();
    }

    @Test
    void oldestSuspectIsForgottenWhenTooManyTransactionsAreRemembered() {
        isolateEvil();
        List<Transaction> flood = IntStream.range(0, DivergenceIsolation.MAX_TRANSACTIONS)
                .mapToObj(i -> transaction("acme", false))
                .toList();

        isolation.rejected(Round.of(1, ++view), flood, now);

        assertThat(isolation.isolated()).isEmpty();
    }
}
