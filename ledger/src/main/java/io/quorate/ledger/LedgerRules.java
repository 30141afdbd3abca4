package io.quorate.ledger;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.LedgerTerms;
import io.quorate.protocol.types.Staking;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The fixed rules of one chain.
 *
 * @param limits the limits per sender
 * @param weights the voting weights other than 1 that genesis grants, by key
 * @param oldChain the chain that this one was restarted from
 * @param staking the penalties, and the factors of the effective weight
 * @param votes the scheme of consensus votes
 * @param verifier checks evidence
 */
record LedgerRules(
        LedgerTerms limits,
        SortedMap<PublicKey, Long> weights,
        ChainId chain,
        Optional<ChainId> oldChain,
        Staking staking,
        SignatureScheme votes,
        Verifier verifier) {}
