package io.quorate.api.json;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.VoteKind;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Converts the values of a Java type to JSON and back, and describes them by a schema:
 *
 * <ul>
 *   <li>A record is an object, with one {@link JsonMember} for each component.
 *   <li>A record with a single component that is not described, such as {@code Height}, is written as that component.
 *   <li>Hashes, keys and bytes are hexadecimal digits, and an enum is the name of its constant.
 * </ul>
 */
public record JsonForm(JsonSchema schema, Writer writer, Function<JsonNode, Object> reader) {
    /** Writes a value. */
    public interface Writer {
        JsonNode write(Object value, JsonStyle style);
    }

    private static final Map<Class<?>, Function<Values, JsonForm>> SIMPLE = Map.ofEntries(
            Map.entry(boolean.class, values -> flag()),
            Map.entry(Boolean.class, values -> flag()),
            Map.entry(int.class, values -> number(values, JsonForm::toInt)),
            Map.entry(Integer.class, values -> number(values, JsonForm::toInt)),
            Map.entry(long.class, values -> number(values, JsonNode::longValue)),
            Map.entry(Long.class, values -> number(values, JsonNode::longValue)),
            Map.entry(String.class, values -> text(string(values), text -> text)),
            Map.entry(Hash.class, values -> text(JsonSchema.HASH, text -> Hash.of(JsonStyle.parse(text)))),
            Map.entry(PublicKey.class, values -> text(JsonSchema.HEX, PublicKey::fromHex)),
            Map.entry(Signature.class, values -> text(JsonSchema.HEX, Signature::fromHex)),
            Map.entry(byte[].class, values -> bytes(values, value -> (byte[]) value, value -> value)),
            Map.entry(Bytes.class, values -> bytes(values, value -> ((Bytes) value).toBytes(), Bytes::of)),
            Map.entry(VoteKind.class, values -> constants(VoteKind.values(), kind -> ((VoteKind) kind).verb())),
            Map.entry(JsonNode.class, values -> plain(new JsonSchema.Anything(), JsonNode.class::cast, json -> json)),
            Map.entry(ObjectNode.class, values -> plain(JsonSchema.OBJECT, JsonNode.class::cast, json -> json)),
            Map.entry(ArrayNode.class, values -> plain(JsonSchema.ARRAY, JsonNode.class::cast, json -> json)));

    /** Cache of the forms of records. */
    private static final ClassValue<JsonForm> OBJECTS = new ClassValue<>() {
        @Override
        protected JsonForm computeValue(Class<?> type) {
            return object(type);
        }
    };

    /** The form of a record that is an object. */
    public static JsonForm of(Class<?> type) {
        return OBJECTS.get(type);
    }

    /** The form of any type; {@code values} may limit the values. */
    public static JsonForm of(Type type, Values values) {
        if (type instanceof ParameterizedType list) {
            return array(of(list.getActualTypeArguments()[0], JsonMember.ANY), values);
        }
        Class<?> plain = (Class<?>) type;
        return Optional.ofNullable(SIMPLE.get(plain))
                .map(simple -> simple.apply(values))
                .orElseGet(() -> plain.isEnum()
                        ? constants(plain.getEnumConstants(), Object::toString)
                        : wrapped(plain, values).orElseGet(() -> of(plain)));
    }

    /** The members that the schema names; empty unless this is the form of a record. */
    public List<Parameter> members() {
        return schema instanceof JsonSchema.Structure structure ? structure.members() : List.of();
    }

    private static JsonForm object(Class<?> type) {
        List<RecordComponent> components = List.of(type.getRecordComponents());
        List<JsonMember> members = components.stream()
                .map(component -> JsonMember.of(component.getName(), component.getGenericType(), component))
                .toList();
        List<Method> accessors = components.stream().map(JsonForm::accessor).toList();
        Constructor<?> constructor = constructor(type);
        List<Parameter> named = members.stream().flatMap(JsonMember::parameters).toList();
        return new JsonForm(
                new JsonSchema.Structure(named),
                (record, style) -> {
                    ObjectNode json = Json.object();
                    for (int i = 0; i < members.size(); i++) {
                        members.get(i).write(read(accessors.get(i), record), json, style);
                    }
                    return json;
                },
                json -> create(
                        constructor,
                        members.stream()
                                .map(member -> bind(member, json, named))
                                .toArray()));
    }

