package io.quorate.network.p2p.identity;

import io.quorate.network.p2p.wire.PeerWire;
import io.quorate.protocol.protobuf.FieldLimits;
import io.quorate.protocol.protobuf.StrictReader;
import io.quorate.protocol.types.PeerFault;
import java.time.Duration;
import java.util.Optional;

/**
 * Why a node refuses or closes a connection: the {@code Refusal} of {@code peer.proto}. Only codes and numbers are
 * sent; each side writes its own log message.
 *
 * @param ban the remaining time of a ban; otherwise zero
 * @param fault the fault that has just caused a ban
 * @param detail an addition for this node's log, or empty; never sent
 */
public record ConnectionRefusal(Cause cause, Duration ban, Optional<PeerFault> fault, String detail) {
    /** Generous, because the refusal of a peer with another protocol version must not count as a fault. */
    public static final int MAX_BYTES = 256;

    private static final StrictReader<PeerWire.Refusal> READER =
            StrictReader.of(PeerWire.Refusal.getDefaultInstance(), new FieldLimits(PeerWire.getDescriptor()));

    /** The names are those of {@code peer.proto}. */
    public enum Cause {
        OTHER("no known reason given"),
        VERSION("incompatible protocol versions"),
        CHAIN("these are different chains"),
        INVALID_PROOF("invalid proof of the consensus key"),
        BANNED("banned"),
        DUPLICATE("already connected"),
        NODE_KEY_IN_USE("another process with the same node key is connected: if both run, stop the copy,"
                + " and give it a new base path and its own keys"),
        CONSENSUS_KEY_IN_USE("too many nodes with this consensus key are connected"),
        RESERVED_ONLY("only reserved nodes are accepted"),
        FULL("no free peer slot"),
        RANGE_FULL("no free peer slot for this address range"),
        EVICTED("evicted to free a slot for a peer from another address"),
        NOT_A_MEMBER(
                "the node key belongs to no member, and only members' nodes are accepted: quorate diagnose against the refused node says what to do"),
        KEY_REVOKED("the node key is revoked, or its member was expelled: a member's owner can admit a"
                + " new node key with quorate member add-key");

        private final String message;

        Cause(String message) {
            this.message = message;
        }

        /** Whether a retry is pointless until an operator changes something. */
        public boolean isPermanent() {
            return this == VERSION || this == CHAIN;
        }
    }

    public static ConnectionRefusal of(Cause cause) {
        return of(cause, "");
    }

    public static ConnectionRefusal of(Cause cause, String detail) {
        return new ConnectionRefusal(cause, Duration.ZERO, Optional.empty(), detail);
    }

    public static ConnectionRefusal banned(Duration remaining, Optional<PeerFault> fault) {
        return new ConnectionRefusal(Cause.BANNED, remaining, fault, "");
    }

    /** One line for the log. */
    public String reason() {
        if (cause == Cause.BANNED) {
            return cause.message + " for " + ban.toSeconds() + " s"
                    + fault.map(kind -> ": " + kind).orElse("");
        }
        return detail.isEmpty() ? cause.message : cause.message + ". " + detail;
    }

    public byte[] encode() {
        PeerWire.Refusal.Builder wire = PeerWire.Refusal.newBuilder()
                .setCause(PeerWire.Refusal.Cause.valueOf(cause.name()))
                .setBanSeconds((int) Math.min(ban.toSeconds(), Integer.MAX_VALUE));
        fault.ifPresent(kind -> wire.setFault(PeerWire.Refusal.Fault.valueOf(kind.name())));
        return wire.build().toByteArray();
    }

    /**
     * Never fails: a peer with another protocol version may refuse before its hello. Unknown content is {@code OTHER}.
     */
    public static ConnectionRefusal decode(byte[] bytes) {
        try {
            PeerWire.Refusal wire = READER.read(bytes);
            return new ConnectionRefusal(
                    Cause.valueOf(wire.getCause().name()),
                    Duration.ofSeconds(Integer.toUnsignedLong(wire.getBanSeconds())),
                    wire.getFault() == PeerWire.Refusal.Fault.NONE
                            ? Optional.empty()
                            : Optional.of(PeerFault.valueOf(wire.getFault().name())),
                    "");
        } catch (IllegalArgumentException e) {
            return of(Cause.OTHER);
        }
    }
}
