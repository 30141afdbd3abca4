package io.quorate.modules.values;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.Holder;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.ReadContext;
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
        Holder writer = writer(context, key);
        Optional<Entry> before = ownEntry(context, writer, key);
        if (!matches(put, before.map(Entry::getValue))) {
            throw (before.isPresent() ? KvFailures.OTHER_VALUE : KvFailures.VALUE_ABSENT).reject();
        }
        Entry after = Entry.newBuilder()
                .setValue(put.getValue())
                .setOwner(ByteString.copyFrom(writer.key().toBytes()))
                .setMember(writer.member().orElse(""))
                .setHeight(context.height().number())
                .build();
        if (before.isPresent() && before.get().getMember().equals(after.getMember())) {
            charge(
                    context,
                    writer,
                    0,
                    put.getValue().size() - (long) before.get().getValue().size());
        } else {
            // A guest may have written the key before its namespace had a member.
            before.ifPresent(entry -> release(context, put.getKeyBytes(), entry));
            charge(
                    context,
                    writer,
                    1,
                    (long) put.getValue().size() + put.getKeyBytes().size());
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
        Entry entry = ownEntry(context, writer(context, key), key).orElseThrow(KvFailures.NO_SUCH_KEY::reject);
        if (delete.hasIfValue() && !delete.getIfValue().equals(entry.getValue())) {
            throw KvFailures.OTHER_VALUE.reject();
        }
        release(context, delete.getKeyBytes(), entry);
        context.delete(VALUES, key);
        return Result.newBuilder().setDeleted(key).build();
    }

    // members.md, Names: only its member creates or changes a key
    private static Holder writer(CallContext context, String key) {
        if (!context.mayWrite(key)) {
            throw KvFailures.FOREIGN_KEY.reject();
        }
        return Holder.of(context, key);
    }

    /** The entry of a key. Outside a member's namespace it must be the writer's. */
    private static Optional<Entry> ownEntry(CallContext context, Holder writer, String key) {
        Optional<Entry> entry = context.get(VALUES, key);
        if (entry.isPresent()
                && writer.member().isEmpty()
                && !holder(entry.get()).equals(writer)) {
            throw KvFailures.NOT_KEY_OWNER.reject();
        }
        return entry;
    }

    private static Holder holder(Entry entry) {
        return Holder.stored(entry.getOwner().toByteArray(), entry.getMember());
    }

    private static void release(CallContext context, ByteString key, Entry entry) {
        charge(context, holder(entry), -1, -(long) entry.getValue().size() - key.size());
    }

    /** Counts against the holder's quotas. Negative amounts never fail. */
    private static void charge(CallContext context, Holder holder, long keys, long bytes) {
        if (keys == 0 && bytes == 0) {
            return;
        }
        Settings quotas = context.settings(Settings.class);
        String account = holder.id();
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
