package io.quorate.modules.log;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.Encoding;
import io.quorate.modules.proto.LogProto.Append;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogProto.Position;
import io.quorate.modules.proto.LogProto.Result;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.modules.proto.LogProto.Usage;
import java.util.Optional;

/** log.md, Append. */
final class AppendRules {
    /** The work of hashing a byte. */
    static final int WORK_PER_BYTE = 4;

    private AppendRules() {}

    /** The rules of version 1. */
    static Result execute(CallContext context, Append append) {
        LogAccess.requireKey(context, append.getLog());
        return outcomeOfEarlier(context, append)
                .orElseGet(() -> appendNew(context, append, LogAccess.requireMemberIfShared(context, append.getLog())));
    }

    /** A caller who repeats an append learns its outcome, whatever has happened to the settings and quotas since. */
    static Optional<Result> outcomeOfEarlier(CallContext context, Append append) {
        if (append.getId().isEmpty()) {
            return Optional.empty();
        }
        return LogTables.indexOf(context, append.getLog(), context.member(), append.getId())
                .map(index -> LogTables.hasData(context, append.getLog(), index, append.getData())
                        ? Result.newBuilder().setRepeated(index).build()
                        : Result.newBuilder().setConflict(index).build());
    }

    /** The rules that follow once the sender is known to be a writer of the log. */
    static Result appendNew(CallContext context, Append append, Optional<SharedLog> shared) {
        String log = append.getLog();
        Optional<Log> row = context.get(LogTables.LOGS, log);
        Log head = row.orElseGet(() -> LogTables.emptyHead(log));
        long index = head.getNewest() + 1;
        if (!meetsCondition(append, index)) {
            return Result.newBuilder().setUnmet(index).build();
        }
        Entry entry = Entry.newBuilder()
                .setIndex(index)
                .setPreviousHash(head.getHash())
                .setMember(context.member())
                .setKey(ByteString.copyFrom(context.sender().toBytes()))
                .setHeight(context.height().number())
                .setTime(context.time().millis())
                .setId(append.getId())
                .setData(append.getData())
                .build();
        charge(context, log, entry, row.isEmpty() && shared.isEmpty());
        write(context, log, shared.isPresent() ? WindowRules.admit(context, shared.get(), head, index) : head, entry);
        return Result.newBuilder().setAppended(index).build();
    }

    private static boolean meetsCondition(Append append, long index) {
        return !append.hasIfIndex() || append.getIfIndex() == index;
    }

    /** Counts a new own log against the quota of the sender's member. */
    static void countLog(CallContext context, Usage.Builder usage) {
        long maxLogs = LogSettings.of(context).maxLogs();
        if (usage.getLogs() >= maxLogs) {
            throw LogFailures.TOO_MANY_LOGS.reject(maxLogs);
        }
        usage.setLogs(usage.getLogs() + 1);
    }

    private static void charge(CallContext context, String log, Entry entry, boolean createsOwnLog) {
        LogSettings quotas = LogSettings.of(context);
        Usage.Builder usage = context.getOrDefault(LogTables.USAGE, context.member()).toBuilder();
        if (createsOwnLog) {
            countLog(context, usage);
        }
        usage.setEntries(usage.getEntries() + 1).setBytes(usage.getBytes() + LogTables.size(log, entry));
        if (usage.getBytes() > quotas.maxBytes()) {
            throw LogFailures.STATE_QUOTA_EXCEEDED.reject(quotas.maxBytes());
        }
        context.put(LogTables.USAGE, context.member(), usage.build());
    }

    private static void write(CallContext context, String log, Log head, Entry entry) {
        long index = entry.getIndex();
        context.chargeWork((long) WORK_PER_BYTE * entry.getSerializedSize());
        ByteString hash = ByteString.copyFrom(
                LogTables.runningHash(Encoding.encode(entry)).toBytes());
        context.put(LogTables.ENTRIES, LogTables.entryKey(log, index), entry);
        context.put(
                LogTables.LOGS,
                log,
                head.toBuilder().setNewest(index).setHash(hash).build());
        if (!entry.getId().isEmpty()) {
            context.put(
                    LogTables.IDS,
                    LogTables.idKey(log, entry.getMember(), entry.getId()),
                    Position.newBuilder().setIndex(index).build());
        }
    }
}
