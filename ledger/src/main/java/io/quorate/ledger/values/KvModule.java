package io.quorate.ledger.values;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.Store;
import io.quorate.chain.module.Table;
import io.quorate.ledger.proto.KvProto;
import io.quorate.ledger.proto.KvProto.Call;
import io.quorate.ledger.proto.KvProto.Entry;
import io.quorate.ledger.proto.KvProto.Query;
import io.quorate.ledger.proto.KvProto.Result;
import io.quorate.ledger.proto.KvProto.Settings;
import io.quorate.ledger.proto.KvProto.Totals;
import io.quorate.ledger.proto.KvProto.Usage;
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
        KvOperation.of(call);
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
        Optional<ByteString> before = ownValue(context, key);
        if (!matches(put, before)) {
            throw (before.isPresent() ? KvFailures.OTHER_VALUE : KvFailures.VALUE_ABSENT).reject();
        }
        long length = put.getValue().size();
        if (before.isPresent()) {
            charge(context, 0, length - before.get().size());
        } else {
            charge(context, 1, length + put.getKeyBytes().size());
        }
        context.put(
                VALUES,
                key,
                Entry.newBuilder()
                        .setValue(put.getValue())
                        .setOwner(sender(context))
                        .setHeight(context.height().number())
                        .build());
        Result.Builder result = Result.newBuilder();
        return (before.isPresent() ? result.setReplaced(key) : result.setCreated(key)).build();
    }

    private static boolean matches(KvProto.Put put, Optional<ByteString> value) {
        return put.hasIfValue() ? value.equals(Optional.of(put.getIfValue())) : !put.getIfAbsent() || value.isEmpty();
    }

    private static Result delete(CallContext context, KvProto.Delete delete) {
        String key = delete.getKey();
        ByteString value = ownValue(context, key).orElseThrow(KvFailures.NO_SUCH_KEY::reject);
        if (delete.hasIfValue() && !delete.getIfValue().equals(value)) {
            throw KvFailures.OTHER_VALUE.reject();
        }
        charge(context, -1, -(long) value.size() - delete.getKeyBytes().size());
        context.delete(VALUES, key);
        return Result.newBuilder().setDeleted(key).build();
    }

    /** The value of a key, which must be the sender's if it has one. */
    private static Optional<ByteString> ownValue(CallContext context, String key) {
        Optional<Entry> entry = context.get(VALUES, key);
        if (entry.isPresent() && !entry.get().getOwner().equals(sender(context))) {
            throw KvFailures.NOT_KEY_OWNER.reject();
        }
        return entry.map(Entry::getValue);
    }

    private static ByteString sender(CallContext context) {
        return ByteString.copyFrom(context.sender().toBytes());
    }

    /** Counts against the sender's quotas. Negative amounts never fail. */
    private static void charge(CallContext context, long keys, long bytes) {
        if (keys == 0 && bytes == 0) {
            return;
        }
        Settings quotas = context.settings(Settings.class);
        String account = context.sender().toHex();
        Usage before = context.getOrDefault(USAGE, account);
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
        context.put(USAGE, account, after);
        if (keys != 0) {
            long total = context.getOrDefault(TOTALS, "").getKeys() + keys;
            context.put(TOTALS, "", Totals.newBuilder().setKeys(total).build());
        }
    }
}
