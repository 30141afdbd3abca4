package io.quorate.protocol.types;

/** What a node sends to its signer. See consensus.md, Signers. */
public sealed interface SignerCall permits SignerCall.Open, SignerCall.Ping, SigningRequest {
    /** Asks to be the node that the signer serves, and for the handshake proofs and stored votes of its keys. */
    record Open(ChainId chain, NodeStanding standing) implements SignerCall {}

    /** Keeps the session open. A node sends one each second. */
    record Ping(NodeStanding standing) implements SignerCall {}
}
