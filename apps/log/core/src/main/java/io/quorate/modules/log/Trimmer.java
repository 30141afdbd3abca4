package io.quorate.modules.log;

import io.quorate.chain.module.WriteContext;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.modules.proto.LogProto.Trimmed;
import io.quorate.modules.proto.LogProto.Usage;
import io.quorate.modules.proto.LogV2Proto.Terms;
import java.util.function.Predicate;

/** Deletes the oldest entries of logs, within the limits of one call of Trim (log.md, Trim). Not thread-safe. */
final class Trimmer {
    // Together these keep a call of version 1 within the work limit of a transaction, even with the longest names.
    static final int MAX_ENTRIES = 500;
    static final int MAX_BYTES = 2 << 20;

    /** In version 2, more than the largest entry takes together with all that is written after the last one. */
    private static final long RESERVED_WORK = 5_000_000;

    private final WriteContext context;
    private final boolean isVersion2;
    private int entries;
    private long bytes;

    /** Whether only the limits have ended the last deletion. */
    private boolean more;

    private Trimmer(WriteContext context, boolean isVersion2) {
        this.context = context;
        this.isVersion2 = isVersion2;
    }

    static Trimmer ofVersion1(WriteContext context) {
        return new Trimmer(context, false);
    }

    /** Version 3 has the same limits, but only that of work counts the entries of a tree. */
    static Trimmer ofVersion2(WriteContext context) {
        return new Trimmer(context, true);
    }

    boolean isExhausted() {
        return entries == MAX_ENTRIES || bytes >= MAX_BYTES || (isVersion2 && context.workLeft() < RESERVED_WORK);
    }

    /** Deletes the expired entries of a shared log that has a retention time. */
    Trimmed trimShared(SharedLog shared, Log head, long before) {
        long keptFrom = context.time().millis() - shared.getRetentionMillis();
        long end = shared.hasAttestation()
                ? Math.min(before, head.getAgreement().getAgreed().getIndex() + 1)
                : before;
        return trim(shared.getName(), head, end, entry -> entry.getTime() < keptFrom);
    }

    /** Deletes the expired entries of an own log that has terms. */
    Trimmed trimOwn(String log, Terms terms, long before) {
        long now = context.time().millis();
        return trim(log, LogTables.head(context, log), before, entry -> LogTerms.deadline(terms, entry) < now);
    }

    /** Deletes the entries below an index, and stops at the first one that may not be deleted. */
    Trimmed trim(String log, Log head, long before, Predicate<Entry> mayBeDeleted) {
        KeptIds kept = new KeptIds(context, log);
        long oldest = head.getOldest();
        long end = Math.min(before, head.getNewest() + 1);
        long firstOfTree = head.hasTree() ? head.getTree().getFirst() : Long.MAX_VALUE;
        more = false;
        for (; oldest < Math.min(end, firstOfTree); oldest++) {
            Entry entry = LogTables.entry(context, log, oldest).orElseThrow();
            if (!goesOn(entry, mayBeDeleted)) {
                break;
            }
            delete(log, entry, kept);
            if (head.hasAgreement()) {
                context.delete(LogTables.AGREED, LogTables.entryKey(log, oldest));
            }
        }
        kept.schedule();
        if (oldest >= firstOfTree && oldest < end) {
            oldest = new TreeTrimmer(
                            context, log, head.toBuilder().setOldest(oldest).build())
                    .trim(end, entry -> goesOn(entry, mayBeDeleted));
        }
        if (oldest > head.getOldest()) {
            context.put(LogTables.LOGS, log, head.toBuilder().setOldest(oldest).build());
        }
        return Trimmed.newBuilder()
                .setCount(oldest - head.getOldest())
                .setOldest(oldest)
                .setMore(more)
                .build();
    }

    private boolean goesOn(Entry next, Predicate<Entry> mayBeDeleted) {
        if (!mayBeDeleted.test(next)) {
            return false;
        }
        more = isExhausted();
        return !more;
    }

    private void delete(String log, Entry entry, KeptIds kept) {
        context.delete(LogTables.ENTRIES, LogTables.entryKey(log, entry.getIndex()));
        if (!entry.getId().isEmpty()) {
            if (isVersion2 && kept.mayBeRepeated(entry)) {
                kept.add(entry);
            } else {
                context.delete(LogTables.IDS, LogTables.idKey(log, entry.getMember(), entry.getId()));
            }
        }
        long size = LogTables.size(log, entry);
        Usage usage = context.getOrDefault(LogTables.USAGE, entry.getMember());
        context.put(
                LogTables.USAGE,
                entry.getMember(),
                usage.toBuilder()
                        .setEntries(usage.getEntries() - 1)
                        .setBytes(usage.getBytes() - size)
                        .build());
        entries++;
        bytes += size;
    }
}
