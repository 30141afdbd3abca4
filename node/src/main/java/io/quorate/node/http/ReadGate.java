package io.quorate.node.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import io.quorate.node.transport.Origin;
import io.quorate.node.transport.WorkBudget;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Charges another machine for the time that its connection takes of the event loop, and reads no more while it is in
 * debt. No call pays for empty frames, chunks of one byte or refused requests, and they cost the sender nearly nothing.
 *
 * <p>A pause does not stop the work for what was read before, and each connection brings some. So while the node sheds load, it
 * resets the connections of callers deep in debt if pauses are not enough. Event loop only.
 */
final class ReadGate extends ChannelDuplexHandler {
    private final WorkBudget budget;
    private final Origin from;
    private final int price;
    /** Whether the later handlers want input. */
    private boolean wanted = true;
    /** Whether a later handler has asked for one read during the pause. */
    private boolean asked;

    private @Nullable Future<?> pause;

    /** @param price the factor of the charge */
    ReadGate(WorkBudget budget, Origin from, int price) {
        this.budget = budget;
        this.from = from;
        this.price = price;
    }

    /** Starts or stops reading a connection. Its handlers call this in place of {@code setAutoRead}. */
    static void want(Channel channel, boolean input) {
        ReadGate gate = channel.pipeline().get(ReadGate.class);
        if (gate != null) {
            gate.wanted = input;
        }
        channel.config().setAutoRead(input && (gate == null || gate.pause == null));
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        pauseIfInDebt(context);
        context.fireChannelActive();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        if (budget.isOverrun(from)) {
            ReferenceCountUtil.release(bytes);
            LingeringClose.closeNow(context.channel());
        } else {
            charge(context, () -> context.fireChannelRead(bytes));
        }
    }

    /** Runs a task of a connection at its caller's cost. To write an answer takes longer than to read the request. */
    static void charged(Channel channel, Runnable task) {
        ChannelHandlerContext context = channel.pipeline().context(ReadGate.class);
        if (context == null) {
            task.run();
        } else {
            ((ReadGate) context.handler()).charge(context, task);
        }
    }

    private void charge(ChannelHandlerContext context, Runnable task) {
        budget.run(from, price, task);
        pauseIfInDebt(context);
    }

    private void pauseIfInDebt(ChannelHandlerContext context) {
        long wait = budget.ownWaitNanos(from);
        if (wait > 0 && budget.isOverrun(from)) {
            LingeringClose.closeNow(context.channel());
        } else if (wait > 0 && pause == null && context.channel().isActive()) {
            pause = context.executor().schedule(() -> resume(context), wait, TimeUnit.NANOSECONDS);
            context.channel().config().setAutoRead(false);
        }
    }

    /** Does not ask for the caller's debt again: its other connections could keep this one waiting for ever. */
    private void resume(ChannelHandlerContext context) {
        pause = null;
        if (asked) {
            asked = false;
            context.read();
        }
        // Pipelined requests that were read before are served here.
        budget.run(from, price, () -> context.channel().config().setAutoRead(wanted));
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
