package io.quorate.network.limits;

import static io.quorate.network.limits.TestClocks.host;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The public has 0.2 of a core for reading, and a host waits after 200 ms of it. */
class ReadThrottleTest {
    private static final ResourceScope GREEDY = host("greedy", 0);

    private final TestClocks time = new TestClocks();
    private final Rate rate = new LimitTree(time.clocks()).rate(Resource.PEER_READ_TIME);
    private final List<Object> events = new ArrayList<>();

    /** A connection whose messages say how many milliseconds they take to read. */
    private EmbeddedChannel connect(ResourceScope from) {
        EmbeddedChannel channel = new EmbeddedChannel(new ReadThrottle(rate, from), new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object millis) {
                events.add(millis);
                time.compute(Duration.ofMillis((int) millis));
            }

            @Override
            public void channelInactive(ChannelHandlerContext context) {
                events.add("closed");
            }
        });
        channel.freezeTime();
        return channel;
    }

    private static boolean readsAfter(int millis, EmbeddedChannel channel) {
        channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
        return channel.config().isAutoRead();
    }

    @Test
    void aScopeInDebtIsReadLaterAlsoOnANewConnection() {
        EmbeddedChannel greedy = connect(GREEDY);

        greedy.writeInbound(300);
        ReadThrottle.want(greedy, true);

        assertThat(connect(GREEDY).config().isAutoRead()).isFalse();
        assertThat(connect(host("modest", 0)).config().isAutoRead()).isTrue();
        assertThat(readsAfter(499, greedy)).isFalse();
        assertThat(readsAfter(1, greedy)).isTrue();
    }

    @Test
    void theEndOfAPauseDoesNotOverruleAHandlerThatWantsNoInput() {
        EmbeddedChannel channel = connect(GREEDY);
        channel.writeInbound(300);
        ReadThrottle.want(channel, false);

        assertThat(readsAfter(500, channel)).isFalse();
        ReadThrottle.want(channel, true);
        assertThat(channel.config().isAutoRead()).isTrue();
    }

    @Test
    void aConnectionThatIsAdmittedAsAValidatorsWaitsOnlyForItsOwnShare() {
        EmbeddedChannel validator = connect(GREEDY);
        connect(GREEDY).writeInbound(5_000);

        ReadThrottle.admit(validator, () -> ResourceScope.validatorOf("bob"));
        validator.writeInbound(100);
        assertThat(validator.config().isAutoRead()).isTrue();

        validator.writeInbound(5_000);
        assertThat(validator.config().isAutoRead()).isFalse();
    }

    /** When a connection ends, epoll reads all that the kernel holds of it, whatever auto-read says. */
    @Test
    void whatAPeerSentBeforeItClosedIsDeliveredDuringAPauseAndPaidFor() {
        EmbeddedChannel greedy = connect(GREEDY);
        greedy.writeInbound(300);
        assertThat(ReadThrottle.isPaused(greedy)).isTrue();

        IntStream.rangeClosed(1, 20).forEach(greedy.pipeline()::fireChannelRead);
        var _ = greedy.close();

        assertThat(events).hasSize(22).endsWith(19, 20, "closed");
        assertThat(rate.waitNanos(GREEDY)).isEqualTo(Duration.ofMillis(1_550).toNanos());
    }
}
