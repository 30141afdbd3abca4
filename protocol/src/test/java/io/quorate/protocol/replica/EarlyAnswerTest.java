package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A block is reported before its finalization is synced: consensus.md, Persist before send. */
class EarlyAnswerTest {
    private final TestChain chain = new TestChain(Duration.ofSeconds(2), 1, 1, 1, 1);
    private final int leader = chain.leader(1);
    private final int next = chain.leader(2);
    private final Solo solo = new Solo(chain, chain.leader(3)).start();
    private final Block block = solo.name("a", chain.block(chain.root, 1, 1_000));
    private final VoteSubject finalize = Solo.finalizes(1, 0, block);

    private void decide(Block proposed) {
        solo.propose(proposed, 1, 0)
                .votes(Solo.notarizes(1, 0, proposed), next)
                .votes(Solo.finalizes(1, 0, proposed), leader, next);
    }

    @Test
    void theAnswerWaitsForTheOwnVoteButNotForTheFinalization() {
        decide(block);

        assertThat(solo.takeTrace()).endsWith("< final a");
        assertThat(solo.journal.durable().votes()).contains(finalize);
        assertThat(solo.journal.durable().certificates()).doesNotContain(finalize);
    }

    @Test
    void theNextVoteSyncsTheFinalization() {
        decide(block);
        solo.propose(chain.block(block, 2, 1_001), 2, 1);

        assertThat(solo.journal.durable().certificates()).contains(finalize);
    }

    @Test
    void theNextStatusSyncsTheFinalization() {
        decide(block);
        solo.fire(Timer.Tick.class).fire(Timer.Tick.class);

        assertThat(solo.journal.durable().certificates()).contains(finalize);
    }

    @Test
    void aKilledProcessKeepsTheBlock() {
        decide(block);

        assertThat(solo.restart().store.isDurable(block.id())).isTrue();
    }

    @Test
    void afterAPowerLossTheStoredVotesFinalizeTheBlockAgain() {
        decide(block);
        solo.store.losePower();
        solo.restart();

        assertThat(solo.store.height()).isEqualTo(Height.ZERO);
        assertThat(solo.cast()).contains(finalize);
        assertThat(solo.votes(finalize, leader, next).store.block(block.id())).isPresent();
    }

    @Test
    void theEndOfAnEpochIsSyncedAtOnce() {
        decide(chain.block(chain.root, 1, 2_500));

        assertThat(solo.round()).isEqualTo(Round.of(2, 1));
        assertThat(solo.journal.unsynced()).isZero();
    }
}
