package io.quorate.network.p2p;

import io.quorate.network.p2p.connection.MessageCodec;
import io.quorate.protocol.sending.MessageEncoding;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.MessageKind;
import java.util.Optional;

/** Encodes messages for the send scheduler. A message that one thread sends to several peers in turn is encoded once. */
final class WireEncoding implements MessageEncoding<WireEncoding.Encoded> {
    /** Several connections may share the bytes, so nobody modifies them. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Encoded(MessageKind kind, byte[] bytes) {}

    private record Last(Message message, Encoded encoded) {}

    private final MessageCodec codec;

    @SuppressWarnings("ThreadLocalUsage") // each network has its own codec
    private final ThreadLocal<Optional<Last>> last = ThreadLocal.withInitial(Optional::empty);

    WireEncoding(MessageCodec codec) {
        this.codec = codec;
    }

    @Override
    public Encoded encode(Message message) {
        Optional<Last> same = last.get().filter(earlier -> isSame(earlier.message(), message));
        if (same.isPresent()) {
            return same.get().encoded();
        }
        Encoded encoded = new Encoded(message.kind(), codec.encode(message));
        last.set(Optional.of(new Last(message, encoded)));
        return encoded;
    }

    /** Each connection assembles its own messages of transactions and compact proposals, which are usually equal. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(Message earlier, Message message) {
        return earlier == message
                || ((message instanceof Message.TransactionsMessage || message instanceof Message.CompactProposal)
                        && message.equals(earlier));
    }

    @Override
    public int length(Encoded encoded) {
        return encoded.bytes().length;
    }
}
