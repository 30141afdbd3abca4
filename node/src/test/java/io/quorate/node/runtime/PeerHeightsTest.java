package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.View;
import org.junit.jupiter.api.Test;

class PeerHeightsTest {
    private static final PeerId BOB = new PeerId("12D3bob");

    private final PeerHeights heights = new PeerHeights();

    private static Message status(long height) {
        return new Message.StatusMessage(new Status(Round.GENESIS, new Height(height), Round.GENESIS, Signers.none(1)));
    }

    @Test
    void aPeerWithoutAStatusIsAtZero() {
        heights.connected(BOB);
        assertThat(heights.of(BOB)).isEqualTo(Height.ZERO);
    }

    @Test
    void aStatusUpdatesTheHeight() {
        heights.connected(BOB);
        heights.received(BOB, status(41));
        heights.received(BOB, new Message.VoteRequest(new Round(new Epoch(0), new View(9))));
        assertThat(heights.of(BOB)).isEqualTo(new Height(41));
        heights.received(BOB, status(42));
        assertThat(heights.of(BOB)).isEqualTo(new Height(42));
    }

    /** network.md, Defence. */
    @Test
    void theHeightDoesNotDecreaseWithinAConnection() {
        heights.connected(BOB);
        heights.received(BOB, status(42));
        heights.received(BOB, status(7));
        assertThat(heights.of(BOB)).isEqualTo(new Height(42));
    }

    @Test
    void aNewConnectionResetsTheHeight() {
        heights.connected(BOB);
        heights.received(BOB, status(42));
        heights.disconnected(BOB);
        assertThat(heights.of(BOB)).isEqualTo(Height.ZERO);
        heights.connected(BOB);
        heights.received(BOB, status(3));
        assertThat(heights.of(BOB)).isEqualTo(new Height(3));
    }

    @Test
    void aDisconnectedPeerIsIgnored() {
        heights.received(BOB, status(42));
        assertThat(heights.of(BOB)).isEqualTo(Height.ZERO);
    }
}
