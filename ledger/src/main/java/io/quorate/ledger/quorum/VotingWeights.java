package io.quorate.ledger.quorum;

import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Store;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.ledger.decisions.QuorumTables;
import io.quorate.ledger.decisions.Weighting;
import io.quorate.ledger.proto.QuorumProto;
import java.util.List;

/** The weights of votes. See ledger.md, Decisions. */
final class VotingWeights {
    private static final int MAX_WEIGHTS = 10_000;

    /** Maximum sum of the weights of genesis. Added to the largest total stake, it does not overflow a long. */
    private static final long WEIGHT_LIMIT = 1L << 60;

    private VotingWeights() {}

    /** Checks and stores the weights that genesis grants. */
    static void initialize(Store store, List<QuorumProto.Weight> weights) {
        if (weights.size() > MAX_WEIGHTS) {
            throw new IllegalArgumentException("genesis grants a weight to at most " + MAX_WEIGHTS + " accounts");
        }
        long remaining = WEIGHT_LIMIT;
        for (QuorumProto.Weight granted : weights) {
            String account = granted.getAccount();
            if (!account.matches("[0-9a-f]{64}|[0-9a-f]{" + 2 * PublicKey.ADDRESS_BYTES + "}")) {
                throw new IllegalArgumentException("the account of a weight is a key or an address, in lower-case hex");
            }
            if (store.get(QuorumTables.WEIGHTS, account).isPresent()) {
                throw new IllegalArgumentException("the account " + account + " has two weights");
            }
            if (granted.getWeight() < 1 || granted.getWeight() > remaining) {
                throw new IllegalArgumentException("a weight is at least 1, and all together are at most 2^60");
            }
            remaining -= granted.getWeight();
            store.put(QuorumTables.WEIGHTS, account, granted);
        }
    }

    /** The weight of an instance that the account registered. */
    static long of(CallContext context, Weighting weighting, PublicKey account) {
        return switch (weighting) {
            case EQUAL -> 1;
            // ledger.md, Transactions: 1, unless genesis grants the key more or the key is a validator's account
            case STAKE -> context.stake(account).orElseGet(() -> granted(context, account));
            case EFFECTIVE -> context.effectiveWeight(account);
        };
    }

    private static long granted(StateReader state, PublicKey account) {
        return state.get(QuorumTables.WEIGHTS, account.toHex())
                .map(QuorumProto.Weight::getWeight)
                .orElse(1L);
    }
}
