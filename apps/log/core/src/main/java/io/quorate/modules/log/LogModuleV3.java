package io.quorate.modules.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.chain.builtin.BuiltInCall;
import io.quorate.chain.builtin.OrderedCalls;
import io.quorate.chain.builtin.RecordKeeper;
import io.quorate.chain.builtin.SideStore;
import io.quorate.chain.builtin.SideWriter;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Store;
import io.quorate.chain.module.Table;
import io.quorate.chain.module.WriteContext;
import io.quorate.modules.proto.LogProto;
import io.quorate.modules.proto.LogProto.Query;
import io.quorate.modules.proto.LogProto.Trim;
import io.quorate.modules.proto.LogProto.Trimmed;
import io.quorate.modules.proto.LogProto.Usage;
import io.quorate.modules.proto.LogV3Proto.Batch;
import io.quorate.modules.proto.LogV3Proto.Call;
import io.quorate.modules.proto.LogV3Proto.Placed;
import io.quorate.modules.proto.LogV3Proto.Result;
import io.quorate.modules.proto.LogV3Proto.Settings;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ModuleSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Version 3 of the ordered logs. It keeps new entries outside the state tree, and adds batches, producers, keys, headers and private logs. It reads the
 * state of the earlier versions as it is. See log.md.
 */
public final class LogModuleV3 implements ChainModule<Settings, Call, Result, Query>, OrderedCalls, RecordKeeper {
    /** Its messages also read those of the earlier versions. */
    public static final ModuleSchema<Settings, Call, Result, Query> SCHEMA = ModuleSchema.of(
                    LogModule.NAME,
                    3,
                    Settings.newBuilder()
                            .setMaxBytes(256L << 30)
                            .setMaxLogs(10_000)
                            .setMaxProducers(1_000_000)
                            .build(),
                    Call.getDefaultInstance(),
                    Result.getDefaultInstance(),
                    Query.getDefaultInstance())
            .withTables(Stream.concat(
                            LogModuleV2.SCHEMA.tables().stream(),
                            Stream.of(
                                    LogTables.PRODUCERS,
                                    LogTables.EDGES,
                                    LogTables.LAPSES,
                                    LogTables.QUEUE,
                                    PrivacyTables.READERS,
                                    PrivacyTables.PRIVACY,
                                    PrivacyTables.GENERATIONS,
                                    PrivacyTables.WRAPS))
                    .toArray(Table<?>[]::new))
            .withFailures(LogFailuresV3.all());

    /** A trim of so many entries is always free, because their appends have spent more than it takes. */
    private static final int MIN_LARGE_TRIM = 128;

    /** A member may have one smaller trim for free in each such time, and may save them up for a day. */
    private static final long MILLIS_PER_SMALL_TRIM = 10_000;

