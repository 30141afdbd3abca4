package io.quorate.chain.staking;

import io.quorate.chain.members.KeySchemes;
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
}
