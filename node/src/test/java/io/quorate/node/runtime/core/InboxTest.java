package io.quorate.node.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.limits.ResourceScope;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.types.PeerId;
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
            assertThat(inbox.poll()).isNotNull();
        }
        assertThat(offeredUntilDropped("bob")).isEqualTo(share);
    }
}
