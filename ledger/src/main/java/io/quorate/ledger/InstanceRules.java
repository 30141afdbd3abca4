package io.quorate.ledger;

import io.quorate.ledger.Failure.Detail;
import io.quorate.ledger.Operation.RegisterInstance;
import io.quorate.ledger.accounts.Summary;
import io.quorate.ledger.accounts.Usage;
import io.quorate.ledger.instances.Instance;
import java.util.Optional;

/** Executes RegisterInstance. See ledger.md, Transactions. */
final class InstanceRules {
    private InstanceRules() {}

    // ledger.md, Transactions: again by the same key changes nothing, by another fails
    static Result register(OperationContext context, RegisterInstance operation) {
        String id = operation.instanceId();
        Optional<Instance> known = Instance.find(context.state(), id);
        if (known.isPresent()) {
            if (!known.get().key().equals(context.sender())) {
                throw FailureReason.INSTANCE_TAKEN.refusal(Detail.of(id));
            }
            return new Result.Registered(id, context.sender(), false);
        }
        context.charge(new Usage(1, 0, 0, id.length() + context.sender().length()));
        new Instance(id, context.sender(), context.block().height(), context.transactionId()).store(context.state());
        context.count(new Summary(0, 0, 1, 0));
        return new Result.Registered(id, context.sender(), true);
    }

    static void checkOwner(OperationContext context, String id) {
        if (!registered(context, id).key().equals(context.sender())) {
            throw FailureReason.NOT_INSTANCE_OWNER.refusal(Detail.of(id));
        }
    }

    /** The instance of an id, which must be registered. */
    static Instance registered(OperationContext context, String id) {
        return Instance.find(context.state(), id)
                .orElseThrow(() -> FailureReason.NOT_REGISTERED.refusal(Detail.of(id)));
    }
}
