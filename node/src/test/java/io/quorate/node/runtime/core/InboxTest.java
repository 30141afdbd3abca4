package io.quorate.node.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.limits.ResourceScope;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InboxTest {
    private static final PeerId BOB = new PeerId("12D3bob");
    private int connections;

    private final Inbox inbox = new Inbox();

    /** Each input comes over another connection. */
    private int offeredUntilDropped(String member) {
        int taken = 0;
        while (inbox.offer(
                ResourceScope.nodesOf(member).connection("" + connections++),
                Inbox.Lane.CONSENSUS,
                new Input.Disconnected(BOB),
                true,
                () -> {})) {
            taken++;
        }
        return taken;
    }

    @Test
    void droppedInputsAreCounted() {
        assertThat(inbox.dropped()).isZero();
        offeredUntilDropped("bob");
        assertThat(inbox.dropped()).isEqualTo(1);
    }

    @Test
    void allNodesOfAMemberHaveOneShareAndLeaveRoomForItsValidator() {
        offeredUntilDropped("bob");
        assertThat(inbox.offer(
                        ResourceScope.validatorOf("bob").connection("v"),
                        Inbox.Lane.CONSENSUS,
                        new Input.Disconnected(BOB),
                        true,
                        () -> {}))
                .isTrue();
        assertThat(inbox.offer(new Input.Disconnected(BOB))).isTrue();
    }

    @Test
    void takenInputsFreeThePeersShare() {
        int share = offeredUntilDropped("bob");
        for (int i = 0; i < share; i++) {
            assertThat(Inboxes.next(inbox)).isNotNull();
        }
        assertThat(offeredUntilDropped("bob")).isEqualTo(share);
    }

    private void offer(String member, Inbox.Lane lane, Message message) {
        Input input = new Input.Received(new PeerId(member), message, false, new Input.Content.Ignored());
        assertThat(inbox.offer(ResourceScope.validatorOf(member).connection(""), lane, input, true, () -> {}))
                .isTrue();
    }

    /** The senders of the inputs that one step takes. */
    private List<String> step(Supplier<Input> poll) {
        inbox.beginStep();
        return Stream.generate(poll)
                .takeWhile(Objects::nonNull)
                .map(input -> ((Input.Received) input).from().text())
                .toList();
    }

    @Test
    void aSendersBacklogDelaysAnotherByOneInputAndIsSpreadOverSteps() {
        Message request = new Message.VoteRequest(Round.of(1, 1));
        for (int i = 0; i < 1_000; i++) {
            offer("mallory", Inbox.Lane.CONSENSUS, request);
        }
        offer("bob", Inbox.Lane.CONSENSUS, request);

        assertThat(step(inbox::pollConsensus)).startsWith("mallory", "bob").hasSize(Inbox.CONSENSUS_PER_SENDER + 1);
        assertThat(step(inbox::pollConsensus)).hasSize(Inbox.CONSENSUS_PER_SENDER);
    }

    @Test
    void aConsensusStepTakesNoBulkAndABulkStepIsBounded() {
        for (int i = 0; i < 1_000; i++) {
            offer("mallory", Inbox.Lane.BULK, new Message.TransactionsMessage(Optional.empty(), List.of()));
        }
        offer("bob", Inbox.Lane.BULK, new Message.RangeRequest(Height.ZERO, 64));

        assertThat(step(inbox::pollConsensus)).isEmpty();
        assertThat(step(inbox::pollBulk)).containsExactly("mallory");
        assertThat(step(inbox::pollBulk))
                .as("a request that reads the disk fills a step")
                .containsExactly("bob");
        assertThat(step(inbox::pollBulk)).hasSize(Inbox.BULK_PER_STEP);
    }
}
