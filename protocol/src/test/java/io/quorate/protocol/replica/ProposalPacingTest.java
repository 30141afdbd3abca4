package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** consensus.md, When a leader proposes. The replica leads view 2. */
class ProposalPacingTest {
    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
    private final Solo solo = new Solo(chain, chain.leader(2)).start();
    private int salt;

    private Input submit(int count) {
        List<Verified<Transaction>> transactions = IntStream.range(0, count)
                .mapToObj(number -> Verified.trusted(chain.transaction(TestChain.signer(100), salt++, new byte[1])))
                .toList();
        return new Input.Submitted(transactions);
    }

    /** Makes a block of so many transactions final in view 1, ten milliseconds after its proposal. */
    private void finalizeBlockOf(int count) {
        Input load = submit(count);
        Solo first = new Solo(chain, chain.leader(1)).start();
        first.step(load);
        Block block =
                first.broadcast(Message.ProposalMessage.class).get(0).proposal().block();
        solo.step(load);
        solo.propose(block, 1, 0);
        pass(10);
        solo.certify(Solo.finalizes(1, 0, block), 0, 1, 2, 3);
    }

    private void pass(long millis) {
        solo.clock = solo.clock.plus(Duration.ofMillis(millis));
    }

    private List<Integer> proposed() {
        return solo.broadcast(Message.ProposalMessage.class).stream()
                .map(message -> message.proposal().block().transactions().size())
                .toList();
    }

    @Test
    void aLoneClientNeverWaits() {
        finalizeBlockOf(1);
        solo.step(submit(1));
        assertThat(proposed()).containsExactly(1);
    }

    @Test
    void callsThatHaveWaitedForTheSameStepShareABlock() {
        TestChain ofOne = new TestChain(Duration.ofHours(1), 1);
        Solo alone = new Solo(ofOne, 0).start();

        alone.step(IntStream.range(0, 50)
                .mapToObj(call -> new Input.Submitted(
                        List.of(Verified.trusted(ofOne.transaction(TestChain.signer(100), call, new byte[1])))))
                .toArray(Input[]::new));

        assertThat(alone.store.head().orElseThrow().block().transactions()).hasSize(50);
    }

    @Test
    void underLoadALeaderWaitsForThreeFifthsOfWhatWasPending() {
        finalizeBlockOf(10);
        solo.step(submit(5));
        assertThat(proposed()).isEmpty();
        solo.step(submit(1));
        assertThat(proposed()).containsExactly(6);
    }

    @Test
    void theWaitEndsFortyMillisecondsAfterThePreviousProposal() {
        finalizeBlockOf(10);
        solo.step(submit(1));
        assertThat(solo.delays).containsEntry(new Timer.Recheck(Solo.round(2)), Duration.ofMillis(30));
        pass(30);
        solo.fire(Timer.Recheck.class);
        assertThat(proposed()).containsExactly(1);
    }

    @Test
    void aClockThatIsSetBackEndsTheWait() {
        finalizeBlockOf(10);
        pass(-500);
        solo.step(submit(1));
        assertThat(proposed()).containsExactly(1);
    }

    @Test
    void aLoadIsForgottenAfterTwoSeconds() {
        finalizeBlockOf(10);
        IntStream.range(0, 2 * Replica.TICKS_PER_SECOND).forEach(tick -> solo.fire(Timer.Tick.class));
        solo.step(submit(1));
        assertThat(proposed()).containsExactly(1);
    }
}
