package io.quorate.modules.log;

import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.StateReader;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogProto.Usage;
import io.quorate.modules.proto.LogV2Proto.FormerWriter;
import io.quorate.modules.proto.LogV2Proto.RetentionPeriod;
import io.quorate.modules.proto.LogV2Proto.Share;
import io.quorate.modules.proto.LogV2Proto.Terms;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** log.md, Share. */
final class ShareRules {
    // These two bound the row that every append reads.
    static final int MAX_WRITERS = 64;
    static final int MAX_PERIODS = 64;

    private ShareRules() {}

    /**
     * Returns the revision of the log's terms after the call.
     *
     * @param changesReaders makes it a change, even if the terms stay the same
     */
    static long execute(CallContext context, Share share, boolean changesReaders) {
        String log = share.getLog();
        if (!context.isOperator() || !LogNames.isOwnedBy(context.member(), log)) {
            throw LogFailuresV2.NOT_THE_OWNER.reject();
        }
        for (String writer : share.getWritersList()) {
            if (context.memberAccount(writer).isEmpty()) {
                throw LogFailuresV2.UNKNOWN_WRITER.reject(writer);
            }
        }
        Log head = context.get(LogTables.LOGS, log).orElseGet(() -> create(context, log));
        Terms before = context.getOrDefault(LogTables.TERMS, log);
        if (!changesReaders && isInForce(share, before)) {
            return before.getRevision();
        }
        Terms after = Terms.newBuilder()
                .setRevision(before.getRevision() + 1)
                .addAllWriters(share.getWritersList())
                .addAllFormerWriters(formerWriters(before, share, head))
                .addAllPeriods(periods(before, share.getRetentionMillis(), head))
                .setExpire(share.getExpire())
                .setKeptUntil(keptUntil(context, log, before, head))
                .setDue(before.getDue())
                .build();
        if (after.getWritersCount() + after.getFormerWritersCount() > MAX_WRITERS) {
            throw LogFailuresV2.TOO_MANY_WRITERS.reject(MAX_WRITERS);
        }
        if (after.getPeriodsCount() > MAX_PERIODS) {
            throw LogFailuresV2.TOO_MANY_PERIODS.reject(MAX_PERIODS);
        }
        Expiry.storeTerms(context, log, after);
        return after.getRevision();
    }

    private static Log create(CallContext context, String log) {
        Usage.Builder usage = context.getOrDefault(LogTables.USAGE, context.member()).toBuilder();
        AppendRules.countLog(context, usage);
        context.put(LogTables.USAGE, context.member(), usage.build());
        Log head = LogTables.emptyHead(log);
        context.put(LogTables.LOGS, log, head);
        return head;
    }

    /** A call that changes nothing must not fail the appends that name the revision. */
    private static boolean isInForce(Share share, Terms terms) {
        return terms.getRevision() > 0
                && new TreeSet<>(terms.getWritersList()).equals(new TreeSet<>(share.getWritersList()))
                && LogTerms.retention(terms) == share.getRetentionMillis()
                && terms.getExpire() == share.getExpire();
    }

    /** A removed writer may still trim, or the owner could keep its quota occupied for ever. */
    private static List<FormerWriter> formerWriters(Terms before, Share share, Log head) {
        Stream<FormerWriter> untilNow = before.getWritersList().stream()
                .map(writer -> FormerWriter.newBuilder()
                        .setMember(writer)
                        .setLastIndex(head.getNewest())
                        .build());
        Set<String> listed = new TreeSet<>(share.getWritersList());
        return Stream.concat(before.getFormerWritersList().stream(), untilNow)
                .filter(former -> former.getLastIndex() >= head.getOldest() && !listed.contains(former.getMember()))
                .toList();
    }

    /** Keeps the periods that have entries. The first retention time also applies to the entries that are older than it. */
    private static List<RetentionPeriod> periods(Terms before, long retention, Log head) {
        long next = head.getNewest() + 1;
        List<RetentionPeriod> periods = new ArrayList<>();
        for (int i = 0; i < before.getPeriodsCount(); i++) {
            long end =
                    i + 1 < before.getPeriodsCount() ? before.getPeriods(i + 1).getFirstIndex() : next;
            if (Math.max(before.getPeriods(i).getFirstIndex(), head.getOldest()) < end) {
                periods.add(before.getPeriods(i));
            }
        }
        if (periods.isEmpty() || periods.getLast().getRetentionMillis() != retention) {
            periods.add(RetentionPeriod.newBuilder()
                    .setFirstIndex(periods.isEmpty() ? head.getOldest() : next)
                    .setRetentionMillis(retention)
                    .build());
        }
        return periods;
    }

    /** Entries are deleted in their order, so a writer must learn of earlier ones that outlast its own. */
    private static long keptUntil(StateReader state, String log, Terms before, Log head) {
        if (before.getRevision() == 0) {
            return 0;
        }
        return new LogEntries(state, log, head)
                .seek(head.getNewest())
                .map(newest -> Math.max(before.getKeptUntil(), LogTerms.deadline(before, newest)))
                .orElse(0L);
    }
}
