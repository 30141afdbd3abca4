package io.quorate.node.runtime.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Sha256;
import io.quorate.node.EmptyBlocks;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BacklogTest {
    private static final int CAPACITY = 10_000;

    private final AtomicInteger pending = new AtomicInteger();
    private final AtomicLong nanos = new AtomicLong(Duration.ofDays(1).toNanos());
    private final BacklogLimit backlog = new BacklogLimit(CAPACITY, pending::get, nanos::get);
    private long height;

    /** Finalizes blocks of this many transactions, ten a second, while {@code waiting} transactions are pending. */
    private void blocks(int count, int transactions, int waiting) {
        pending.set(waiting);
        TransactionResult result = new TransactionResult.Ok(new TransactionId(Sha256.hash(new byte[0])), List.of());
        List<TransactionResult> results = Collections.nCopies(transactions, result);
        for (int i = 0; i < count; i++) {
            nanos.addAndGet(Duration.ofMillis(100).toNanos());
            height++;
            backlog.finalized(Round.of(1, height), EmptyBlocks.at(height), results, List.of(), Optional.empty());
        }
    }

    private boolean isFullWith(int waiting) {
        pending.set(waiting);
        return backlog.isFull(() -> waiting);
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

    @Test
    void aSenderWithFewTransactionsAheadIsNotLimitedByAnothersBacklog() {
        blocks(30, 1, 5_000);
        assertThat(backlog.isFull(() -> 2)).isFalse();
    }

    @Test
    void theLimitIsNeverBelowTheMinimum() {
        blocks(30, 1, 5_000);

        assertThat(isFullWith(BacklogLimit.MIN_LIMIT - 1)).isFalse();
        assertThat(isFullWith(BacklogLimit.MIN_LIMIT)).isTrue();
    }

    @Test
    void aShortQueueResetsTheLimit() {
        blocks(30, 1, 5_000);
        blocks(1, 1, 10);

        assertThat(isFullWith(CAPACITY - 1)).isFalse();
    }

    @Test
    void aPauseWithoutFinalityDoesNotCountAsLowThroughput() {
        blocks(30, 500, 9_000);
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        blocks(1, 500, 9_000);

        assertThat(isFullWith(9_000)).as("the pause must not lower the limit").isFalse();
    }
}
