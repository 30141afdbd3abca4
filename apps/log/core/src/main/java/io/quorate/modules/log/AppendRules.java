package io.quorate.modules.log;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.Encoding;
import io.quorate.modules.proto.LogProto.Append;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogProto.Position;
import io.quorate.modules.proto.LogProto.Result;
import io.quorate.modules.proto.LogProto.Settings;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.modules.proto.LogProto.Usage;
import java.util.Optional;

/** log.md, Append. */
final class AppendRules {
    /** The work of hashing a byte. */
    static final int WORK_PER_BYTE = 4;

    private AppendRules() {}

    static Result execute(CallContext context, Append append) {
        String log = append.getLog();
        LogAccess.requireKey(context, log);
        // A caller who repeats an append learns its outcome, whatever has happened to the settings and quotas since.
        Optional<Entry> earlier = withSameId(context, append);
        if (earlier.isPresent()) {
            long index = earlier.get().getIndex();
            return earlier.get().getData().equals(append.getData())
                    ? Result.newBuilder().setRepeated(index).build()
                    : Result.newBuilder().setConflict(index).build();
        }
        Optional<SharedLog> shared = LogAccess.requireMemberIfShared(context, log);
        Log head = LogTables.head(context, log);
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
        charge(context, log, entry);
        write(context, log, shared.isPresent() ? WindowRules.admit(context, shared.get(), head) : head, entry);
        return Result.newBuilder().setAppended(index).build();
    }

    private static Optional<Entry> withSameId(CallContext context, Append append) {
        if (append.getId().isEmpty()) {
            return Optional.empty();
        }
        return context.get(LogTables.IDS, LogTables.idKey(append.getLog(), context.member(), append.getId()))
                .map(position -> LogTables.entry(context, append.getLog(), position.getIndex())
                        .orElseThrow());
    }

    private static boolean meetsCondition(Append append, long index) {
        return !append.hasIfIndex() || append.getIfIndex() == index;
    }

    private static void charge(CallContext context, String log, Entry entry) {
        Settings quotas = context.settings(Settings.class);
        Usage.Builder usage = context.getOrDefault(LogTables.USAGE, context.member()).toBuilder();
        if (entry.getIndex() == 1 && !LogNames.isShared(log)) {
            if (usage.getLogs() >= quotas.getMaxLogs()) {
                throw LogFailures.TOO_MANY_LOGS.reject(quotas.getMaxLogs());
            }
            usage.setLogs(usage.getLogs() + 1);
        }
        usage.setEntries(usage.getEntries() + 1).setBytes(usage.getBytes() + LogTables.size(log, entry));
        if (usage.getBytes() > quotas.getMaxBytes()) {
            throw LogFailures.STATE_QUOTA_EXCEEDED.reject(quotas.getMaxBytes());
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
