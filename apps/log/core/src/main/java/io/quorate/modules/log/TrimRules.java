package io.quorate.modules.log;

import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.Store;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogProto.Result;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.modules.proto.LogProto.Trim;
import io.quorate.modules.proto.LogProto.Trimmed;
import io.quorate.modules.proto.LogProto.Usage;
import java.util.Optional;

/** log.md, Trim. */
final class TrimRules {
    // Together these keep a call within the work limit of a transaction, even with the longest names.
    static final int MAX_ENTRIES = 500;
    static final int MAX_BYTES = 2 << 20;

    private TrimRules() {}

    static Result execute(CallContext context, Trim trim) {
        String log = trim.getLog();
        LogAccess.requireKey(context, log);
        Optional<SharedLog> shared = LogAccess.requireMemberIfShared(context, log);
        long keptFrom = retainedFrom(context, shared);
        Log head = context.get(LogTables.LOGS, log).orElseThrow(LogFailures.NEVER_APPENDED::reject);
        boolean attested = shared.isPresent() && shared.get().hasAttestation();
        long last = attested ? head.getAgreement().getAgreed().getIndex() : head.getNewest();
        long end = Math.min(trim.getBefore(), last + 1);
        long oldest = head.getOldest();
        long bytes = 0;
        boolean more = false;
        for (; oldest < end; oldest++) {
            Entry entry = LogTables.entry(context, log, oldest).orElseThrow();
            if (entry.getTime() >= keptFrom) {
                break;
            }
            if (oldest - head.getOldest() == MAX_ENTRIES || bytes >= MAX_BYTES) {
                more = true;
                break;
            }
            bytes += delete(context, log, entry);
            if (head.hasAgreement()) {
                context.delete(LogTables.AGREED, LogTables.entryKey(log, oldest));
            }
        }
        if (oldest > head.getOldest()) {
            context.put(LogTables.LOGS, log, head.toBuilder().setOldest(oldest).build());
        }
        return Result.newBuilder()
                .setTrimmed(Trimmed.newBuilder()
                        .setCount(oldest - head.getOldest())
                        .setOldest(oldest)
                        .setMore(more))
                .build();
    }

    /** The sender may delete only the entries that were appended before this block time. */
    private static long retainedFrom(CallContext context, Optional<SharedLog> shared) {
        if (shared.isPresent()) {
            long retention = shared.get().getRetentionMillis();
            if (retention == 0) {
                throw LogFailures.NO_RETENTION.reject();
            }
            return context.time().millis() - retention;
        }
        if (!context.isOperator()) {
            throw LogFailures.NOT_AN_OPERATOR.reject();
        }
        return Long.MAX_VALUE;
    }

    /** Returns the bytes that go back to the quota of the entry's member. */
    private static long delete(Store store, String log, Entry entry) {
        store.delete(LogTables.ENTRIES, LogTables.entryKey(log, entry.getIndex()));
        if (!entry.getId().isEmpty()) {
            store.delete(LogTables.IDS, LogTables.idKey(log, entry.getMember(), entry.getId()));
        }
        long size = LogTables.size(log, entry);
        Usage usage = store.getOrDefault(LogTables.USAGE, entry.getMember());
        store.put(
                LogTables.USAGE,
                entry.getMember(),
                usage.toBuilder()
                        .setEntries(usage.getEntries() - 1)
                        .setBytes(usage.getBytes() - size)
                        .build());
        return size;
    }
}
