package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.finalizes;
import static io.quorate.protocol.replica.Solo.nullifies;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.port.Heuristic;
import io.quorate.protocol.port.HeuristicFilter;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A validator ignores its heuristics while the chain or a transaction is overdue: consensus.md, Fallback. */
class FallbackTest {
    /** The number of validators, and four more. */
    private static final int PATIENCE = 8;

    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
    private final Solo solo = new Solo(chain, chain.leader(1));
    private final int[] others =
            IntStream.range(0, 4).filter(other -> other != solo.self).toArray();
    private Block head = chain.root;

    @BeforeEach
    void everyLeaderSeemsSilent() {
        solo.filter = new HeuristicFilter() {
            @Override
            public boolean decide(Heuristic heuristic, boolean answer) {
                return answer || heuristic == Heuristic.SILENT_LEADERS;
            }
        };
        solo.start();
    }

    private boolean hasGivenUp() {
        return solo.cast().contains(nullifies(solo.round().view().number()));
    }

    private void finalizeEmptyBlocks(int count) {
        for (int block = 0; block < count; block++) {
            long view = solo.round().view().number();
            head = chain.block(head, view, 1_000 + view);
            solo.certify(finalizes(view, view - 1, head), others)
                    .from(others[0], new Message.BlockResponse(head, Optional.empty(), true));
        }
    }

    @Test
    void afterManyViewsWithoutFinalityOnlyTheViewTimerEndsAView() {
        solo.certify(nullifies(PATIENCE - 1), others);
        assertThat(hasGivenUp()).isTrue();

        solo.certify(nullifies(PATIENCE + 1), others).fire(Timer.Idle.class).deltas(5);
        assertThat(hasGivenUp()).isFalse();
        solo.timeOut();
        assertThat(hasGivenUp()).isTrue();
    }

    @Test
    void soItIsWhileOtherBlocksBecomeFinalButNoneWithAPendingTransaction() {
        finalizeEmptyBlocks(2 * PATIENCE);
        solo.step(new Input.Submitted(List.of(Verified.trusted(chain.transaction(1)))));

        finalizeEmptyBlocks(PATIENCE);
        assertThat(hasGivenUp()).isTrue();
        finalizeEmptyBlocks(1);
        assertThat(hasGivenUp()).isFalse();
    }

    @Test
    void theFallbackOutlastsTheNextFinalBlockUntilTheTransactionsThatHaveWaitedAreGone() {
        solo.step(new Input.Submitted(List.of(Verified.trusted(chain.transaction(1)))));
        solo.certify(nullifies(PATIENCE + 1), others);

        finalizeEmptyBlocks(1);
        assertThat(hasGivenUp()).isFalse();

        solo.clock = chain.transaction(1).expiry().plus(Duration.ofSeconds(1));
        finalizeEmptyBlocks(1);
        assertThat(hasGivenUp()).isTrue();
    }

    @Test
    void aTransactionThatStartsNoTimerIsNeverOverdue() {
        solo.clock = chain.transaction(1).expiry().plus(Duration.ofSeconds(-4));
        finalizeEmptyBlocks(1);
        solo.step(new Input.Submitted(List.of(Verified.trusted(chain.transaction(1)))));

        finalizeEmptyBlocks(2 * PATIENCE + 1);

        assertThat(solo.replica().pending()).hasSize(1);
        assertThat(hasGivenUp()).isTrue();
    }
}
