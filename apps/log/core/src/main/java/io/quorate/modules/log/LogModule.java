package io.quorate.modules.log;

import com.google.protobuf.Message;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.Store;
import io.quorate.modules.proto.LogProto.Call;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogProto.Query;
import io.quorate.modules.proto.LogProto.Result;
import io.quorate.modules.proto.LogProto.Settings;

/** Ordered logs of any bytes. See log.md. */
public final class LogModule implements ChainModule<Settings, Call, Result, Query> {
    public static final String NAME = "log";

    public static final ModuleSchema<Settings, Call, Result, Query> SCHEMA = ModuleSchema.of(
                    NAME,
                    1,
                    Settings.newBuilder()
                            .setMaxBytes(1L << 30)
                            .setMaxLogs(10_000)
                            .build(),
                    Call.getDefaultInstance(),
                    Result.getDefaultInstance(),
                    Query.getDefaultInstance())
            .withTables(LogTables.LOGS, LogTables.ENTRIES, LogTables.IDS, LogTables.USAGE)
            .withFailures(LogFailures.all());

    @Override
    public ModuleSchema<Settings, Call, Result, Query> schema() {
        return SCHEMA;
    }

    @Override
    public void initialize(Store store, Settings settings) {
        LogAccess.check(settings);
    }

    @Override
    public void check(Call call) {
        LogCalls.check(call);
    }

    @Override
    public Result execute(CallContext context, Call call) {
        return call.hasAppend()
                ? AppendRules.execute(context, call.getAppend())
                : TrimRules.execute(context, call.getTrim());
    }

    @Override
    public Message query(ReadContext context, Query request) {
        String log = LogNames.require(request.getLog());
        Log head = context.get(LogTables.LOGS, log).orElseThrow(LogFailures.NEVER_APPENDED::reject);
        long index = request.getIndex();
        if (index == 0) {
            return head;
        }
        if (index < head.getOldest() || index > head.getNewest()) {
            throw new IllegalArgumentException(
                    "the log has no entry " + index + ": omit the index to see which it has");
        }
        return LogTables.entry(context, log, index).orElseThrow();
    }
}
