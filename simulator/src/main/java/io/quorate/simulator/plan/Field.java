package io.quorate.simulator.plan;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.MessageKind;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.VoteKind;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A field of a message that a rule can change. The fields are read from the records of {@link Message}, so a new one has its moves at
 * once, or fails here if nothing is known of its type.
 *
 * @param name the shortest end of the path that no other field of the message has
 * @param path the names of the record components that lead to it
 * @param values what it can be changed to
 */
public record Field(String name, List<String> path, List<Value> values) {
    /** A block's transactions, with a header that commits to them and to their results. */
    public static final String BODY = "body";

    /** The same with the results of the earlier body, so that only execution shows the block to be invalid. */
    public static final String UNEXECUTED_BODY = "unexecutedBody";

    /** The block on which an empty, otherwise valid block builds. */
    public static final String BASE = "base";

    private static final List<Value> LOADS =
            Stream.of(Value.values()).filter(Value::isLoad).toList();
    private static final List<Value> OF_LISTS = List.of(Value.NONE, Value.HALVED, Value.DOUBLED);
    private static final List<Value> OF_NUMBERS =
            List.of(Value.NEXT, Value.PREVIOUS, Value.ZERO, Value.AHEAD, Value.FAR);

    private static final Map<Type, List<Value>> OF_TYPES = valuesOfTypes();

    /** The header of a proposal determines these parts of its vote. */
    private static final String DETERMINED = ".*proposal\\b.*\\.vote\\.subject\\.(kind|block|round\\.epoch\\.number)";

    private static final Map<MessageKind, List<Field>> ALL = readAll();

    /** Returns the fields of a kind of message. */
    public static List<Field> of(MessageKind kind) {
        return ALL.getOrDefault(kind, List.of());
    }

    private static Map<Type, List<Value>> valuesOfTypes() {
        Map<Type, List<Value>> types = new LinkedHashMap<>();
        types.put(int.class, OF_NUMBERS);
        types.put(long.class, OF_NUMBERS);
        types.put(boolean.class, List.of(Value.FLIPPED));
        types.put(VoteKind.class, List.of(Value.NOTARIZE, Value.NULLIFY, Value.FINALIZE));
        types.put(Hash.class, List.of(Value.UNKNOWN));
        types.put(PublicKey.class, List.of(Value.UNKNOWN));
        types.put(BlockId.class, List.of(Value.UNKNOWN, Value.OLD, Value.NEWEST));
        types.put(Signature.class, List.of(Value.FORGED));
        types.put(Evidence.class, List.of(Value.FORGED));
        types.put(Signers.class, List.of(Value.NONE, Value.ALL));
        types.put(Bytes.class, List.of(Value.NONE, Value.ALL));
        types.put(byte[].class, List.of(Value.HALVED, Value.DOUBLED));
        return types;
    }

    private static Map<MessageKind, List<Field>> readAll() {
        Map<MessageKind, List<Field>> all = new EnumMap<>(MessageKind.class);
        for (Class<?> record : Message.class.getPermittedSubclasses()) {
            String word = wordOf(record.getSimpleName().replace("Message", "")).substring(1);
            Map<List<String>, List<Value>> found = new LinkedHashMap<>();
            add(record, List.of(), found);
            found.keySet().removeIf(path -> (word + "." + String.join(".", path)).matches(DETERMINED));
            List<Field> fields = new ArrayList<>();
            found.forEach((path, values) ->
                    fields.add(new Field(nameOf(path, List.copyOf(found.keySet())), path, values)));
            all.put(new Words(word).oneOf(MessageKind.values()), List.copyOf(fields));
        }
        return all;
    }

    private static void add(Type type, List<String> path, Map<List<String>, List<Value>> found) {
        if (OF_TYPES.containsKey(type)) {
            found.put(path, OF_TYPES.get(type));
        } else if (type instanceof ParameterizedType container) {
            found.put(path, valuesOf(container.getRawType(), container.getActualTypeArguments()[0]));
        } else if (type == Block.class) {
            add(BlockHeader.class, joined(path, List.of("header")), found);
            found.put(joined(path, List.of("transactions")), joined(OF_LISTS, LOADS));
            found.put(joined(path, List.of(BODY)), joined(OF_LISTS, LOADS));
            found.put(joined(path, List.of(UNEXECUTED_BODY)), joined(LOADS, List.of(Value.REVERSED)));
            found.put(joined(path, List.of(BASE)), List.of(Value.GRANDPARENT, Value.NEWEST));
        } else if (type instanceof Class<?> record && record.isRecord()) {
            for (RecordComponent part : record.getRecordComponents()) {
                add(part.getGenericType(), joined(path, List.of(part.getName())), found);
            }
        } else {
            throw new IllegalStateException("no move changes a field of the type " + type + ", such as " + path);
        }
    }

    private static List<Value> valuesOf(Type container, Type element) {
        if (container == Optional.class && element == Round.class) {
            return List.of(Value.NONE, Value.CURRENT, Value.NEXT);
        } else if (container == Optional.class && element == Certificate.class) {
            return List.of(Value.NONE, Value.OLD, Value.FORGED);
        } else if (container == List.class) {
            // A value for one element changes the first.
            return joined(
                    OF_LISTS,
                    element == Transaction.class
                            ? joined(LOADS, List.of(Value.NEWEST))
                            : OF_TYPES.getOrDefault(element, List.of()));
        }
        throw new IllegalStateException("no move changes a " + container + " of " + element);
    }

    private static <T> List<T> joined(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static String nameOf(List<String> path, List<List<String>> all) {
        for (int length = 1; ; length++) {
            int last = length;
            String name = endOf(path, last);
            if (all.stream().filter(other -> endOf(other, last).equals(name)).count() == 1 || last >= path.size()) {
                return name;
            }
        }
    }

    /** A view, a time and the like are records of one number, which needs no name. */
    private static String endOf(List<String> path, int length) {
        List<String> words = path.stream()
                .filter(part -> !part.matches("number|millis|hash"))
                .map(Field::wordOf)
                .toList();
        return String.join(".", words.subList(Math.max(0, words.size() - length), words.size()));
    }

    private static String wordOf(String identifier) {
        return identifier.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
    }
}
