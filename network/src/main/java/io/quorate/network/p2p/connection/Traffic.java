package io.quorate.network.p2p.connection;

import io.quorate.protocol.types.MessageKind;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the bytes of frames since the start, by direction and kind of message. The overhead of TLS and TCP is not
 * included. Thread-safe.
 */
public final class Traffic {
    private final Map<MessageKind, LongAdder> in = counters();
    private final Map<MessageKind, LongAdder> out = counters();
    private final LongAdder transportIn = new LongAdder();
    private final LongAdder transportOut = new LongAdder();

    public Traffic() {}

    private static Map<MessageKind, LongAdder> counters() {
        Map<MessageKind, LongAdder> counters = new EnumMap<>(MessageKind.class);
        for (MessageKind kind : MessageKind.values()) {
            counters.put(kind, new LongAdder());
        }
        return counters;
    }

    /** Bytes received in messages of one kind. */
    public long in(MessageKind kind) {
        return counter(in, kind).sum();
    }

    /** Bytes sent in messages of one kind. */
    public long out(MessageKind kind) {
        return counter(out, kind).sum();
    }

    /** Bytes received in handshakes, peer records and keep-alives. */
    public long transportIn() {
        return transportIn.sum();
    }

    /** Bytes sent in handshakes, peer records and keep-alives. */
    public long transportOut() {
        return transportOut.sum();
    }

    void received(MessageKind kind, long bytes) {
        counter(in, kind).add(bytes);
    }

    public void sent(MessageKind kind, long bytes) {
        counter(out, kind).add(bytes);
    }

    public void transportReceived(long bytes) {
        transportIn.add(bytes);
    }

    public void transportSent(long bytes) {
        transportOut.add(bytes);
    }

    private static LongAdder counter(Map<MessageKind, LongAdder> counters, MessageKind kind) {
        LongAdder counter = counters.get(kind);
        if (counter == null) {
            throw new IllegalStateException("no counter for " + kind);
        }
        return counter;
    }
}
