package io.quorate.ledger.quorum;

import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.Store;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.ledger.decisions.QuorumTables;
import io.quorate.ledger.proto.QuorumProto;
import java.util.function.UnaryOperator;

/** Counts what each sender holds against its quotas, and the totals. See ledger.md, Decisions. */
final class Quotas {
    private Quotas() {}

    /** Charges the sender, and rejects the call if that exceeds a quota. */
    static void charge(CallContext context, long instances, long openDecisions, long bytes) {
        QuorumProto.Settings quotas = context.settings(QuorumProto.Settings.class);
        QuorumProto.Usage now = add(context, context.sender(), instances, openDecisions, bytes);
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

    static void release(Store store, PublicKey account, long openDecisions, long bytes) {
        add(store, account, 0, -openDecisions, -bytes);
    }

    static void updateTotals(Store store, UnaryOperator<QuorumProto.Totals.Builder> change) {
        QuorumProto.Totals before = store.getOrDefault(QuorumTables.TOTALS, "");
        store.put(QuorumTables.TOTALS, "", change.apply(before.toBuilder()).build());
    }

    private static QuorumProto.Usage add(
            Store store, PublicKey account, long instances, long openDecisions, long bytes) {
        String key = account.toHex();
        QuorumProto.Usage before = store.getOrDefault(QuorumTables.USAGE, key);
        QuorumProto.Usage after = QuorumProto.Usage.newBuilder()
                .setInstances(before.getInstances() + instances)
                .setOpenDecisions(before.getOpenDecisions() + openDecisions)
                .setBytes(before.getBytes() + bytes)
                .build();
        store.put(QuorumTables.USAGE, key, after);
        return after;
    }
}
