package io.quorate.modules.values;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Store;
import io.quorate.chain.module.Table;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.proto.KvProto.Call;
import io.quorate.modules.proto.KvProto.Entry;
import io.quorate.modules.proto.KvProto.Query;
import io.quorate.modules.proto.KvProto.Result;
import io.quorate.modules.proto.KvProto.Settings;
import io.quorate.modules.proto.KvProto.Totals;
import io.quorate.modules.proto.KvProto.Usage;
import io.quorate.protocol.types.BlockTime;
import java.util.List;
import java.util.Optional;

/** The key-value store. See ledger.md, Transactions. */
public final class KvModule implements ChainModule<Settings, Call, Result, Query> {
    public static final String NAME = "kv";

    public static final Table<Entry> VALUES = Table.of(NAME, "values", Entry.getDefaultInstance());
    public static final Table<Usage> USAGE = Table.of(NAME, "usage", Usage.getDefaultInstance());
    public static final Table<Totals> TOTALS = Table.of(NAME, "totals", Totals.getDefaultInstance());

    public static final ModuleSchema<Settings, Call, Result, Query> SCHEMA = ModuleSchema.of(
                    NAME,
                    1,
                    Settings.newBuilder()
                            .setMaxKeys(1_000_000)
                            .setMaxBytes(1L << 30)
                            .build(),
                    Call.getDefaultInstance(),
                    Result.getDefaultInstance(),
                    Query.getDefaultInstance())
            .withTables(VALUES, USAGE, TOTALS)
            .withFailures(KvFailures.all());

    /** Bounds the reads of the disk for a transaction that may never execute. Waiting for them is charged to nobody. */
    private static final int MAX_READ_AHEAD = 32;

    @Override
    public ModuleSchema<Settings, Call, Result, Query> schema() {
        return SCHEMA;
    }

    @Override
    public void initialize(Store store, Settings settings) {
        if (settings.getMaxKeys() < 0 || settings.getMaxBytes() < 0) {
            throw new IllegalArgumentException("a quota must not be negative");
        }
    }

    @Override
    public void check(Call call) {
        KvCalls.check(call);
    }

    /** Refuses nothing. It reads the entries that execution will need, so that the node has them in its cache. */
    @Override
    public void admit(StateReader state, BlockTime time, List<Call> calls) {
        for (Call call : calls.subList(0, Math.min(calls.size(), MAX_READ_AHEAD))) {
            var _ = state.get(
                    VALUES,
                    call.hasPut() ? call.getPut().getKey() : call.getDelete().getKey());
        }
    }

    @Override
    public Result execute(CallContext context, Call call) {
        return call.hasPut() ? put(context, call.getPut()) : delete(context, call.getDelete());
    }

    @Override
    public Message query(ReadContext context, Query request) {
        return context.get(VALUES, request.getKey()).orElseThrow(KvFailures.NO_SUCH_KEY::reject);
    }

    private static Result put(CallContext context, KvProto.Put put) {
        String key = put.getKey();
        Optional<Entry> before = writable(context, key);
        if (!matches(put, before.map(Entry::getValue))) {
            throw (before.isPresent() ? KvFailures.OTHER_VALUE : KvFailures.VALUE_ABSENT).reject();
        }
        Entry after = Entry.newBuilder()
                .setValue(put.getValue())
                .setOwner(ByteString.copyFrom(context.sender().toBytes()))
                .setHeight(context.height().number())
                .build();
        if (before.isPresent()) {
            charge(
                    context,
                    0,
                    put.getValue().size() - (long) before.get().getValue().size());
        } else {
            charge(context, 1, (long) put.getValue().size() + put.getKeyBytes().size());
        }
        context.put(VALUES, key, after);
        Result.Builder result = Result.newBuilder();
        return (before.isPresent() ? result.setReplaced(key) : result.setCreated(key)).build();
    }

    private static boolean matches(KvProto.Put put, Optional<ByteString> value) {
        return put.hasIfValue() ? value.equals(Optional.of(put.getIfValue())) : !put.getIfAbsent() || value.isEmpty();
    }

    private static Result delete(CallContext context, KvProto.Delete delete) {
        String key = delete.getKey();
        Entry entry = writable(context, key).orElseThrow(KvFailures.NO_SUCH_KEY::reject);
        if (delete.hasIfValue() && !delete.getIfValue().equals(entry.getValue())) {
            throw KvFailures.OTHER_VALUE.reject();
        }
        charge(
                context,
                -1,
                -(long) entry.getValue().size() - delete.getKeyBytes().size());
        context.delete(VALUES, key);
        return Result.newBuilder().setDeleted(key).build();
    }

    /** The entry of a key that the sender may write. Only its member creates or changes a key (members.md, Names). */
    private static Optional<Entry> writable(CallContext context, String key) {
        if (!context.mayWrite(key)) {
            throw KvFailures.FOREIGN_KEY.reject();
        }
        return context.get(VALUES, key);
    }

    /** Counts against the quotas of the sender's member. Negative amounts never fail. */
    private static void charge(CallContext context, long keys, long bytes) {
        if (keys == 0 && bytes == 0) {
            return;
        }
        Settings quotas = context.settings(Settings.class);

        Usage before = context.getOrDefault(USAGE, context.member());
        Usage after = Usage.newBuilder()
                .setKeys(before.getKeys() + keys)
                .setBytes(before.getBytes() + bytes)
                .build();
        if (keys > 0 && after.getKeys() > quotas.getMaxKeys()) {
            throw KvFailures.TOO_MANY_KEYS.reject(quotas.getMaxKeys());
        }
        if (bytes > 0 && after.getBytes() > quotas.getMaxBytes()) {
            throw KvFailures.STATE_QUOTA_EXCEEDED.reject(quotas.getMaxBytes());
        }
        context.put(USAGE, context.member(), after);
        if (keys != 0) {
            long total = context.getOrDefault(TOTALS, "").getKeys() + keys;
            context.put(TOTALS, "", Totals.newBuilder().setKeys(total).build());
        }
    }
}
