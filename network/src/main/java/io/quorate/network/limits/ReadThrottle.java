package io.quorate.network.limits;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.ResourceScope;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Charges a connection's scope for the time that it takes of the event loop, and pauses reading while the scope has to
 * wait. TCP then slows the sender down. It is the first handler, so that TLS and decoding count too.
 *
 * <p>It holds no bytes: what has been read is passed on at once, also during a pause. So nothing is lost when the
 * connection ends, at which epoll reads all that the kernel has. Event loop only.
 */
public final class ReadThrottle extends ChannelDuplexHandler {
    /** The events that later handlers get. */
    public enum Event {
        /** A pause has ended. A handler that ended its turn goes on with the input that it holds. */
        NEXT_TURN
    }

    private final Rate time;
    private Supplier<ResourceScope> scope;

    /** Whether the later handlers want input. */
    private boolean wanted = true;

    /** Whether a later handler has asked for one read during the pause. */
    private boolean asked;

    /** Whether a task is being charged, within which others must not be charged again. */
    private boolean charging;

    /** Whether the pause lasts until {@link #proceed}. */
    private boolean suspended;

    private long pauses;
    private @Nullable Future<?> pause;

    public ReadThrottle(Rate time, ResourceScope scope) {
        this.time = time;
        this.scope = () -> scope;
    }

    /** Charges another scope from now on, because it is known who is at the other end. */
    public static void admit(Channel channel, Supplier<ResourceScope> scope) {
        ReadThrottle throttle = channel.pipeline().get(ReadThrottle.class);
        if (throttle != null) {
            throttle.scope = scope;
        }
    }

    /** The scope that a connection is charged to now; empty if it has no throttle. */
    public static Optional<ResourceScope> scope(Channel channel) {
        return Optional.ofNullable(channel.pipeline().get(ReadThrottle.class)).map(throttle -> throttle.scope.get());
    }

    /** Starts or stops reading a connection. Its handlers call this in place of {@code setAutoRead}. */
    public static void want(Channel channel, boolean input) {
        ReadThrottle throttle = channel.pipeline().get(ReadThrottle.class);
        if (throttle != null) {
            throttle.wanted = input;
        }
        channel.config().setAutoRead(input && (throttle == null || throttle.pause == null));
    }

    /** Runs a task of a connection at its scope's cost. To write an answer takes longer than to read the request. */
    public static void charged(Channel channel, Runnable task) {
        ChannelHandlerContext context = channel.pipeline().context(ReadThrottle.class);
        if (context == null) {
            task.run();
        } else {
            ((ReadThrottle) context.handler()).charge(context, task);
        }
    }

    /** Pauses reading for the wait of another rate, unless it is paused already. */
    public static void delay(Channel channel, long nanos) {
        ChannelHandlerContext context = nanos > 0 ? channel.pipeline().context(ReadThrottle.class) : null;
        if (context != null) {
            ((ReadThrottle) context.handler()).pause(context, nanos);
        }
    }

    /**
     * Pauses reading at least until the other connections of the event loop have been read. {@link Event#NEXT_TURN}
     * follows, unless the connection ends first.
     *
     * @return false if the connection has no throttle, and therefore takes no turns
     */
    public static boolean endTurn(Channel channel) {
        ReadThrottle throttle = channel.pipeline().get(ReadThrottle.class);
        if (throttle != null) {
            delay(channel, Math.max(1, throttle.time.waitNanos(throttle.scope.get())));
        }
        return throttle != null;
    }

    /** Pauses reading until {@link #proceed} is called. */
    public static void suspend(Channel channel) {
        ReadThrottle throttle = channel.pipeline().get(ReadThrottle.class);
        if (throttle != null) {
            if (throttle.pause != null) {
                throttle.pause.cancel(false);
            }
            throttle.pause = channel.newPromise();
            throttle.suspended = true;
            channel.config().setAutoRead(false);
        }
    }

    /** Ends a suspension. Reading goes on in the connection's next turn. */
    public static void proceed(Channel channel) {
        ReadThrottle throttle = channel.pipeline().get(ReadThrottle.class);
        if (throttle != null && throttle.suspended) {
            throttle.suspended = false;
            throttle.pause = null;
            endTurn(channel);
        }
    }

    /** Whether an open connection waits for {@link #proceed}. */
    public static boolean isSuspended(Channel channel) {
        ReadThrottle throttle = channel.pipeline().get(ReadThrottle.class);
        return throttle != null && throttle.suspended && channel.isActive();
    }

    /**
     * Number of pauses of a connection that have ended. If it is the same twice and none lasts, reading was not paused.
     */
    public static long pausesEnded(Channel channel) {
        ReadThrottle throttle = channel.pipeline().get(ReadThrottle.class);
        return throttle == null ? 0 : throttle.pauses;
    }

    public static boolean isPaused(Channel channel) {
        ReadThrottle throttle = channel.pipeline().get(ReadThrottle.class);
        return throttle != null && throttle.pause != null;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        pause(context, time.waitNanos(scope.get()));
        context.fireChannelActive();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        charge(context, () -> context.fireChannelRead(bytes));
    }

    private void charge(ChannelHandlerContext context, Runnable task) {
        spend(task);
        // The task may have admitted the connection to another scope.
        pause(context, time.waitNanos(scope.get()));
    }

    private void spend(Runnable task) {
        if (charging) {
            task.run();
            return;
        }
        charging = true;
        try {
            time.run(scope.get(), task);
        } finally {
            charging = false;
        }
    }

    private void pause(ChannelHandlerContext context, long wait) {
        if (wait > 0 && pause == null && context.channel().isActive()) {
            pause = context.executor().schedule(() -> resume(context), wait, TimeUnit.NANOSECONDS);
            context.channel().config().setAutoRead(false);
        }
    }

    /** Does not ask for the wait again: the scope's other connections could keep this one waiting for ever. */
    private void resume(ChannelHandlerContext context) {
        pause = null;
        pauses++;
        spend(() -> context.fireUserEventTriggered(Event.NEXT_TURN));
        if (pause != null) {
            return;
        }
        if (asked) {
            asked = false;
            context.read();
        }
        // Pipelined requests that were read before are served here.
        spend(() -> context.channel().config().setAutoRead(wanted));
    }

    @Override
    public void read(ChannelHandlerContext context) {
        if (pause == null) {
            context.read();
        } else {
            asked = true;
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (pause != null) {
            pause.cancel(false); // the timer would keep the connection in memory
        }
    }
}
