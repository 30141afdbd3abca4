package io.quorate.node.p2p;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.SocketChannelConfig;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Limits the time that an event loop spends on what untrusted peers send, since they share it with the votes of
 * validators. In each period of 100 ms, all untrusted peers of the event loop together have a fifth of it. What comes
 * after that is held until a later period, and more is not read: TCP slows the sender down. Bytes are lost only if
 * their connection ends meanwhile. Thread-safe.
 */
final class StrangerTime {
    static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long LIMIT_NANOS = PERIOD_NANOS / 5;

    private static final long MAX_DEBT_NANOS = 20 * LIMIT_NANOS;

    /** The handshakes of validators need this time too, so it shrinks less than other shares. */
    private static final int MAX_SHEDDING = 4;

    /** One read is held, as a rule. But when a connection ends, epoll reads all that the kernel has of it. */
    static final int MAX_HELD_READS = 8;

    /**
     * The kernel lets the buffer of a peer that sends much grow to 32 MB. An untrusted peer's is fixed once it exceeds
     * this.
     */
    static final int MAX_RECEIVE_BUFFER_BYTES = 512 << 10;

    /** A handshake takes fewer reads. A validator counts as an untrusted peer until then, and must keep its buffer. */
    private static final int HANDSHAKE_READS = 16;

    private final LongSupplier nanoTime;
    private final IntSupplier shedding;
    private final Function<ChannelHandlerContext, Object> thread;
    private final Map<Object, Budget> budgets = new ConcurrentHashMap<>();

    /**
     * @param shedding the number by which the time of untrusted peers is divided now
     * @param thread tells the event loop of a connection
     */
    StrangerTime(LongSupplier nanoTime, IntSupplier shedding, Function<ChannelHandlerContext, Object> thread) {
        this.nanoTime = nanoTime;
        this.shedding = shedding;
        this.thread = thread;
    }

    /** The time that untrusted peers have taken of one event loop, which is the only thread that uses this. */
    private static final class Budget {
        private long since;
        private long spent;

        Budget(long now) {
            since = now;
        }

        /** How long untrusted peers must wait, in nanoseconds; 0 if there is time left in this period. */
        long waitNanos(long now) {
            if (now - since >= PERIOD_NANOS) {
                // One long read is paid for by the next periods. The cap is for a pause of the whole process.
                spent = Math.max(0, Math.min(spent, MAX_DEBT_NANOS) - (now - since) / PERIOD_NANOS * LIMIT_NANOS);
                since = now;
            }
            return spent < LIMIT_NANOS ? 0 : since + PERIOD_NANOS - now;
        }
    }

    /** The first handler of a connection. */
    final class Brake extends ChannelDuplexHandler {
        private final Predicate<ChannelHandlerContext> untrusted;
        private final Deque<Object> held = new ArrayDeque<>();
        private Budget budget = new Budget(nanoTime.getAsLong());

        private long reads;
        private boolean overrun;

        /** @param untrusted whether what the connection sends is limited now */
        Brake(Predicate<ChannelHandlerContext> untrusted) {
            this.untrusted = untrusted;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            budget = budgets.computeIfAbsent(thread.apply(context), eventLoop -> new Budget(nanoTime.getAsLong()));
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            reads++;
            if (overrun || held.size() == MAX_HELD_READS) {
                drop(context, bytes);
            } else if (!held.isEmpty()) {
                held.add(bytes);
            } else if (untrusted.test(context)) {
                held.add(bytes);
                limitReceiveBuffer(context.channel());
                passHeld(context);
            } else {
                context.fireChannelRead(bytes);
            }
        }

        /** A fixed buffer never grows again. So a node that sends little, and may join the validators, keeps its own. */
        private void limitReceiveBuffer(Channel channel) {
            if (reads > HANDSHAKE_READS
                    && channel.isActive()
                    && channel.config() instanceof SocketChannelConfig socket
                    && socket.getReceiveBufferSize() > MAX_RECEIVE_BUFFER_BYTES) {
                socket.setReceiveBufferSize(MAX_RECEIVE_BUFFER_BYTES / 2); // Linux doubles it
            }
        }

        private void drop(ChannelHandlerContext context, Object bytes) {
            ReferenceCountUtil.release(bytes);
            if (!overrun) {
                overrun = true;
                context.executor().execute(() -> {
                    var unused = context.close();
                });
            }
        }

        private void passHeld(ChannelHandlerContext context) {
            while (!held.isEmpty()) {
                long begin = nanoTime.getAsLong();
                long wait = budget.waitNanos(begin);
                if (wait > 0) {
                    context.channel().config().setAutoRead(false);
                    var unused = context.executor().schedule(() -> goOn(context), wait, TimeUnit.NANOSECONDS);
                    return;
                }
                context.fireChannelRead(held.remove());
                budget.spent += (nanoTime.getAsLong() - begin) * Math.min(MAX_SHEDDING, shedding.getAsInt());
            }
        }

        private void goOn(ChannelHandlerContext context) {
            passHeld(context);
            if (held.isEmpty()) {
                context.fireChannelReadComplete();
                context.channel().config().setAutoRead(true);
            }
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            if (held.isEmpty()) {
                context.fireChannelReadComplete();
            }
        }

        /** TLS asks for more when it has no whole record, which it can't have while bytes are held. */
        @Override
        public void read(ChannelHandlerContext context) {
            if (held.isEmpty()) {
                context.read();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            while (!held.isEmpty()) {
                ReferenceCountUtil.release(held.remove());
            }
            context.fireChannelInactive();
        }
    }
}