    /** The settings of any version in this one's form, with the defaults of their own version. */
    public static Settings settingsOf(ModuleSpec module) {
        return SCHEMA.decodeSettings(
                module.version() < SCHEMA.version()
                        ? Encoding.embed(LogModuleV2.SCHEMA.decodeSettings(module.settings()))
                        : module.settings());
    }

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
        BatchCalls.check(call);
    }

    /** A rule of execution would come too late for plain text that was meant for a private log, because a failed transaction is stored too. */
    @Override
    public void admit(StateReader state, BlockTime time, List<Call> calls) {
        calls.stream()
                .flatMap(call ->
                        call.hasShare() ? Stream.of(call.getShare().getLog()) : BatchCalls.appendedLog(call).stream())
                .filter(log -> !LogNames.isShared(log) && !LogNames.isPrivate(log))
                .distinct()
                .forEach(log -> PrivacyRules.requireNoTwin(state, log));
    }

    @Override
    public Result execute(CallContext given, Call call) {
        BuiltInCall context = BuiltInCall.of(given);
        return switch (call.getKindCase()) {
            case APPEND -> ofSingle(append(context, BatchCalls.asBatch(call.getAppend())));
            case BATCH -> append(context, call.getBatch());
            case OPEN_PRODUCER -> {
                LogModuleV2.requireKey(context, call.getOpenProducer().getLog());
                yield Result.newBuilder()
                        .setOpened(Producers.open(context, call.getOpenProducer()))
                        .build();
            }
            case TRIM ->
                Result.newBuilder().setTrimmed(trim(context, call.getTrim())).build();
            case ATTEST -> attested(AttestRules.execute(context, call.getAttest(), true));
            case ATTEST_AGAIN -> attested(AttestRules.execute(context, call.getAttestAgain(), false));
            case SHARE -> shared(ShareRules.execute(context, call.getShare(), false));
            case SHARE_PRIVATE -> shared(PrivacyRules.share(context, call.getSharePrivate()));
            case GRANT -> stored(PrivacyRules.grant(context, call.getGrant()));
            case REQUEST_KEYS -> stored(PrivacyRules.requestKeys(context, call.getRequestKeys()));
            case PUBLISH_KEY -> stored(PrivacyRules.publishKey(context, call.getPublishKey()));
            case KIND_NOT_SET -> throw new IllegalStateException("the call was not checked");
        };
    }

    private static Result shared(long revision) {
        return Result.newBuilder().setShared(revision).build();
    }

    private static Result stored(long count) {
        return Result.newBuilder().setStored(count).build();
    }

    private static Result append(BuiltInCall context, Batch batch) {
        LogModuleV2.requireKey(context, batch.getLog());
        return BatchRules.execute(context, batch);
    }

    /** The result of a batch of one entry, in the form of the earlier versions. */
    private static Result ofSingle(Result result) {
        Placed placed = result.getPlaced();
        if (!result.hasPlaced()) {
            return result;
        }
        Result.Builder single = Result.newBuilder();
        if (placed.getCount() == 0) {
            return single.setConflict(placed.getConflict()).build();
        }
        return (placed.getRepeatedCount() == 0
                        ? single.setAppended(placed.getFirst())
                        : single.setRepeated(placed.getRepeated(0).getIndex()))
                .build();
    }

    private static Result attested(LogProto.Result result) {
        return Result.newBuilder().setAttested(result.getAttested()).build();
    }

    private static Trimmed trim(BuiltInCall context, Trim trim) {
        Trimmed trimmed = LogModuleV2.trim(context, trim).getTrimmed();
        boolean isFree = trimmed.getCount() > 0
                && context.isOperator()
                && (trimmed.getMore() || trimmed.getCount() >= MIN_LARGE_TRIM || takeSmallTrim(context));
        if (!isFree) {
            context.chargeAsUsual();
        }
        return trimmed;
    }

    private static boolean takeSmallTrim(CallContext context) {
        long now = context.time().millis();
        Usage usage = context.getOrDefault(LogTables.USAGE, context.member());
        long until = Math.max(now, usage.getSmallTrimsUntil()) + MILLIS_PER_SMALL_TRIM;
        if (until - now > Duration.ofDays(1).toMillis()) {
            return false;
        }
        context.put(
                LogTables.USAGE,
                context.member(),
                usage.toBuilder().setSmallTrimsUntil(until).build());
        return true;
    }

    @Override
    public List<Integer> prepaidCalls() {
        return List.of(Call.ATTEST_FIELD_NUMBER, Call.TRIM_FIELD_NUMBER);
    }

    /** The skips come first, so that no number of expired entries delays them. */
    @Override
    public void beginBlock(WriteContext context) {
        AttestationUpkeep.run(context);
        KeptIds.forgetOld(context);
        Lapses.run(context);
        Expiry.run(context);
    }

    @Override
    public Message query(ReadContext context, Query request) {
        return LogModule.answer(context, request);
    }

    @Override
    public Optional<Place> place(ByteString call, String member) {
        return Producers.place(call, member);
    }

    @Override
    public long countGroups(WholeState state) {
        return LogRecords.countGroups(state);
    }

    @Override
    public List<byte[]> divide(WholeState state, long groupsInEach) {
        return LogRecords.divide(state, groupsInEach);
    }

    @Override
    public List<Excerpt> read(WholeState state, byte[] from, byte[] to, int bytes) {
        return LogRecords.read(state, from, to, bytes);
    }

    @Override
    public long restore(SideStore state, Excerpt excerpt) {
        return LogRecords.restore(state, excerpt);
    }

    @Override
    public void derive(WholeState state, SideWriter indexes) {
        LogRecords.derive(state, indexes);
    }
}
