package io.quorate.modules.quorum;

import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.Holder;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.StateReader;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.decisions.Instance;
import io.quorate.modules.quorum.QuorumOperation.RegisterInstance;
import java.util.Optional;

/**
 * Finds instances, and executes RegisterInstance. An id with a slash is a member's instance, which the chain keeps; one
 * without is a guest's, which this module keeps. See ledger.md, Names.
 */
final class InstanceRules {
    private InstanceRules() {}

    // ledger.md, Transactions: again by the same key changes nothing, by another fails
    static QuorumResult register(CallContext context, RegisterInstance operation) {
        String id = operation.instanceId();
        if (Names.member(id).isPresent() || !context.mayWrite(id)) {
            throw QuorumFailures.NOT_A_GUEST.reject(id);
        }
        Optional<Instance> known = Instance.find(context, id);
        if (known.isPresent()) {
            if (!known.get().key().equals(context.sender())) {
                throw QuorumFailures.INSTANCE_TAKEN.reject(id);
            }
            return new QuorumResult.Registered(id, context.sender(), false);
        }
        Quotas.charge(context, id, 1, 0, id.length() + context.sender().length());
        new Instance(id, context.sender(), context.height(), context.transactionId()).store(context);
        Quotas.updateTotals(context, totals -> totals.setInstances(totals.getInstances() + 1));
        return new QuorumResult.Registered(id, context.sender(), true);
    }

    static void checkOwner(CallContext context, String id) {
        Optional<PublicKey> key = registered(context, id).key();
        if (key.isEmpty()) {
            throw QuorumFailures.INSTANCE_REVOKED.reject(id);
        }
        if (!key.get().equals(context.sender())) {
            throw QuorumFailures.NOT_INSTANCE_OWNER.reject(id);
        }
    }

    /** The instance of an id, which must be registered. */
    static VotingInstance registered(ReadContext context, String id) {
        Optional<String> member = Names.member(id);
        if (member.isEmpty()) {
            Instance guest = Instance.find(context, id).orElseThrow(() -> QuorumFailures.NOT_REGISTERED.reject(id));
            return new VotingInstance(id, Optional.of(guest.key()), member);
        }
        Optional<PublicKey> key = context.instanceKey(id);
        if (key.isEmpty() && !context.isInstance(id)) {
            throw QuorumFailures.NOT_REGISTERED.reject(id);
        }
        return new VotingInstance(id, key, member);
    }

    /** The {@link Holder#id} that an instance's votes are charged to. It never changes, whatever its key. */
    static String holder(StateReader state, String id) {
        return Names.member(id)
                .map(Holder::idOf)
                .orElseGet(() -> Instance.find(state, id).orElseThrow().key().toHex());
    }
}
