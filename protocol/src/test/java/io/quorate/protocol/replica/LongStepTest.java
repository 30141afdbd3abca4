package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A replica that is far behind must not commit all missing blocks in one step: it would send nothing meanwhile. */
class LongStepTest {
    private static final int BLOCKS = 250;

    @Test
    void aLongChainOfFinalBlocksIsCommittedInSeveralSteps() {
        TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
        Solo solo = new Solo(chain, 0).start();
        List<Block> blocks = new ArrayList<>(List.of(chain.root));
        for (int view = 1; view <= BLOCKS; view++) {
            blocks.add(chain.block(blocks.get(view - 1), view, 100L * view));
        }
        Block last = blocks.get(BLOCKS);
        solo.certify(Solo.finalizes(BLOCKS, BLOCKS - 1, last), 1, 2, 3);
        for (int height = BLOCKS; height >= 1; height--) {
            solo.from(1, new Message.BlockResponse(blocks.get(height), Optional.empty()));
        }

        List<Long> heights = new ArrayList<>(List.of(height(solo)));
        while (height(solo) < BLOCKS && heights.size() < BLOCKS) {
            solo.fire(Timer.Continue.class);
            heights.add(height(solo));
        }
        assertThat(heights).containsExactly(100L, 200L, (long) BLOCKS);
        assertThat(solo.armed).noneMatch(Timer.Continue.class::isInstance);
    }

    /**
     * Executing one block on top of thousands that are not final yet takes longer than a view. A restarted validator
     * did this for minutes, and took no finalization meanwhile.
     */
    @Test
    void aReplicaThatIsBehindExecutesNothingBeforeItIsFinal() {
        TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
        Solo solo = new Solo(chain, 0);
        AtomicInteger executed = new AtomicInteger();
        solo.application = new LogApplication() {
            @Override
            public Outcome execute(MerkleState parent, BlockContext context, List<Transaction> transactions) {
                executed.incrementAndGet();
                return super.execute(parent, context, List.of()); // the headers have the results of empty blocks
            }
        };
        solo.start();
        List<Block> blocks = new ArrayList<>(List.of(chain.root));
        for (int view = 1; view < BLOCKS; view++) {
            Block empty = chain.block(blocks.get(view - 1), view, view);
            Block block = TestChain.holding(empty, List.of(chain.transaction(view)), 1);
            blocks.add(block);
            solo.certify(Solo.notarizes(view, view - 1, block), 1, 2, 3);
        }
        solo.propose(chain.block(blocks.get(BLOCKS - 1), BLOCKS, BLOCKS), BLOCKS, BLOCKS - 1);
        for (int height = 1; height < BLOCKS; height++) {
            solo.from(1, new Message.BlockResponse(blocks.get(height), Optional.empty()));
        }
        assertThat(executed).hasValue(0);

        solo.certify(Solo.finalizes(BLOCKS - 1, BLOCKS - 2, blocks.get(BLOCKS - 1)), 1, 2, 3);
        while (height(solo) < BLOCKS - 1) {
            solo.fire(Timer.Continue.class);
        }
        assertThat(solo.cast()).as("it votes once it is not behind any more").isNotEmpty();
    }

    /** Otherwise the certificates of the next epoch, which follow in the journal, would be dropped. */
    @Test
    void startupRestoresAllFinalBlocksFromTheJournal() {
        TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
        Solo solo = new Solo(chain, 0, 10_000).start();
        Block parent = chain.root;
        for (int view = 1; view <= BLOCKS; view++) {
            Block block = chain.block(parent, view, 100L * view);
            solo.propose(block, view, view - 1);
            solo.certify(Solo.notarizes(view, view - 1, block), 1, 2, 3);
            solo.certify(Solo.finalizes(view, view - 1, block), 1, 2, 3);
            parent = block;
        }
        assertThat(height(solo)).isEqualTo(BLOCKS);

        solo.journal.sync();
        solo.store.losePower();
        solo.restart();

        assertThat(height(solo)).isEqualTo(BLOCKS);
    }

    private static long height(Solo solo) {
        return solo.replica().snapshot().head().height().number();
    }
}
