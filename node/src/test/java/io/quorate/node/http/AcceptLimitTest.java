package io.quorate.node.http;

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
}
