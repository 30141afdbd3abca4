package io.quorate.testkit;

import com.google.protobuf.BoolValue;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.Store;
import io.quorate.chain.module.Table;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A call writes the key {@code member/call}, and returns the version, the setting and all keys of the member. A
 * query says whether a member is expelled.
 */
abstract class Notes implements ChainModule<StringValue, StringValue, StringValue, StringValue> {
    static final StringValue TEXT = StringValue.getDefaultInstance();
    static final Table<StringValue> NOTES = Table.sorted("notes", "notes", TEXT);
    static final Table<StringValue> UNSORTED = Table.of("notes", "notes", TEXT);
    static final Table<StringValue> MORE = Table.sorted("more", "notes", TEXT);

    private final int version;
    private final Table<StringValue> table;
    private final Consumer<Store> migration;

    Notes(int version, Table<StringValue> table, Consumer<Store> migration) {
        this.version = version;
        this.table = table;
        this.migration = migration;
    }

    @Override
    public ModuleSchema<StringValue, StringValue, StringValue, StringValue> schema() {
        return ModuleSchema.of(table.module(), version, TEXT, TEXT, TEXT, TEXT).withTables(table);
    }

    @Override
    public void initialize(Store store, StringValue settings) {
        store.put(table, "initialized", settings);
    }

    @Override
    public void migrate(Store store, int fromVersion) {
        store.put(table, "migrated", StringValue.of("from " + fromVersion));
        migration.accept(store);
    }

    @Override
    public StringValue execute(CallContext context, StringValue call) {
        context.put(table, context.member() + "/" + call.getValue(), call);
        String keys = context.scanPrefix(table, context.member() + "/", 10).stream()
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(" "));
        return StringValue.of(
                version + " " + context.settings(StringValue.class).getValue() + ": " + keys);
    }

    @Override
    public Message query(ReadContext context, StringValue member) {
        return BoolValue.of(context.isExpelled(member.getValue()));
    }

    static final class First extends Notes {
        First() {
            super(1, NOTES, _ -> {});
        }
    }

    static final class Second extends Notes {
        Second() {
            super(2, NOTES, _ -> {});
        }
    }

    static final class Fifth extends Notes {
        Fifth() {
            super(5, NOTES, _ -> {});
        }
    }

    static final class Other extends Notes {
        Other() {
            super(3, MORE, _ -> {});
        }
    }

    static final class FirstUnsorted extends Notes {
        FirstUnsorted() {
            super(1, UNSORTED, _ -> {});
        }
    }

    static final class SecondUnsorted extends Notes {
        SecondUnsorted() {
            super(2, UNSORTED, _ -> {});
        }
    }

    static final class Throwing extends Notes {
        Throwing() {
            super(2, NOTES, store -> store.get(NOTES, "absent").orElseThrow());
        }
    }

    static final class Endless extends Notes {
        Endless() {
            super(2, NOTES, store -> {
                for (long number = 0; ; number++) {
                    store.put(NOTES, Table.sortable(number), TEXT);
                }
            });
        }
    }

    static final class Spinning extends Notes {
        Spinning() {
            super(2, NOTES, _ -> {
                for (long number = 1; number != 0; ) {
                    number |= 1;
                }
            });
        }
    }

    static final class Clock extends Notes {
        Clock() {
            super(2, NOTES, store -> store.put(NOTES, "when", StringValue.of("" + System.currentTimeMillis())));
        }
    }
}