    /** Names the key of a value that matches the schema, but that its Java type rejects. */
    private static Object bind(JsonMember member, JsonNode json, List<Parameter> named) {
        if (member.isEmbedded() && !(member.form().schema() instanceof JsonSchema.Structure)) {
            ObjectNode others = Json.object().setAll((ObjectNode) json);
            named.forEach(known -> others.remove(known.name()));
            return others;
        }
        try {
            return member.read(json);
        } catch (IllegalArgumentException e) {
            throw member.isEmbedded()
                    ? e
                    : new IllegalArgumentException(member.parameter().name() + ": " + e.getMessage(), e);
        }
    }

    private static Optional<JsonForm> wrapped(Class<?> type, Values values) {
        RecordComponent only = type.getRecordComponents()[0];
        if (type.getRecordComponents().length > 1 || only.isAnnotationPresent(Doc.class)) {
            return Optional.empty();
        }
        JsonForm form =
                of(only.getGenericType(), only.isAnnotationPresent(Values.class) ? JsonMember.values(only) : values);
        Method accessor = accessor(only);
        Constructor<?> constructor = constructor(type);
        return Optional.of(new JsonForm(
                form.schema(),
                (record, style) -> form.writer().write(read(accessor, record), style),
                json -> create(constructor, form.reader().apply(json))));
    }

    private static JsonForm array(JsonForm item, Values values) {
        return new JsonForm(
                new JsonSchema.Items(item.schema(), minLength(values), maxLength(values, Integer.MAX_VALUE)),
                (list, style) -> Json.array()
                        .addAll(((List<?>) list)
                                .stream()
                                        .map(each -> item.writer().write(each, style))
                                        .toList()),
                json -> StreamSupport.stream(json.spliterator(), false)
                        .map(item.reader())
                        .toList());
    }

    /** The form of a type without members, which is the same in every style. */
    private static JsonForm plain(
            JsonSchema schema, Function<Object, JsonNode> writer, Function<JsonNode, Object> reader) {
        return new JsonForm(schema, (value, style) -> writer.apply(value), reader);
    }

    private static JsonForm flag() {
        return plain(JsonSchema.FLAG, value -> BooleanNode.valueOf((Boolean) value), JsonNode::booleanValue);
    }

    private static JsonForm number(Values values, Function<JsonNode, Object> reader) {
        return plain(
                new JsonSchema.IntegerRange(values.min(), values.max()),
                value -> LongNode.valueOf(((Number) value).longValue()),
                reader);
    }

    private static JsonSchema string(Values values) {
        return values.oneOf().length > 0
                ? new JsonSchema.Choice(List.of(values.oneOf()))
                : new JsonSchema.Text(minLength(values), maxLength(values, JsonSchema.MAX_TEXT));
    }

    private static JsonForm bytes(Values values, Function<Object, byte[]> toBytes, Function<byte[], Object> fromBytes) {
        return new JsonForm(
                new JsonSchema.HexBytes(minLength(values), maxLength(values, Integer.MAX_VALUE)),
                (value, style) -> StringNode.valueOf(style.format(toBytes.apply(value))),
                json -> fromBytes.apply(JsonStyle.parse(json.stringValue())));
    }

    private static JsonForm constants(Object[] constants, Function<Object, String> name) {
        JsonSchema.Choice schema =
                new JsonSchema.Choice(Stream.of(constants).map(name).toList());
        return plain(
                schema,
                value -> StringNode.valueOf(name.apply(value)),
                json -> constants[schema.words().indexOf(json.stringValue())]);
    }

    private static JsonForm text(JsonSchema schema, Function<String, Object> reader) {
        return plain(schema, value -> StringNode.valueOf(value.toString()), json -> reader.apply(json.stringValue()));
    }

    private static Object toInt(JsonNode number) {
        if (!number.canConvertToInt()) {
            throw new IllegalArgumentException(number + " is out of range");
        }
        return number.intValue();
    }

    private static int minLength(Values values) {
        return (int) Math.max(0, values.min());
    }

    private static int maxLength(Values values, int limit) {
        return (int) Math.min(limit, values.max());
    }

    // Records may be private to the class of their method, hence setAccessible.

    private static Method accessor(RecordComponent component) {
        Method accessor = component.getAccessor();
        accessor.setAccessible(true);
        return accessor;
    }

    private static Constructor<?> constructor(Class<?> type) {
        Class<?>[] types = Stream.of(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return constructor;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object read(Method accessor, Object record) {
        try {
            return accessor.invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + accessor, e);
        }
    }

    private static Object create(Constructor<?> constructor, Object... components) {
        try {
            return constructor.newInstance(components);
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof IllegalArgumentException invalid) {
                throw invalid;
            }
            throw new IllegalStateException("cannot create " + constructor.getDeclaringClass(), e);
        }
    }
}
