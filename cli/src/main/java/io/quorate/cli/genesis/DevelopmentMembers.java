package io.quorate.cli.genesis;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.VotingPower;

/** Creates genesis validators from the public development keys. */
public final class DevelopmentMembers {
    /** Stake of each validator. */
    public static final long STAKE = 100;

    private DevelopmentMembers() {}

    public static Genesis.Member of(DevelopmentKeys keys, SignatureScheme votes) {
        return new Genesis.Member(
                keys.id(),
                keys.validator(votes).publicKey(),
                keys.account(votes).publicKey().address(),
                new VotingPower(STAKE));
    }
}
