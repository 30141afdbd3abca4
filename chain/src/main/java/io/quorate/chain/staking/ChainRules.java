package io.quorate.chain.staking;

import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Staking;
import java.util.Optional;

/**
 * The fixed rules of one chain.
 *
 * @param previousChain the chain that this one was restarted from
 * @param staking the penalties, and the factors of the effective weight
 * @param votes the scheme of consensus votes
 * @param verifier checks evidence
 */
public record ChainRules(
        ChainId chain, Optional<ChainId> previousChain, Staking staking, SignatureScheme votes, Verifier verifier) {}
