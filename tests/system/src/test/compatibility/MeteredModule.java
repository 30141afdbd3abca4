package metered;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.Store;
import io.quorate.chain.module.Table;
import io.quorate.chain.module.WriteContext;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The metered module of the corpus. A call is a command and a number, and its result ends with the work that is left. */
public class MeteredModule implements ChainModule<Empty, StringValue, StringValue, Empty> {
    private static final Empty NONE = Empty.getDefaultInstance();
    private static final StringValue TEXT = StringValue.getDefaultInstance();
    private static final Table<StringValue> NOTES = Table.of("metered", "notes", TEXT);

    private enum Kind {
        INVOICE,
        CREDIT
    }

    private record Item(String customer, Kind kind, BigDecimal amount) {}

    /** A version whose migration never ends. */
    public static final class Endless extends MeteredModule {
        @Override
        int version() {
            return 2;
        }

        @Override
        public void migrate(Store store, int fromVersion) {
            run("loop", 0, 0);
        }
    }

    int version() {
        return 1;
    }

    @Override
    public ModuleSchema<Empty, StringValue, StringValue, Empty> schema() {
        return ModuleSchema.of("metered", version(), NONE, TEXT, TEXT, NONE).withTables(NOTES);
    }

    @Override
    public void check(StringValue call) {
        if (call.getValue().startsWith("check ")) {
            run(call.getValue().split(" ", -1)[1], 0, 0);
        }
    }

    @Override
    public void beginBlock(WriteContext context) {
        context.get(NOTES, "upkeep").ifPresent(command -> {
            context.put(NOTES, "last upkeep", StringValue.of("" + context.height().number()));
            run(command.getValue(), 2_000_000_000, context.time().millis());
        });
    }

    @Override
    public StringValue execute(CallContext context, StringValue call) {
        String[] words = call.getValue().split(" ", -1);
        if ("upkeep".equals(words[0])) {
            context.put(NOTES, "upkeep", StringValue.of(words[1]));
            return call;
        }
        context.put(NOTES, "last call", call);
        Object result = run(words[0], Integer.parseInt(words[1]), context.time().millis());
        return StringValue.of(result + " " + context.workLeft());
    }

    @Override
    public Message query(ReadContext context, Empty query) {
        return NONE;
    }

    static Object run(String command, int number, long millis) {
        return switch (command) {
            case "loop" -> {
                for (long turns = 1; turns != 0; ) {
                    turns |= 2;
                }
                yield "";
            }
            case "allocate" -> new byte[number].length;
            case "recurse" -> number == 0 ? "" : run(command, number - 1, millis);
            case "collect" -> totals(number);
            case "match" -> ("order-" + number).replaceAll("\\b([a-z]+)-(\\d{1,4})", "$2 $1");
            case "date" -> LocalDate.ofInstant(Instant.ofEpochMilli(millis), ZoneOffset.UTC).plusMonths(number);
            case "text" -> List.of(number * 0.1);
            default -> Map.of("b", Set.of(3, 1, 2), "a", Set.of(number));
        };
    }

    private static Object totals(int count) {
        List<Item> items = new ArrayList<>(IntStream.range(0, count)
                .mapToObj(at -> new Item("c" + at * 7 % 11, Kind.values()[at % 2], BigDecimal.valueOf(at * 7_919L % 1_000, 2)))
                .toList());
        items.sort(Comparator.comparing(Item::amount).thenComparing(Item::customer));
        return items.stream()
                .distinct()
                .collect(Collectors.toMap(
                        item -> item.customer() + item.kind(),
                        item -> item.amount().divide(BigDecimal.valueOf(3), 2, RoundingMode.HALF_EVEN),
                        BigDecimal::add));
    }
}
