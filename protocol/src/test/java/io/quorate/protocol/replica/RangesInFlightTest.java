package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** network.md, Serving: which of a peer's waiting requests for ranges are answered. */
class RangesInFlightTest {
    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 30, 30, 30);
    private final Solo solo = new Solo(chain, 0).start();

    private List<Long> answersToSixRequests() {
        Block head = chain.root;
        for (int view = 1; view <= 6; view++) {
            head = chain.block(head, view, 1_000 + view);
            solo.propose(head, view, view - 1).certify(Solo.finalizes(view, view - 1, head), 1, 2, 3);
        }
        solo.hasRoom = false;
        for (int height = 1; height <= 6; height++) {
            solo.from(1, new Message.RangeRequest(new Height(height), 1));
        }
        solo.hasRoom = true;
        return solo.fire(Timer.Tick.class).sent(Message.BlockResponse.class).stream()
                .map(response -> response.block().height().number())
                .toList();
    }

    @Test
    void aPeerGetsItsNewestFourInOrder() {
        assertThat(answersToSixRequests()).containsExactly(3L, 4L, 5L, 6L);
    }
}
