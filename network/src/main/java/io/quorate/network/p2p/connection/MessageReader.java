package io.quorate.network.p2p.connection;

import io.netty.buffer.ByteBuf;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.types.MessageKind;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Reads the messages of one peer from its frames: short ones whole, long ones in chunks. Event loop only. */
public final class MessageReader {

    private final Traffic traffic;
    private final Map<Integer, Reassembly> lanes = new HashMap<>();

    /** @param scope the peer's current scope */
    public MessageReader(
            MessageCodec codec,
            Traffic traffic,
            PartialMessages partial,
            Supplier<ResourceScope> scope,
            Executor eventLoop) {

        this.traffic = traffic;
        for (Priority priority : Priority.values()) {
            lanes.put(priority.code(), new Reassembly(codec, priority, partial, scope, eventLoop));
        }
    }

    /**
     * Reads a frame that carries a message or a part of one.
     *
     * @return the encoded message that the frame completes, if any
     * @throws IllegalArgumentException if the frame is invalid
     */
    public Optional<byte[]> read(Frame frame) {
        ByteBuf content = frame.content();
        Optional<byte[]> whole = switch (frame.kind()) {
            case BEGIN -> lane(content).begin(content);
            case MORE -> lane(content).more(content);
            default -> Optional.of(frame.bytes());
        };
        whole.ifPresent(this::count);
        return whole;
    }

    private Reassembly lane(ByteBuf content) {
        int lane = content.isReadable() ? content.readUnsignedByte() : -1;
        return Optional.ofNullable(lanes.get(lane)).orElseThrow(() -> new IllegalArgumentException("no lane " + lane));
    }

    private void count(byte[] bytes) {
        traffic.received(MessageKind.ofFirstByte(Byte.toUnsignedInt(bytes[0])), Frame.HEADER_BYTES + bytes.length);
    }

    /** Releases the partly received messages. */
    public void close() {
        lanes.values().forEach(Reassembly::close);
    }
}
