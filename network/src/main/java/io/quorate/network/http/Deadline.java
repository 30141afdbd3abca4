package io.quorate.network.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Closes a connection when its time is over. Each request moves the deadline three times, so the timer is left alone unless it
 * would fire too late. Event loop only.
 */
final class Deadline {
    private long dueAt;
    private long firesAt;
    private @Nullable ScheduledFuture<?> timer;

    /** Replaces the previous deadline. */
    void set(ChannelHandlerContext context, Duration time) {
        dueAt = context.executor().ticker().nanoTime() + time.toNanos();
        if (timer == null || dueAt - firesAt < 0) {
            cancel();
            arm(context, time.toNanos());
        }
    }

    private void arm(ChannelHandlerContext context, long nanos) {
        firesAt = dueAt;
        timer = context.executor().schedule(() -> onTimer(context), nanos, TimeUnit.NANOSECONDS);
    }

    private void onTimer(ChannelHandlerContext context) {
        timer = null;
        long left = dueAt - context.executor().ticker().nanoTime();
        if (left > 0) {
            arm(context, left);
        } else {
            var _ = context.close();
        }
    }

    void cancel() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }
}
