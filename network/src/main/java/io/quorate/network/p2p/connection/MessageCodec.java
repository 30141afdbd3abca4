package io.quorate.network.p2p.connection;

import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.codec.WireCodec;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.MessageKind;

/** Encodes and decodes messages. The first byte is the {@link MessageKind}. Thread-safe. */
public interface MessageCodec {
    /** Encodes a message. */
    byte[] encode(Message message);

    /**
     * Decodes a message.
     *
     * @throws IllegalArgumentException with a reason, if the bytes are malformed; no other exception
     */
    Message decode(byte[] bytes);

    /** Maximum length of a message of this kind, in bytes. */
    int maxBytes(MessageKind kind);

    /** The protocol's codec, with the limits of a chain. */
    static MessageCodec within(Limits limits) {
        return new MessageCodec() {
            @Override
            public byte[] encode(Message message) {
                return WireCodec.encode(message);
            }

            @Override
            public Message decode(byte[] bytes) {
                return WireCodec.decode(bytes, limits);
            }

            @Override
            public int maxBytes(MessageKind kind) {
                return limits.bytes(kind);
            }
        };
    }
}
