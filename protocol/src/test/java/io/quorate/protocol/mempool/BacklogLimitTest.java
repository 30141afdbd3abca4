package io.quorate.protocol.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** consensus.md, Overload. */
class BacklogLimitTest {
    private static final int CAPACITY = 10_000;
    private static final Transaction SMALL = transaction(1);

    private Share share = new Share("acme", Share.Kind.GENERAL);
    private final AtomicInteger pending = new AtomicInteger();
    private final AtomicLong nanos = new AtomicLong(Duration.ofDays(1).toNanos());
    private final BacklogLimit backlog =
            new BacklogLimit(CAPACITY, this::pendingOfAcme, _ -> Optional.of(share), nanos::get);

    private Backlog pendingOfAcme() {
        Backlog.Member acme = new Backlog.Member(
                pending.get(), pending.get(), new TreeMap<>(Map.of(SMALL.sender(), pending.get())), new TreeMap<>());
        return Backlog.of(new TreeMap<>(Map.of("acme", acme)));
    }

    private static Transaction transaction(int bytes) {
        return new Transaction.Draft(
                        new ChainId(Hash.ZERO),
                        PublicKey.of(new byte[32]),
                        new Transaction.Salt(0, 0),
                        new BlockTime(1),
                        List.of(new byte[bytes]))
                .signed(Signature.of(new byte[64]));
    }

    /** Finalizes a block, 100 ms after the last. */
    private void block(List<Transaction> transactions) {
        BlockHeader header = new BlockHeader(
                BlockHeader.VERSION,
                SMALL.chain(),
                new Epoch(1),
                new Height(1),
                new BlockId(Hash.ZERO),
                new ValidatorIndex(0),
                new BlockTime(1),
                transactions.size(),
                Block.operationCount(transactions),
                Block.bodySize(transactions),
                Block.transactionsRoot(transactions),
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO);
        nanos.addAndGet(Duration.ofMillis(100).toNanos());
        backlog.finalized(Round.of(1, 1), Block.of(header, transactions), List.of(), List.of(), Optional.empty());
    }

    /** Finalizes blocks of this many transactions, while {@code waiting} are pending and clients send more. */
    private void blocks(int count, int transactions, int waiting) {
        for (int i = 0; i < count; i++) {
            isFullWith(waiting);
            block(Collections.nCopies(transactions, SMALL));
        }
    }

    private boolean isFullWith(int waiting) {
        pending.set(waiting);
        return backlog.check(SMALL, 0).isPresent();
    }

    @Test
    void anIdleNetworkAcceptsABurstUpToTheMempoolsCapacity() {
        blocks(20, 1, 10);

        assertThat(isFullWith(CAPACITY - 1)).isFalse();
        assertThat(isFullWith(CAPACITY)).isTrue();
    }

    @Test
    void underLoadTheLimitIsTwoSecondsOfThroughput() {
        blocks(30, 150, 5_000);

        assertThat(isFullWith(2_900)).isFalse();
        assertThat(isFullWith(3_000)).isTrue();
    }

    /** The second case never has 1,000 transactions pending, and in the third each block takes the backlog below the lowest limit. */
    @ParameterizedTest
    @CsvSource({"1, 150", "48000, 2", "1, 50"})
    void atThreeTimesTheThroughputBlocksStayFullAndTheWaitIsTwoSeconds(int bytes, int perBlock) {
        Transaction transaction = transaction(bytes);
        int weight = Backlog.weight(transaction);
        int waiting = 0;
        for (int tenth = 0; tenth < 300; tenth++) {
            for (int sent = 0; sent < 3 * perBlock; sent++) {
                waiting += isFullWith(waiting * weight) ? 0 : 1;
            }
            assertThat(waiting).isBetween(perBlock, (tenth < 100 ? 45 : 21) * perBlock);
            waiting -= perBlock;
            pending.set(waiting * weight);
            block(Collections.nCopies(perBlock, transaction));
        }
    }

    @Test
    void whatHasNotReachedTheMempoolCountsToo() {
        blocks(30, 150, 5_000);
        pending.set(0);

        assertThat(backlog.check(SMALL, 3_000)).isPresent();
    }

    @Test
    void aSenderWithFewTransactionsAheadIsNotLimitedByAnothersBacklog() {
        blocks(30, 1, 5_000);
        share = new Share("other", share.kind());

        assertThat(backlog.check(SMALL, 0)).isEmpty();
    }

    @Test
    void theLimitIsNeverBelowTheMinimum() {
        blocks(30, 1, 5_000);

        assertThat(isFullWith(BacklogLimit.MIN_LIMIT - 1)).isFalse();
        assertThat(isFullWith(BacklogLimit.MIN_LIMIT)).isTrue();
    }

    @Test
    void twoSecondsWithAShortQueueAllowAnotherBurst() {
        blocks(30, 1, 5_000);
        blocks(20, 1, 10);

        assertThat(isFullWith(CAPACITY - 1)).isFalse();
    }

    @Test
    void aPauseWithoutFinalityDoesNotCountAsLowThroughput() {
        blocks(30, 500, 9_000);
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        blocks(15, 500, 9_000);

        assertThat(isFullWith(9_000)).as("the pause must not lower the limit").isFalse();
    }

    /** Two faulty leaders in a row propose late, and nothing. The others then take all that has arrived. */
    @Test
    void leadersThatStallDoNotLowerTheLimit() {
        int perStall = 1_050;
        for (int turn = 0; turn < 10; turn++) {
            for (int stall = 1; stall <= 2; stall++) {
                for (int tenth = 1; tenth < 15; tenth++) {
                    nanos.addAndGet(Duration.ofMillis(100).toNanos());
                    assertThat(isFullWith(perStall * (15 * (stall - 1) + tenth) / 15) && turn > 1)
                            .isFalse();
                }
                block(List.of());
            }
            blocks(3, 2 * perStall / 3, 0);
        }
    }

    @Test
    void clientsAreSentToAnotherNodeOnlyWhileNothingBecomesFinal() {
        blocks(39, 1, 5_000);
        assertThat(backlog.check(SMALL, 0).orElseThrow().retryAfter()).isPresent();

        nanos.addAndGet(Duration.ofMillis(2_900).toNanos());
        assertThat(backlog.check(SMALL, CAPACITY).orElseThrow().retryAfter()).isPresent();

        nanos.addAndGet(Duration.ofMillis(200).toNanos());
        assertThat(backlog.check(SMALL, CAPACITY).orElseThrow().retryAfter()).isEmpty();
    }

    @Test
    void onlyRefusalsForALongBacklogAreCounted() {
        Optional<Rejection> quota = Optional.of(new Rejection(RejectionCode.TOO_MANY_PENDING, "no room"));
        isFullWith(10);
        backlog.submitted(SMALL.id(), quota);
        assertThat(backlog.refusals()).isZero();

        isFullWith(CAPACITY);
        backlog.submitted(SMALL.id(), quota);
        backlog.submitted(SMALL.id(), Optional.of(new Rejection(RejectionCode.EXPIRED, "too late")));
        assertThat(backlog.refusals()).isEqualTo(2);
    }
}
