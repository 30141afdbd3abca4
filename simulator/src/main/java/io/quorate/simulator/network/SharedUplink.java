package io.quorate.simulator.network;

import io.quorate.simulator.time.EventQueue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The uplink of one node. The connections that have unsent bytes in their socket buffers get equal parts of it, as they do
 * under TCP. Not thread-safe.
 */
public final class SharedUplink {
    /** A socket takes a further frame while it holds fewer unsent bytes than this, as Netty and the kernel together do. */
    public static final int SOCKET_BYTES = 32 * 1024;

    private static final int SEGMENT_BYTES = 8 * 1024;

    private final EventQueue queue;
    private final LongSupplier bytesPerSecond;
    private final Deque<Buffer> active = new ArrayDeque<>();
    private boolean isBusy;

    /** @param bytesPerSecond returns the current speed; 0 if that is unlimited */
    public SharedUplink(EventQueue queue, LongSupplier bytesPerSecond) {
        this.queue = queue;
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Returns whether a frame leaves at the moment at which it is written. */
    public boolean isInstant() {
        return !isBusy && bytesPerSecond.getAsLong() == 0;
    }

    /** Opens a socket buffer. It runs {@code onRoom} when it was full, and can take a frame again. */
    public Buffer open(Runnable onRoom) {
        return new Buffer(onRoom);
    }

    /** @param end the number of bytes of the connection up to the last of this frame */
    private record Frame(long end, Runnable onSent) {}

    /** The unsent bytes of one connection. */
    public final class Buffer {
        private final Runnable onRoom;
        private final Deque<Frame> frames = new ArrayDeque<>();
        private long written;
        private long sent;
        private boolean isClosed;

        private Buffer(Runnable onRoom) {
            this.onRoom = onRoom;
        }

        public boolean hasRoom() {
            return written - sent < SOCKET_BYTES;
        }

        /** Adds a frame, and runs {@code onSent} when its last byte has left the node. */
        public void write(int bytes, Runnable onSent) {
            if (isInstant()) {
                onSent.run();
                return;
            }
            if (frames.isEmpty()) {
                active.addLast(this);
            }
            written += bytes;
            frames.addLast(new Frame(written, onSent));
            sendSegment();
        }

        /** Loses the unsent bytes. */
        public void close() {
            isClosed = true;
            frames.clear();
            active.remove(this);
        }

        private void segmentSent(long bytes) {
            boolean wasFull = !hasRoom();
            sent += bytes;
            List<Frame> ended = new ArrayList<>();
            while (!frames.isEmpty() && frames.getFirst().end() <= sent) {
                ended.add(frames.removeFirst());
            }
            if (!frames.isEmpty()) {
                active.addLast(this);
            }
            ended.forEach(frame -> frame.onSent().run());
            if (wasFull && hasRoom() && !isClosed) {
                onRoom.run();
            }
        }
    }

    private void sendSegment() {
        if (isBusy || active.isEmpty()) {
            return;
        }
        isBusy = true;
        Buffer buffer = active.removeFirst();
        long bytes = Math.min(SEGMENT_BYTES, buffer.written - buffer.sent);
        long speed = bytesPerSecond.getAsLong();
        queue.after(speed == 0 ? 0 : 1 + bytes * 1_000_000 / speed, () -> {
            buffer.segmentSent(bytes);
            isBusy = false;
            sendSegment();
        });
    }
}
