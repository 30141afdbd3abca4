package io.quorate.modules.log;

import com.google.protobuf.Message;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.Store;
import io.quorate.chain.module.WriteContext;
import io.quorate.modules.proto.LogProto;
import io.quorate.modules.proto.LogProto.Query;
import io.quorate.modules.proto.LogProto.Trim;
import io.quorate.modules.proto.LogProto.Trimmed;
import io.quorate.modules.proto.LogV2Proto.Append;
import io.quorate.modules.proto.LogV2Proto.Call;
import io.quorate.modules.proto.LogV2Proto.Result;
import io.quorate.modules.proto.LogV2Proto.Settings;
import io.quorate.modules.proto.LogV2Proto.Terms;
import java.util.List;
import java.util.Optional;

/** Version 2 of the ordered logs. It adds the terms of own logs, and expiry. It reads the state of version 1 as it is. See log.md. */
public final class LogModuleV2 implements ChainModule<Settings, Call, Result, Query> {
    /** Its messages also read those of version 1. */
    public static final ModuleSchema<Settings, Call, Result, Query> SCHEMA = ModuleSchema.of(
                    LogModule.NAME,
                    2,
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
                    LogTables.SKIPS,
                    LogTables.TERMS,
                    LogTables.EXPIRY,
                    LogTables.TURN,
                    LogTables.DIGESTS,
                    LogTables.DELETED)
            .withFailures(LogFailuresV2.all());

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
            case APPEND -> converted(append(context, call.getAppend()));
            case TRIM -> converted(trim(context, call.getTrim()));
            case ATTEST -> converted(AttestRules.execute(context, call.getAttest(), true));
            case ATTEST_AGAIN -> converted(AttestRules.execute(context, call.getAttestAgain(), false));
            case SHARE ->
                Result.newBuilder()
                        .setShared(ShareRules.execute(context, call.getShare(), false))
                        .build();
            case KIND_NOT_SET -> throw new IllegalStateException("the call was not checked");
        };
    }

    private static Result converted(LogProto.Result result) {
        return Encoding.decode(Result.getDefaultInstance(), Encoding.encode(result));
    }

    private static LogProto.Result append(CallContext context, Append call) {
        String log = call.getLog();
        requireKey(context, log);
        LogProto.Append append = LogCalls.withoutRevision(call);
        Optional<LogProto.Result> earlier = AppendRules.outcomeOfEarlier(context, append);
        if (earlier.isPresent()) {
            return earlier.get();
        }
        if (LogNames.isShared(log)) {
            return AppendRules.appendNew(context, append, LogAccess.requireMemberIfShared(context, log));
        }
        Terms terms = LogTerms.requireWriter(context, log);
        if (call.hasIfRevision() && call.getIfRevision() != terms.getRevision()) {
            throw LogFailuresV2.TERMS_CHANGED.reject(terms.getRevision());
        }
        LogProto.Result result = AppendRules.appendNew(context, append, Optional.empty());
        if (result.hasAppended() && terms.getExpire() && terms.getDue() == 0) {
            Expiry.storeTerms(context, log, terms);
        }
        return result;
    }

    static LogProto.Result trim(CallContext context, Trim trim) {
        String log = trim.getLog();
        requireKey(context, log);
        Trimmer trimmer = Trimmer.ofVersion2(context);
        if (LogNames.isShared(log)) {
            return TrimRules.execute(context, trim, trimmer);
        }
        Terms terms = context.getOrDefault(LogTables.TERMS, log);
        long limit = LogTerms.trimLimit(terms, log, context.member()).orElseThrow(LogFailuresV2.NOT_A_WRITER::reject);
        if (terms.getRevision() == 0) {
            return TrimRules.execute(context, trim, trimmer);
        }
        Trimmed trimmed = trimmer.trimOwn(log, terms, Math.min(limit, trim.getBefore()));
        if (trimmed.getCount() > 0 && terms.getExpire()) {
            Expiry.storeTerms(context, log, terms);
        }
        return LogProto.Result.newBuilder().setTrimmed(trimmed).build();
    }

    static void requireKey(CallContext context, String log) {
        if (!context.mayWrite(LogNames.permission(context.member(), log))) {
            throw LogFailuresV2.OUTSIDE_PREFIXES.reject();
        }
    }

    @Override
    public List<Integer> prepaidCalls() {
        return List.of(Call.ATTEST_FIELD_NUMBER);
    }

    /** The skips come first, so that no number of expired entries delays them. */
    @Override
    public void beginBlock(WriteContext context) {
        AttestationUpkeep.run(context);
        KeptIds.forgetOld(context);
        Expiry.run(context);
    }

    @Override
    public Message query(ReadContext context, Query request) {
        return LogModule.answer(context, request);
    }
}
