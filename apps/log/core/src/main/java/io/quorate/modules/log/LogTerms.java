package io.quorate.modules.log;

import io.quorate.chain.module.CallContext;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogV2Proto.Terms;
import java.util.Optional;

/** Reads the terms of an own log (log.md, Terms). */
public final class LogTerms {
    private LogTerms() {}

    /** The retention time of new entries, in milliseconds. */
    public static long retention(Terms terms) {
        return terms.getPeriods(terms.getPeriodsCount() - 1).getRetentionMillis();
    }

    /** The last block time at which an entry is not expired. */
    static long deadline(Terms terms, Entry entry) {
        int period = terms.getPeriodsCount() - 1;
        while (terms.getPeriods(period).getFirstIndex() > entry.getIndex()) {
            period--;
        }
        return entry.getTime() + terms.getPeriods(period).getRetentionMillis();
    }

    /** Returns the terms of an own log, if the sender's member may append to it. */
    static Terms requireWriter(CallContext context, String log) {
        Terms terms = context.getOrDefault(LogTables.TERMS, log);
        if (!mayAppend(terms, log, context.member())) {
            throw LogFailuresV2.NOT_A_WRITER.reject();
        }
        return terms;
    }

    private static boolean mayAppend(Terms terms, String log, String member) {
        return LogNames.isOwnedBy(member, log) || terms.getWritersList().contains(member);
    }

    /** The index below which a member may delete expired entries; empty if it may not trim. */
    static Optional<Long> trimLimit(Terms terms, String log, String member) {
        if (mayAppend(terms, log, member)) {
            return Optional.of(Long.MAX_VALUE);
        }
        return terms.getFormerWritersList().stream()
                .filter(former -> former.getMember().equals(member))
                .findFirst()
                .map(former -> former.getLastIndex() + 1);
    }
}
