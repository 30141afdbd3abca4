package io.quorate.network.p2p;

import io.netty.channel.Channel;
import io.quorate.network.limits.ReadThrottle;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.limits.ResourceScope;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Closes a connection that has left the peer table, once its peer has had the time to read the rest. Event loop only. */
@SuppressWarnings("FutureReturnValueIgnored") // a close that fails shows as a channel that is inactive
final class DelayedClose {
    private final Channel channel;
    private final Capacity slots;
    private final BooleanSupplier isClosing;
    private @Nullable Future<?> closeTimer;

    /** @param isClosing whether the connection no longer receives */
    DelayedClose(Channel channel, Capacity slots, BooleanSupplier isClosing) {
        this.channel = channel;
        this.slots = slots;
        this.isClosing = isClosing;
    }

    void closeAfter(Duration timeout, ResourceScope scope) {
        if (closeTimer != null || !channel.isActive()) {
            return;
        }
        // Such a connection has no slot in the peer table, but takes a file descriptor.
        Optional<Lease> slot = slots.reserve(scope, 1, channel::close);
        if (slot.isEmpty()) {
            channel.close();
            return;
        }
        channel.closeFuture().addListener(closed -> slot.get().close());
        startCloseTimer(timeout);
    }

    /**
     * The timer starts again if this node has paused reading meanwhile: what the peer sent in time may still be unread.
     */
    private void startCloseTimer(Duration timeout) {
        long pauses = ReadThrottle.pausesEnded(channel);
        Runnable expired = () -> {
            if (!isClosing.getAsBoolean()
                    && (ReadThrottle.isPaused(channel) || ReadThrottle.pausesEnded(channel) != pauses)) {
                startCloseTimer(timeout);
            } else {
                channel.close();
            }
        };
        closeTimer = channel.eventLoop().schedule(expired, timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Cancels the timer, which would keep a closed connection in memory. */
    void cancel() {
        Future<?> timer = closeTimer;
        if (timer != null) {
            timer.cancel(false);
        }
    }
}
