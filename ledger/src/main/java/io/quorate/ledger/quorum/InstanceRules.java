package io.quorate.ledger.quorum;

import io.quorate.chain.module.CallContext;
import io.quorate.ledger.decisions.Instance;
import io.quorate.ledger.quorum.QuorumOperation.RegisterInstance;
import java.util.Optional;

/** Executes RegisterInstance. See ledger.md, Transactions. */
final class InstanceRules {
    private InstanceRules() {}

    // ledger.md, Transactions: again by the same key changes nothing, by another fails
    static QuorumResult register(CallContext context, RegisterInstance operation) {
        String id = operation.instanceId();
        Optional<Instance> known = Instance.find(context, id);
        if (known.isPresent()) {
            if (!known.get().key().equals(context.sender())) {
                throw QuorumFailures.INSTANCE_TAKEN.reject(id);
            }
            return new QuorumResult.Registered(id, context.sender(), false);
        }
        Quotas.charge(context, 1, 0, id.length() + context.sender().length());
        new Instance(id, context.sender(), context.height(), context.transactionId()).store(context);
        Quotas.updateTotals(context, totals -> totals.setInstances(totals.getInstances() + 1));
        return new QuorumResult.Registered(id, context.sender(), true);
    }

    static void checkOwner(CallContext context, String id) {
        if (!registered(context, id).key().equals(context.sender())) {
            throw QuorumFailures.NOT_INSTANCE_OWNER.reject(id);
        }
    }

    /** The instance of an id, which must be registered. */
    static Instance registered(CallContext context, String id) {
        return Instance.find(context, id).orElseThrow(() -> QuorumFailures.NOT_REGISTERED.reject(id));
    }
}
