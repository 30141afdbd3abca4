package io.quorate.network.p2p;

/**
 * A connection that failed during dialling or the handshake, or that the peer refused.
 *
 * @param address the dialled address, or the remote address of an inbound connection
 * @param inbound whether the peer dialled
 * @param kind how to treat the failure
 * @param reason one line for the log
 */
public record FailedConnection(String address, boolean inbound, Kind kind, String reason) {
    /** How to treat the failure. */
    public enum Kind {
        /** The peer closed the connection before it identified itself, as port scanners do. */
        CLOSED_EARLY,
        /** The peer has another id than its address says, or is on another chain. Retrying does not help. */
        WRONG_PEER,
        /** Anything else. */
        OTHER
    }

    static FailedConnection of(String address, boolean inbound, String reason) {
        return new FailedConnection(address, inbound, Kind.OTHER, reason);
    }
}
