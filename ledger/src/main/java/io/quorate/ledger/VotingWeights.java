package io.quorate.ledger;

import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.ledger.decisions.Weighting;
import io.quorate.protocol.types.ValidatorSet;

/** Reads the weight of a vote from the current state. See ledger.md, Decisions. */
final class VotingWeights {
    private VotingWeights() {}

    /** The weight of an instance that the key registered. */
    static long of(OperationContext context, Weighting weighting, PublicKey key) {
        return switch (weighting) {
            case EQUAL -> 1;
            case STAKE -> stake(context, key);
            case EFFECTIVE -> effective(context, key);
        };
    }

    // ledger.md, Transactions: 1, unless genesis grants the key more or the key is a validator's account
    private static long stake(OperationContext context, PublicKey key) {
        return ValidatorAccount.find(context.state(), key)
                .map(account -> account.stake().units())
                .orElseGet(() -> context.rules().weights().getOrDefault(key, 1L));
    }

    // ledger.md, Decisions: of the validator whose account key registered the instance, else 0; fixed within an epoch
    private static long effective(OperationContext context, PublicKey key) {
        ValidatorSet set = context.block().validators();
        return ValidatorAccount.find(context.state(), key)
                .filter(VotingWeights::isValidator)
                .flatMap(ValidatorAccount::keys)
                .flatMap(keys -> set.indexOf(keys.current()))
                .map(index -> set.get(index).leaderWeight())
                .orElse(0L);
    }

    /** A jailed validator has no weight, although it stays in the set until the epoch ends. */
    private static boolean isValidator(ValidatorAccount account) {
        return switch (account.status()) {
            case ACTIVE, LEAVING -> true;
            case OUT, JOINING, JAILED, UNJAILING, JAILED_FOR_GOOD -> false;
        };
    }
}
