package io.quorate.modules.decisions.execution;

import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.ReadContext;
import io.quorate.crypto.signature.PublicKey;
import java.util.Optional;

/** Finds the instances that members have registered in the chain's module "members". See ledger.md, Names. */
final class InstanceRules {
    private InstanceRules() {}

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
        Optional<PublicKey> key = context.instanceKey(id);
        if (key.isEmpty() && !context.isInstance(id)) {
            throw QuorumFailures.NOT_REGISTERED.reject(id);
        }
        return new VotingInstance(id, key);
    }

    /** The member that an instance belongs to, and that its votes are charged to. */
    static String member(String id) {
        return Names.member(id).orElseThrow();
    }
}
