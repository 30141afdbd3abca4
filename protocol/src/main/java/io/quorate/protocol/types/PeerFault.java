package io.quorate.protocol.types;

/** The kinds of faults of a peer. Each is certainly the fault of the peer that sent the message, never of timing. */
public enum PeerFault {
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
    WRONG_CHAIN,
    /** A block that was not requested. */
    UNREQUESTED,
    /** More messages than the rate limit allows. */
    FLOOD,
    /** Too many repetitions of old messages. */
    REPLAY
}
