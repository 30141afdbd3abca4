package io.quorate.protocol.types;

import java.util.Locale;

/**
 * The kinds of faults of a peer. Each needs content that no honest node sends, whatever third parties do. A rate or a
 * late message is never a fault (network.md, Defence).
 */
public enum PeerFault implements Rejection.Code {
    /** Bytes that cannot be decoded. */
    MALFORMED,
    INVALID_SIGNATURE,
    /** A certificate without a quorum, with an invalid signature, or with signers that do not fit the validator set. */
    INVALID_CERTIFICATE,
    /** A block whose body does not match its header, or a false block served as final. */
    INVALID_BLOCK,
    /** A proposal that is not by the leader of its view. */
    WRONG_LEADER,
    /** Evidence that does not prove what it claims. */
    INVALID_EVIDENCE,
    /** A block or transaction of another chain. */
    WRONG_CHAIN;

    /** The name in metrics and RPC results. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
