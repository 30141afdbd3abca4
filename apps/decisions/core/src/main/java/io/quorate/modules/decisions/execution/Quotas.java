package io.quorate.modules.decisions.execution;

import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.Store;
import io.quorate.modules.decisions.QuorumTables;
import io.quorate.modules.proto.QuorumProto;
import java.util.function.UnaryOperator;

/** Counts what each member holds against its quotas, and the totals. See ledger.md, Decisions. */
final class Quotas {
    private Quotas() {}

    /** Charges the sender's member, and rejects the call if that exceeds a quota. */
    static void charge(CallContext context, long openDecisions, long bytes) {
        QuorumProto.Settings quotas = context.settings(QuorumProto.Settings.class);
        QuorumProto.Usage now = add(context, context.member(), openDecisions, bytes);
        if (openDecisions > 0 && now.getOpenDecisions() > quotas.getMaxOpenDecisions()) {
            throw QuorumFailures.TOO_MANY_OPEN_DECISIONS.reject(quotas.getMaxOpenDecisions());
        }
        if (now.getBytes() > quotas.getMaxBytes()) {
            throw QuorumFailures.STATE_QUOTA_EXCEEDED.reject(quotas.getMaxBytes());
        }
    }

    static void release(Store store, String member, long openDecisions, long bytes) {
        add(store, member, -openDecisions, -bytes);
    }

    static void updateTotals(Store store, UnaryOperator<QuorumProto.Totals.Builder> change) {
        QuorumProto.Totals before = store.getOrDefault(QuorumTables.TOTALS, "");
        store.put(QuorumTables.TOTALS, "", change.apply(before.toBuilder()).build());
    }

    private static QuorumProto.Usage add(Store store, String member, long openDecisions, long bytes) {
        QuorumProto.Usage before = store.getOrDefault(QuorumTables.USAGE, member);
        QuorumProto.Usage after = QuorumProto.Usage.newBuilder()
                .setOpenDecisions(before.getOpenDecisions() + openDecisions)
                .setBytes(before.getBytes() + bytes)
                .build();
        store.put(QuorumTables.USAGE, member, after);
        return after;
    }
}
