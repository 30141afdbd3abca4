package io.quorate.chain.staking;

import io.quorate.chain.members.KeySchemes;
import io.quorate.chain.work.Price;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;

/**
 * The fixed rules of one chain.
 *
 * @param schemes verify the signatures of members' keys
 * @param verifier checks evidence
 */
public record ChainRules(Genesis genesis, KeySchemes schemes, Verifier verifier) {
    public ChainId chain() {
        return genesis.chain();
    }

    /** The scheme of consensus votes. */
    public SignatureScheme votes() {
        return schemes.votes();
    }

    /** The price of checking one signature or key on this chain. */
    public Price signaturePrice() {
        return votes().publicKeyLength() > PublicKey.ADDRESS_BYTES ? Price.POST_QUANTUM_SIGNATURE : Price.SIGNATURE;
    }
}
