package io.quorate.network.p2p;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.util.concurrent.ScheduledFuture;
import io.quorate.network.p2p.connection.Frame;
import io.quorate.network.p2p.connection.FrameKind;
import io.quorate.network.p2p.connection.Priority;
import io.quorate.protocol.sending.SendScheduler;
import io.quorate.protocol.sending.SendStep;
import io.quorate.protocol.types.MessageKind;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Writes the frames of one connection as fast as its peer reads them. Only {@link #bytesOut} may be called outside the event loop. */
@SuppressWarnings("FutureReturnValueIgnored") // a write that fails shows as a channel that is inactive
final class FrameWriter {
    /** Bytes to write before other peers of the event loop have their turn. */
    private static final int TURN_BYTES = 1024 * 1024;

    private final Environment environment;
    private final Channel channel;
    private final SendScheduler<WireEncoding.Encoded>.Outlet outlet;
    private final Runnable wake;
    private final AtomicLong bytesOut = new AtomicLong();
    private @Nullable ScheduledFuture<?> drainTimer;
    private int stalledChecks;
    private boolean isDraining;
    private boolean isUnflushed;

    /** @param wake has {@link #drain} called soon */
    FrameWriter(
            Environment environment,
            Channel channel,
            SendScheduler<WireEncoding.Encoded>.Outlet outlet,
            Runnable wake) {
        this.environment = environment;
        this.channel = channel;
        this.outlet = outlet;
        this.wake = wake;
    }

    long bytesOut() {
        return bytesOut.get();
    }

    /** Writes queued messages. */
    void drain() {
        // The flushes below make the channel writable again, which needs no further call.
        isDraining = true;
        try {
            writeFrames();
        } finally {
            isDraining = false;
        }
    }

    private void writeFrames() {
        for (int written = 0; channel.isActive() && channel.isWritable(); ) {
            if (written >= TURN_BYTES) {
                wake.run();
                break;
            }
            SendStep<WireEncoding.Encoded> step = outlet.next();
            if (!(step instanceof SendStep.Write<WireEncoding.Encoded> write)) {
                if (step instanceof SendStep.Wait<WireEncoding.Encoded> wait) {
                    wakeAfter(wait.nanos());
                }
                break;
            }
            MessageKind kind = write.message().kind();
            ByteBuf frame = Frame.of(
                    channel.alloc(), Priority.of(kind), write.message().bytes(), write.offset(), write.length());
            int size = frame.readableBytes();
            environment.traffic().sent(kind, size);
            bytesOut.addAndGet(size);
            written += size;
            isUnflushed = true;
            channel.write(frame);
            if (!channel.isWritable()) {
                flush();
            }
        }
        flush();
    }

    private void flush() {
        if (isUnflushed) {
            isUnflushed = false;
            channel.flush();
        }
    }

    private void wakeAfter(long nanos) {
        ScheduledFuture<?> earlier = drainTimer;
        if (earlier != null && !earlier.isDone()) {
            if (earlier.getDelay(TimeUnit.NANOSECONDS) <= nanos) {
                return;
            }
            earlier.cancel(false);
        }
        drainTimer = channel.eventLoop().schedule(wake, nanos, TimeUnit.NANOSECONDS);
    }

    void writeControl(FrameKind kind, byte[] content) {
        environment.traffic().transportSent(Frame.HEADER_BYTES + content.length);
        bytesOut.addAndGet(Frame.HEADER_BYTES + content.length);
        channel.writeAndFlush(Frame.encode(channel.alloc(), kind, content));
    }

    void onWritable() {
        stalledChecks = 0;
        if (!isDraining) {
            wake.run();
        }
    }

    /** Sends a keep-alive if there is room. Returns false once the peer has read nothing for the idle time. */
    boolean keepAlive() {
        if (channel.isWritable()) {
            stalledChecks = 0;
            writeControl(FrameKind.PING, new byte[0]);
            return true;
        }
        NetworkConfig.Times times = environment.config().times();
        return ++stalledChecks <= times.idle().toMillis() / times.keepAlive().toMillis();
    }
}
