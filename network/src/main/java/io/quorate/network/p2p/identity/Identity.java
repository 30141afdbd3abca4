package io.quorate.network.p2p.identity;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.types.ChainId;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * How this node identifies itself to peers.
 *
 * @param nodeKey signs for the node; its peer id derives from it
 * @param chain the node's chain; it refuses peers of other chains
 * @param scheme the chain's signature scheme, for the proofs of validators
 * @param validator the proof of the current consensus key, if the node has one. Called on event loops, so it must not
 *     block
 */
public record Identity(
        NodeKey nodeKey, ChainId chain, SignatureScheme scheme, Supplier<Optional<Hello.ValidatorProof>> validator) {
    /** Identifies a node whose consensus key never changes. */
    public Identity(NodeKey nodeKey, ChainId chain, SignatureScheme scheme, Optional<Signer> validator) {
        this(
                nodeKey,
                chain,
                scheme,
                always(validator.map(signer -> Hello.ValidatorProof.sign(signer, chain, nodeKey.peerId()))));
    }

    private static Supplier<Optional<Hello.ValidatorProof>> always(Optional<Hello.ValidatorProof> proof) {
        return () -> proof;
    }

    /** The validator's signed statement that it runs at this node. */
    public Optional<Hello.ValidatorProof> validatorProof() {
        return validator.get();
    }

    /** The consensus key that this node proves. */
    public Optional<PublicKey> consensusKey() {
        return validatorProof().map(Hello.ValidatorProof::key);
    }
}
