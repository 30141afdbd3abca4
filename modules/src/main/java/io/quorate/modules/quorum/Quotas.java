package io.quorate.modules.quorum;

import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.Holder;
import io.quorate.chain.module.Store;
import io.quorate.modules.decisions.QuorumTables;
import io.quorate.modules.proto.QuorumProto;
import java.util.function.UnaryOperator;

/** Counts what each member or guest holds against its quotas, and the totals. See ledger.md, Decisions. */
final class Quotas {
    private Quotas() {}

    /**
     * Charges the holder of a name, and rejects the call if that exceeds a quota.
     *
     * @param name a topic that the sender may write, or its instance
     */
    static void charge(CallContext context, String name, long instances, long openDecisions, long bytes) {
        charge(context, Holder.of(context, name), instances, openDecisions, bytes);
    }

    static void charge(CallContext context, Holder holder, long instances, long openDecisions, long bytes) {
        QuorumProto.Settings quotas = context.settings(QuorumProto.Settings.class);
        QuorumProto.Usage now = add(context, holder.id(), instances, openDecisions, bytes);
        if (instances > 0 && now.getInstances() > quotas.getMaxInstances()) {
            throw QuorumFailures.TOO_MANY_INSTANCES.reject(quotas.getMaxInstances());
        }
        if (openDecisions > 0 && now.getOpenDecisions() > quotas.getMaxOpenDecisions()) {
            throw QuorumFailures.TOO_MANY_OPEN_DECISIONS.reject(quotas.getMaxOpenDecisions());
        }
        if (now.getBytes() > quotas.getMaxBytes()) {
            throw QuorumFailures.STATE_QUOTA_EXCEEDED.reject(quotas.getMaxBytes());
        }
    }

    /** @param holder a {@link Holder#id} */
    static void release(Store store, String holder, long openDecisions, long bytes) {
        add(store, holder, 0, -openDecisions, -bytes);
    }

    static void updateTotals(Store store, UnaryOperator<QuorumProto.Totals.Builder> change) {
        QuorumProto.Totals before = store.getOrDefault(QuorumTables.TOTALS, "");
        store.put(QuorumTables.TOTALS, "", change.apply(before.toBuilder()).build());
    }

    private static QuorumProto.Usage add(Store store, String holder, long instances, long openDecisions, long bytes) {
        QuorumProto.Usage before = store.getOrDefault(QuorumTables.USAGE, holder);
        QuorumProto.Usage after = QuorumProto.Usage.newBuilder()
                .setInstances(before.getInstances() + instances)
                .setOpenDecisions(before.getOpenDecisions() + openDecisions)
                .setBytes(before.getBytes() + bytes)
                .build();
        store.put(QuorumTables.USAGE, holder, after);
        return after;
    }
}
