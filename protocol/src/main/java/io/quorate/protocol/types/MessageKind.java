package io.quorate.protocol.types;

import java.util.List;
import java.util.Locale;

/** The kinds of messages. Size limits and metrics are kept per kind. The number is the field in {@code wire.proto}. */
public enum MessageKind {
    PROPOSAL(1),
    VOTE(2),
    CERTIFICATE(3),
    /** {@link Message.TransactionsMessage}. */
    TRANSACTIONS(4),
    STATUS(5),
    VOTE_REQUEST(6),
    BLOCK_REQUEST(7),
    RANGE_REQUEST(8),
    /** {@link Message.BlockResponse}. */
    BLOCK_RESPONSE(9),
    /** {@link Message.EvidenceMessage}. */
    EVIDENCE(10),
    HISTORY_REQUEST(11),
    HISTORY_RESPONSE(12),
    SNAPSHOT(13),
    COMPACT_PROPOSAL(14),
    BLOCK_TRANSACTIONS(15);

    private static final int LENGTH_DELIMITED = 2;
    private static final List<MessageKind> ALL = List.of(values());

    private final int number;

    MessageKind(int number) {
        this.number = number;
    }

    /** The number of the field in {@code wire.proto}. */
    public int number() {
        return number;
    }

    /** The name in metrics and logs. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The first byte of every encoded message of this kind: a protobuf tag. */
    public int firstByte() {
        return number << 3 | LENGTH_DELIMITED;
    }

    /**
     * The kind of an encoded message, by its first byte (0 to 255). The receiver can thus check the length before it
     * reads the rest.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static MessageKind ofFirstByte(int first) {
        for (MessageKind kind : ALL) {
            if (kind.firstByte() == first) {
                return kind;
            }
        }
        throw new IllegalArgumentException("no message begins with byte " + first);
    }
}
