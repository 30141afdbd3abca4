package probe;

import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.Failure;
import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.Store;
import io.quorate.chain.module.Table;
import io.quorate.chain.module.WriteContext;
import java.util.List;
import java.util.stream.IntStream;

/** The modules of the corpus's probe.jar. They use parts of the module interface that the escrow example does not. */
public abstract class ProbeModule implements ChainModule<StringValue, StringValue, StringValue, StringValue> {
    private static final StringValue TEXT = StringValue.getDefaultInstance();

    private final int version;
    private final Table<StringValue> table;

    public static final class First extends ProbeModule {
        public First() {
            super(1, Table.sorted("probe", "entries", TEXT));
        }
    }

    public static final class Migrating extends ProbeModule {
        public Migrating() {
            super(2, Table.sorted("probe", "entries", TEXT));
        }
    }

    public static final class Unsorted extends ProbeModule {
        public Unsorted() {
            super(3, Table.of("probe", "entries", TEXT));
        }
    }

    public static final class Failing extends ProbeModule {
        public Failing() {
            super(4, Table.sorted("probe", "entries", TEXT));
        }

        @Override
        public void migrate(Store store, int fromVersion) {
            super.migrate(store, fromVersion);
            throw new IllegalStateException("this migration fails");
        }
    }

    public static final class Second extends ProbeModule {
        public Second() {
            super(1, Table.of("second", "entries", TEXT));
        }
    }

    public static final class Third extends ProbeModule {
        public Third() {
            super(1, Table.of("third", "entries", TEXT));
        }
    }

    ProbeModule(int version, Table<StringValue> table) {
        this.version = version;
        this.table = table;
    }

    @Override
    public ModuleSchema<StringValue, StringValue, StringValue, StringValue> schema() {
        return ModuleSchema.of(table.module(), version, TEXT, TEXT, TEXT, TEXT).withTables(table);
    }

    @Override
    public void migrate(Store store, int fromVersion) {
        store.scan(table, "", 100)
                .forEach(entry -> store.put(table, entry.getKey(), StringValue.of("from " + fromVersion)));
    }

    @Override
    public void beginBlock(WriteContext context) {
        context.put(table, "upkeep", StringValue.of("at " + context.height().number()));
        if (context.height().number() % 5 == 0) {
            throw new IllegalStateException("this upkeep is undone");
        }
    }

    @Override
    public StringValue execute(CallContext context, StringValue call) {
        String[] words = call.getValue().split(" ", -1);
        int count = words.length > 1 ? Integer.parseInt(words[1]) : 0;
        StringBuilder result = new StringBuilder("version " + version + " ");
        switch (words[0]) {
            case "fill" -> IntStream.range(0, count).forEach(n -> context.put(table, "k" + n, call));
            case "clear" -> IntStream.range(0, count).forEach(n -> context.delete(table, "k" + n));
            case "scan" -> context.scanPrefix(table, "k2", 50).forEach(entry -> result.append(entry.getKey()));
            case "charge" -> context.chargeWork(count);
            case "return" -> result.append("r".repeat(count));
            case "describe" -> {
                String detail = Character.toString(count);
                String message = FailureReason.of("PROBE", "<{}>").reject(detail).getMessage();
                context.put(table, "described", StringValue.of(message));
                result.append(new Failure("PROBE", 0, List.of(detail)).printableDetails());
            }
            case "context" ->
                result.append(List.of(
                        context.member(),
                        context.sender().toHex(),
                        context.isOperator(),
                        context.isDevelopment(),
                        context.mayWrite("a/x"),
                        context.isExpelled("b"),
                        context.isInstance("c/judge"),
                        context.instanceKey("c/judge").orElseThrow().toHex(),
                        context.ownerKey("b").orElseThrow().toHex(),
                        context.stake(context.memberAccount("b").orElseThrow()).orElse(0),
                        context.effectiveWeight(context.memberAccount("b").orElseThrow()),
                        context.settings(StringValue.class).getValue().length(),
                        context.time().millis(),
                        context.workLeft()));
            default -> throw new IllegalStateException("unknown command");
        }
        return StringValue.of(result.toString());
    }

    @Override
    public Message query(ReadContext context, StringValue key) {
        return context.getOrDefault(table, key.getValue());
    }
}
