package io.quorate.network.p2p.connection;

import io.netty.buffer.ByteBuf;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.types.MessageKind;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reassembles the messages of one lane from chunks, one message at a time. The buffer grows with the received bytes and
 * counts against the limit that all peers share ({@link PartialMessages}). If that drops the message, the rest of it is
 * skipped. Event loop only.
 */
public final class Reassembly {
    private static final byte[] NONE = new byte[0];

    private final MessageCodec codec;
    private final Priority priority;
    private final PartialMessages partial;
    private final Supplier<ResourceScope> scope;
    private final Executor eventLoop;
    private byte[] bytes = NONE;
    private int total;
    private int filled;
    /** The partial message; null if there is none or it was dropped. */
    private PartialMessages.@Nullable Part part;

    /** @param scope the peer's current scope */
    public Reassembly(
            MessageCodec codec,
            Priority priority,
            PartialMessages partial,
            Supplier<ResourceScope> scope,
            Executor eventLoop) {
        this.codec = codec;
        this.priority = priority;
        this.partial = partial;
        this.scope = scope;
        this.eventLoop = eventLoop;
    }

    /**
     * Handles the first chunk, from the message's length on.
     *
     * @return the message if it is complete
     * @throws IllegalArgumentException if the chunk is invalid
     */
    public Optional<byte[]> begin(ByteBuf chunk) {
        if (total != 0) {
            throw new IllegalArgumentException("a new message began before the previous one was complete");
        }
        if (chunk.readableBytes() < Integer.BYTES + 1) {
            throw new IllegalArgumentException("a first chunk without content");
        }
        long announced = chunk.readUnsignedInt();
        MessageKind kind = MessageKind.ofFirstByte(chunk.getUnsignedByte(chunk.readerIndex()));
        if (Priority.of(kind) != priority) {
            throw new IllegalArgumentException("a " + kind.label() + " in the lane " + priority);
        }
        if (announced > codec.maxBytes(kind)) {
            throw new IllegalArgumentException("a " + kind.label() + " of " + announced + " bytes; at most "
                    + codec.maxBytes(kind) + " may be sent");
        }
        requireFull(chunk, announced);
        total = Math.toIntExact(announced);
        if (total > chunk.readableBytes()) {
            part = partial.begin(scope.get(), which -> eventLoop.execute(() -> drop(which)));
        }
        resize(Math.min(total, 2 * Frame.CHUNK_BYTES));
        return add(chunk);
    }

    /**
     * Handles a further chunk.
     *
     * @return the message if it is complete
     * @throws IllegalArgumentException if no message has begun, or the chunk has the wrong length
     */
    public Optional<byte[]> more(ByteBuf chunk) {
        if (total == 0) {
            throw new IllegalArgumentException("a continuation chunk without a first chunk");
        }
        requireFull(chunk, total - filled);
        return add(chunk);
    }

    /** Rejects chunks that are not full, because many short ones would only cost this node more work. */
    private static void requireFull(ByteBuf chunk, long left) {
        long full = Math.min(left, Frame.CHUNK_BYTES);
        if (chunk.readableBytes() != full) {
            throw new IllegalArgumentException(
                    "a chunk of " + chunk.readableBytes() + " bytes where " + full + " belong");
        }
    }

    private Optional<byte[]> add(ByteBuf chunk) {
        int count = chunk.readableBytes();
        boolean dropped = bytes.length == 0;
        if (!dropped) {
            if (filled + count > bytes.length) {
                resize((int) Math.min(total, 2L * (filled + count)));
            }
            chunk.readBytes(bytes, filled, count);
        }
        filled += count;
        if (filled < total) {
            return Optional.empty();
        }
        byte[] whole = bytes;
        close();
        return dropped ? Optional.empty() : Optional.of(whole);
    }

    private void resize(int length) {
        if (part != null) {
            part.resized(length);
        }
        bytes = Arrays.copyOf(bytes, length);
    }

    private void drop(PartialMessages.Part which) {
        if (part == which) {
            part = null;
            bytes = NONE;
        }
    }

    /** Releases the buffer, because the message is complete or the connection is closed. */
    void close() {
        if (part != null) {
            part.end();
        }
        part = null;
        bytes = NONE;
        total = 0;
        filled = 0;
    }
}
