package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.notarizes;
import static io.quorate.protocol.replica.Solo.nullifies;
import static io.quorate.protocol.replica.Solo.round;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The journal stays short while nothing becomes final, and a restart loses nothing: consensus.md, Persist before send.
 */
class JournalBoundTest {
    private static final int VIEWS = 1_000;
    private static final int FULL_AT = 400;

    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
    private final Solo solo = new Solo(chain, (chain.leader(VIEWS + 1) + 1) % 4, FULL_AT).start();
    private final int[] others =
            IntStream.range(0, 4).filter(i -> i != solo.self).toArray();
    private final Block block = chain.block(chain.root, 1, 500);

    private void nullify(int from) {
        for (int view = from; view <= VIEWS; view++) {
            solo.timeOutAtOnce().certify(nullifies(view), others);
            assertThat(solo.journal.size()).isLessThanOrEqualTo(FULL_AT);
        }
    }

    private void losePower() {
        solo.store.losePower();
        solo.restart();
    }

    @Test
    void afterAThousandFailedViewsItVotesOnCertificatesThatLeftTheJournal() {
        solo.propose(block, 1, 0).certify(notarizes(1, 0, block), others);
        nullify(2);
        losePower();
        assertThat(solo.round()).isEqualTo(round(VIEWS + 1));

        Block next = chain.block(block, VIEWS + 1, 700);
        solo.propose(next, VIEWS + 1, 1);

        assertThat(solo.cast()).contains(notarizes(VIEWS + 1, 1, next));
        assertThat(solo.refusals).isZero();
    }

    @Test
    void aVoteThatLeftTheJournalIsNotContradicted() {
        nullify(1);
        losePower();

        solo.certify(notarizes(1, 0, block), others);

        assertThat(solo.journal.durable().votes()).doesNotContain(nullifies(1));
        assertThat(solo.cast()).doesNotContain(Solo.finalizes(1, 0, block));
        assertThat(solo.refusals).isZero();
    }

    @Test
    void aFinalizationThatWaitsForItsBlockOutlastsTheJournal() {
        solo.certify(Solo.finalizes(1, 0, block), others);
        nullify(2);
        losePower();

        solo.propose(block, 1, 0);

        assertThat(solo.store.height().number()).isEqualTo(1);
    }

    @Test
    @Tag("full")
    void thousandsOfNotarizedBlocksLeaveTheJournalAndStillBecomeFinal() {
        int views = 3_000;
        Solo follower = new Solo(chain, solo.self, 2_000);
        follower.hasKey = false;
        follower.start();
        Block last = chain.root;
        for (int view = 1; view <= views; view++) {
            last = chain.block(last, view, view);
            follower.propose(last, view, view - 1).certify(notarizes(view, view - 1, last), others);
            assertThat(follower.journal.size()).isLessThanOrEqualTo(2_000);
        }
        follower.store.losePower();

        follower.restart().certify(Solo.finalizes(views, views - 1, last), others);
        for (int step = 0; step < views && follower.store.height().number() < views; step++) {
            follower.fire(Timer.Continue.class);
        }

        assertThat(follower.store.height().number()).isEqualTo(views);
    }
}
