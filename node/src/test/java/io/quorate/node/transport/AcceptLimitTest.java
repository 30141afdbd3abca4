package io.quorate.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class AcceptLimitTest {
    @Test
    void socketsOverTheLimitAreClosedUntilAnotherOneIs() {
        EmbeddedChannel server = new EmbeddedChannel(new AcceptLimit(1));
        EmbeddedChannel first = new EmbeddedChannel();
        EmbeddedChannel second = new EmbeddedChannel();
        EmbeddedChannel third = new EmbeddedChannel();

        server.writeInbound(first, second);
        var unused = first.close();
        server.writeInbound(third);

        assertThat(second.isOpen()).isFalse();
        assertThat(server.inboundMessages()).containsExactly(first, third);
    }

    @Test
    void aReleasedSocketMakesRoomOnce() {
        AcceptLimit limit = new AcceptLimit(1);
        EmbeddedChannel server = new EmbeddedChannel(limit);
        EmbeddedChannel first = new EmbeddedChannel();
        EmbeddedChannel second = new EmbeddedChannel();

        server.writeInbound(first);
        limit.release(first);
        server.writeInbound(second);
        var unused = first.close();
        server.writeInbound(new EmbeddedChannel());

        assertThat(server.inboundMessages()).containsExactly(first, second);
    }

    @Test
    void untrustedPeersDoNotTakeTheSlotsOfKnownSockets() {
        EmbeddedChannel untrusted = new EmbeddedChannel();
        EmbeddedChannel known = new EmbeddedChannel();
        EmbeddedChannel server = new EmbeddedChannel(new AcceptLimit(1, known::equals));

        server.writeInbound(untrusted, new EmbeddedChannel(), known);

        assertThat(server.inboundMessages()).containsExactly(untrusted, known);
    }
}
