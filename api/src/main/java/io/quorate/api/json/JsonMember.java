package io.quorate.api.json;

import io.quorate.protocol.types.Bytes;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The member of a JSON object for a component of a record, or for a parameter of a function. An {@code Optional} one
 * may be absent. One without description is a record whose own members are written in its place. If it is an
 * {@code ObjectNode}, it has all members that the other components do not name.
 *
 * @param text the member that may {@linkplain Values#text stand for} this one
 */
public record JsonMember(Parameter parameter, JsonForm form, boolean optional, Optional<String> text) {
    private record Unlimited(@Values int component) {}

    /** Stands for a missing annotation. */
    public static final Values ANY = values(Unlimited.class.getRecordComponents()[0]);

    public static Values values(AnnotatedElement element) {
        return Optional.ofNullable(element.getAnnotation(Values.class)).orElse(ANY);
    }

    public static JsonMember of(String name, Type type, AnnotatedElement element) {
        Values values = values(element);
        boolean optional = type instanceof ParameterizedType generic
                && generic.getRawType().equals(Optional.class);
        JsonForm form = JsonForm.of(optional ? ((ParameterizedType) type).getActualTypeArguments()[0] : type, values);
        Optional<String> fallback = Optional.of(values.fallback()).filter(text -> !text.isEmpty());
        String description = Optional.ofNullable(element.getAnnotation(Doc.class))
                .map(Doc::value)
                .orElse("");
        Optional<String> text = Optional.of(values.text()).filter(other -> !other.isEmpty());
        boolean required = !optional && fallback.isEmpty() && text.isEmpty();
        return new JsonMember(
                new Parameter(name, form.schema(), required, fallback, description), form, optional, text);
    }

    boolean isEmbedded() {
        return parameter.description().isEmpty();
    }

    /** The members that this one stands for. */
    public Stream<Parameter> parameters() {
        return isEmbedded() ? form.members().stream() : Stream.of(parameter);
    }

    void write(Object value, ObjectNode json, JsonStyle style) {
        if (style != JsonStyle.FULL && text.isPresent() && json.has(text.get())) {
            return;
        }
        Optional<?> present = optional ? (Optional<?>) value : Optional.of(value);
        present.map(found -> form.writer().write(found, style)).ifPresent(written -> {
            if (isEmbedded()) {
                json.setAll((ObjectNode) written);
            } else {
                json.set(parameter.name(), written);
            }
        });
    }

    public Object read(JsonNode json) {
        if (isEmbedded()) {
            return form.reader().apply(json);
        }
        Optional<JsonNode> given =
                Optional.of(json.path(parameter.name())).filter(value -> !value.isMissingNode() && !value.isNull());
        if (given.isEmpty() && text.isPresent()) {
            Optional<Bytes> bytes =
                    json.optional(text.get()).flatMap(JsonNode::stringValueOpt).map(Bytes::ofText);
            return optional ? bytes : bytes.orElseThrow(() -> new IllegalArgumentException("is missing"));
        }
        return optional
                ? given.map(form.reader())
                : form.reader().apply(given.or(parameter::defaultValue).orElseThrow());
    }
}
