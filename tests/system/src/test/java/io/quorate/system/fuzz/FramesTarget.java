package io.quorate.system.fuzz;

import static io.quorate.system.fuzz.Oracles.decoded;
import static io.quorate.system.fuzz.Oracles.require;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.network.p2p.connection.Frame;
import io.quorate.network.p2p.connection.FrameDecoder;
import io.quorate.network.p2p.connection.FrameKind;
import io.quorate.network.p2p.connection.MessageCodec;
import io.quorate.network.p2p.connection.MessageReader;
import io.quorate.network.p2p.connection.PartialMessages;
import io.quorate.network.p2p.connection.PeerFaultException;
import io.quorate.network.p2p.connection.Priority;
import io.quorate.network.p2p.connection.Traffic;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.MessageKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;

/** A peer's stream of frames: it yields the same messages however it is split, and leaves no memory reserved. */
final class FramesTarget implements FuzzTarget {
    private static final MessageCodec CODEC = MessageCodec.within(Limits.of(SignatureSchemes.ed25519()));

    @Override
    public List<byte[]> seeds() throws IOException {
        List<byte[]> messages = GoldenSeeds.of("message-*");
        messages.add(CODEC.encode(new Message.SnapshotMessage(new byte[Frame.CHUNK_BYTES])));
        return messages.stream().map(FramesTarget::framed).toList();
    }

    private static byte[] framed(byte[] message) {
        Priority lane = Priority.of(MessageKind.ofFirstByte(Byte.toUnsignedInt(message[0])));
        ByteBuf stream = Unpooled.buffer();
        append(stream, FrameKind.PING, new byte[0]);
        if (lane == Priority.VOTES) {
            append(stream, FrameKind.MESSAGE, message);
            return ByteBufUtil.getBytes(stream);
        }
        for (int at = 0; at < message.length; at += Frame.CHUNK_BYTES) {
            ByteBuf chunk = Unpooled.buffer().writeByte(lane.code());
            if (at == 0) {
                chunk.writeInt(message.length);
            }
            chunk.writeBytes(message, at, Math.min(Frame.CHUNK_BYTES, message.length - at));
            append(stream, at == 0 ? FrameKind.BEGIN : FrameKind.MORE, ByteBufUtil.getBytes(chunk));
        }
        return ByteBufUtil.getBytes(stream);
    }

    private static void append(ByteBuf stream, FrameKind kind, byte[] content) {
        ByteBuf frame = Frame.encode(stream.alloc(), kind, content);
        stream.writeBytes(frame);
        frame.release();
    }

    @Override
    public boolean accepts(byte[] input) {
        List<Bytes> messages = read(input, input.length, true);
        require(messages.equals(read(input, 1 + input.length / 16, true)), "splitting a stream changes no message");
        require(read(input, input.length, false).isEmpty(), "no message passes before the handshake");
        return !messages.isEmpty();
    }

    private static List<Bytes> read(byte[] stream, int step, boolean open) {
        FrameDecoder decoder = new FrameDecoder(CODEC);
        if (open) {
            decoder.open();
        }
        EmbeddedChannel channel = new EmbeddedChannel(decoder);
        for (int at = 0; at < stream.length; at += step) {
            ByteBuf piece = Unpooled.copiedBuffer(stream, at, Math.min(step, stream.length - at));
            try {
                channel.writeInbound(piece);
            } catch (RuntimeException e) {
                if (!(e instanceof PeerFaultException || e.getCause() instanceof PeerFaultException)) {
                    throw e;
                }
            }
        }
        List<Bytes> messages = messages(channel.inboundMessages().stream()
                .map(Frame.class::cast)
                .filter(frame -> EnumSet.of(FrameKind.MESSAGE, FrameKind.BEGIN, FrameKind.MORE)
                        .contains(frame.kind()))
                .toList());
        channel.finishAndReleaseAll();
        return messages;
    }

    private static List<Bytes> messages(List<Frame> frames) {
        PartialMessages partial = new PartialMessages(new Capacity(Resource.PARTIAL_MESSAGES.limit()), () -> 0);
        MessageReader reader = new MessageReader(CODEC, new Traffic(), partial, () -> ResourceScope.LOCAL, task -> {});
        List<Bytes> messages = new ArrayList<>();
        for (Frame frame : frames) {
            var result = decoded(() -> reader.read(frame).map(CODEC::decode));
            if (result.isEmpty()) {
                break;
            }
            result.get().ifPresent(received -> messages.add(Bytes.of(CODEC.encode(received))));
        }
        reader.close();
        require(partial.bytes() == 0, "a closed connection holds no memory");
        return messages;
    }
}
