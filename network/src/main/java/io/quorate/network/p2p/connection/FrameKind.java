package io.quorate.network.p2p.connection;

import io.quorate.network.p2p.identity.ConnectionRefusal;
import io.quorate.network.p2p.identity.Hello;
import java.util.List;

/** Kind of a frame, encoded in the byte after the length. */
public enum FrameKind {
    /** The {@link Hello}: the first frame of each side. */
    HELLO(1),
    /** Accepts the peer's hello; empty. */
    ACCEPT(2),
    /** Refuses the peer, with a {@link ConnectionRefusal}; the last frame of its sender. */
    REFUSE(3),
    /** Keep-alive; empty. */
    PING(4),
    /** Signed peer records. */
    PEERS(5),
    /** A whole message of {@link Priority#VOTES}. */
    MESSAGE(6),
    /** A message's first chunk: lane 1, length of the whole 4, bytes. */
    BEGIN(7),
    /** A message's next chunk: lane 1, bytes. */
    MORE(8),
    /** Tells the peer that a second process has connected with its node key or its consensus key; empty. */
    CLONE(9);

    private static final List<FrameKind> ALL = List.of(values());

    private final int code;

    FrameKind(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    /** Whether a peer may send this kind during the handshake. */
    boolean isHandshake() {
        return this == HELLO || this == ACCEPT || this == REFUSE;
    }

    /**
     * The kind with a code.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static FrameKind ofCode(int code) {
        for (FrameKind kind : ALL) {
            if (kind.code == code) {
                return kind;
            }
        }
        throw new IllegalArgumentException("no frame kind " + code);
    }
}
