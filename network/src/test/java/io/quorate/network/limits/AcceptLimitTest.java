package io.quorate.network.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.network.transport.Origin;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.ResourceScope.Level;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AcceptLimitTest {
    private static final ResourceScope UNKNOWN = Origin.named("eve").handshakeScope();
    private static final ResourceScope VALIDATOR = ResourceScope.validatorOf("bob");

    private final TestClocks time = new TestClocks();
    private ResourceScope from = UNKNOWN;
    private final EmbeddedChannel listener = new EmbeddedChannel(new AcceptLimit(
            new LimitTree(time.clocks()).rate(Resource.CONNECTS),
            new Capacity(Limit.of(Level.HANDSHAKES, 1).and(Level.MEMBERS, 1)),
            child -> from));

    private EmbeddedChannel connect(ResourceScope scope) {
        from = scope;
        EmbeddedChannel child = new EmbeddedChannel();
        listener.writeInbound(child);
        return child;
    }

    /** Of so many connections, each of which ends at once. */
    private long accepted(ResourceScope scope, int connections) {
        listener.inboundMessages().clear();
        IntStream.range(0, connections).forEach(i -> AcceptLimit.release(connect(scope)));
        return listener.inboundMessages().size();
    }

    @Test
    void socketsOverTheLimitAreRefusedUntilAnotherOneCloses() {
        EmbeddedChannel first = connect(UNKNOWN);
        EmbeddedChannel second = connect(UNKNOWN);
        var _ = first.close();
        EmbeddedChannel third = connect(UNKNOWN);

        assertThat(second.isOpen()).isFalse();
        assertThat(listener.inboundMessages()).containsExactly(first, third);
    }

    @Test
    void aReleasedSocketMakesRoomOnce() {
        EmbeddedChannel first = connect(UNKNOWN);
        AcceptLimit.release(first);
        EmbeddedChannel second = connect(UNKNOWN);
        var _ = first.close();
        connect(UNKNOWN);

        assertThat(listener.inboundMessages()).containsExactly(first, second);
    }

    @Test
    void unknownPeersDoNotTakeTheSlotsOfValidators() {
        connect(UNKNOWN);

        assertThat(connect(UNKNOWN).isOpen()).isFalse();
        assertThat(connect(VALIDATOR).isOpen()).isTrue();
    }

    @Test
    void connectionFloodFromOneHostIsRateLimitedAndDoesNotBlockOthers() {
        assertThat(accepted(UNKNOWN, 2_500)).isEqualTo(2_001);
        assertThat(accepted(Origin.named("charlie").handshakeScope(), 10)).isEqualTo(10);
        assertThat(accepted(VALIDATOR, 10)).isEqualTo(10);
        assertThat(accepted(ResourceScope.LOCAL, 2_500)).isEqualTo(2_500);

        time.pass(Duration.ofMillis(110));
        assertThat(accepted(UNKNOWN, 500)).isEqualTo(110);
    }
}
