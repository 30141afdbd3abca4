package io.quorate.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.node.transport.Clocks;
import io.quorate.node.transport.Origin;
import io.quorate.node.transport.WorkBudget;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Here each read takes a second, and leaves its sender with a wait of a second. */
class ReadGateTest {
    private long cpuNanos;
    private int shedding = 1;
    private final WorkBudget budget =
            new WorkBudget(new Clocks(InstantSource.system(), () -> 0, () -> cpuNanos), () -> shedding);

    private EmbeddedChannel connect(String from) {
        EmbeddedChannel channel = EmbeddedChannel.builder()
                .handlers(new ReadGate(budget, Origin.named(from), 1), new ChannelInboundHandlerAdapter() {
                    @Override
                    public void channelRead(ChannelHandlerContext context, Object bytes) {
                        cpuNanos += TimeUnit.SECONDS.toNanos(1);
                    }
                })
                .build();
        channel.freezeTime();
        return channel;
    }

    private static boolean readsAfterASecond(EmbeddedChannel channel) {
        channel.advanceTimeBy(1, TimeUnit.SECONDS);
        channel.runPendingTasks();
        return channel.config().isAutoRead();
    }

    @Test
    void aCallerInDebtIsReadLaterAlsoOnANewConnection() {
        EmbeddedChannel greedy = connect("greedy");
        greedy.writeInbound("bytes");
        ReadGate.want(greedy, true);

        assertThat(greedy.config().isAutoRead()).isFalse();
        assertThat(connect("greedy").config().isAutoRead()).isFalse();
        assertThat(connect("modest").config().isAutoRead()).isTrue();
        assertThat(readsAfterASecond(greedy)).isTrue();
    }

    @Test
    void theEndOfAPauseDoesNotOverruleAHandlerThatWantsNoInput() {
        EmbeddedChannel channel = connect("greedy");
        channel.writeInbound("bytes");
        ReadGate.want(channel, false);

        assertThat(readsAfterASecond(channel)).isFalse();
        ReadGate.want(channel, true);
        assertThat(channel.config().isAutoRead()).isTrue();
    }

    @Test
    void whileTheNodeShedsLoadCallersInDebtLoseTheirConnectionsIfPausesAreNotEnough() {
        EmbeddedChannel first = connect("greedy");
        EmbeddedChannel second = connect("greedy");
        shedding = 4;

        first.writeInbound("bytes");
        assertThat(first.isOpen()).as("a pause may be enough").isTrue();
        ReadGate.charged(first, () -> cpuNanos += TimeUnit.SECONDS.toNanos(1));
        assertThat(first.isOpen()).isFalse();

        long spent = cpuNanos;
        second.pipeline().fireChannelRead("bytes");
        assertThat(second.isOpen()).isFalse();
        assertThat(cpuNanos).isEqualTo(spent);

        EmbeddedChannel modest = connect("modest");
        ReadGate.charged(modest, () -> cpuNanos += TimeUnit.MILLISECONDS.toNanos(200));
        assertThat(modest.config().isAutoRead()).isFalse();
        assertThat(modest.isOpen()).as("a small debt costs only a pause").isTrue();
    }
}
