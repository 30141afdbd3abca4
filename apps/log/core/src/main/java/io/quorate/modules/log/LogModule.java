package io.quorate.modules.log;

import com.google.protobuf.Message;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.Store;
import io.quorate.chain.module.WriteContext;
import io.quorate.modules.proto.LogProto.Call;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogProto.Query;
import io.quorate.modules.proto.LogProto.Result;
import io.quorate.modules.proto.LogProto.Settings;
import java.util.List;

/** Version 1 of the ordered logs, which chains run until they upgrade to {@link LogModuleV2}. See log.md. */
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
            .withTables(
                    LogTables.LOGS,
                    LogTables.ENTRIES,
                    LogTables.IDS,
                    LogTables.USAGE,
                    LogTables.AGREED,
                    LogTables.ATTESTERS,
                    LogTables.SKIPS)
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
        return switch (call.getKindCase()) {
            case APPEND -> AppendRules.execute(context, call.getAppend());
            case TRIM -> {
                LogAccess.requireKey(context, call.getTrim().getLog());
                yield TrimRules.execute(context, call.getTrim(), Trimmer.ofVersion1(context));
            }
            case ATTEST -> AttestRules.execute(context, call.getAttest(), true);
            case ATTEST_AGAIN -> AttestRules.execute(context, call.getAttestAgain(), false);
            case KIND_NOT_SET -> throw new IllegalStateException("the call was not checked");
        };
    }

    @Override
    public List<Integer> prepaidCalls() {
        return List.of(Call.ATTEST_FIELD_NUMBER);
    }

    @Override
    public void beginBlock(WriteContext context) {
        AttestationUpkeep.run(context);
    }

    @Override
    public Message query(ReadContext context, Query request) {
        return answer(context, request);
    }

    static Message answer(ReadContext context, Query request) {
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
        return new LogEntries(context, log, head).seek(index).orElseThrow();
    }
}
