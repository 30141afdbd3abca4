package io.quorate.modules.decisions.execution;

import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.Store;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Elector;
import io.quorate.modules.decisions.QuorumTables;
import io.quorate.modules.decisions.Rules;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.proto.QuorumProto;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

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

    /**
     * The listed instances with their weights. No stake and no grant counts twice, so their sum is within {@link
     * Rules#MAX_WEIGHT}.
     */
    static List<Elector> electors(CallContext context, DecisionRules rules, List<VotingInstance> listed) {
        List<Share> shares = listed.stream()
                .map(instance -> share(context, rules.weighting(), instance))
                .toList();
        if (rules.weighting() != Weighting.EQUAL) {
            check(shares);
        }
        return shares.stream()
                .map(share -> new Elector(
                        share.instance(), share.weight(), rules.electorate().groupOf(share.instance())))
                .toList();
    }

    /** @param holder the account whose stake, or the key whose grant, gives the weight, in hex */
    private record Share(String instance, String holder, long weight) {}

    // ledger.md, Weights
    private static Share share(CallContext context, Weighting weighting, VotingInstance instance) {
        String key = instance.key().map(PublicKey::toHex).orElse("");
        if (weighting == Weighting.EQUAL) {
            return new Share(instance.id(), key, 1);
        }
        PublicKey account = context.memberAccount(instance.member()).orElseThrow();
        long stake = context.stake(account).orElse(0);
        if (stake == 0) {
            return new Share(
                    instance.id(),
                    key,
                    context.getOrDefault(QuorumTables.WEIGHTS, key).getWeight());
        }
        return new Share(
                instance.id(),
                account.toHex(),
                weighting == Weighting.STAKE ? stake : context.effectiveWeight(account));
    }

    private static void check(List<Share> shares) {
        // ledger.md, Weights: an elector without weight must not be able to block the opening
        List<Share> weighted =
                shares.stream().filter(share -> share.weight() > 0).toList();
        if (weighted.isEmpty()) {
            throw QuorumFailures.NO_WEIGHT.reject();
        }
        Map<String, String> counted = new TreeMap<>();
        for (Share share : weighted) {
            String earlier = counted.put(share.holder(), share.instance());
            if (earlier != null) {
                throw QuorumFailures.SHARED_WEIGHT.reject(earlier, share.instance());
            }
        }
    }
}
