package io.quorate.api.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The member of a JSON object for a component of a record, or for a parameter of a function. An {@code Optional} one
 * may be absent. One without description is a record whose own members are written in its place. If it is an
 * {@code ObjectNode}, it has all members that the other components do not name.
 */
public record JsonMember(Parameter parameter, JsonForm form, boolean optional) {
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
        return new JsonMember(
                new Parameter(name, form.schema(), !optional && fallback.isEmpty(), fallback, description),
                form,
                optional);
    }

    boolean isEmbedded() {
        return parameter.description().isEmpty();
    }

    /** The members that this one stands for. */
    public Stream<Parameter> parameters() {
        return isEmbedded() ? form.members().stream() : Stream.of(parameter);
    }

    public void write(Object value, ObjectNode json) {
        Optional<?> present = optional ? (Optional<?>) value : Optional.of(value);
        present.map(form.writer()).ifPresent(written -> {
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
        return optional
                ? given.map(form.reader())
                : form.reader().apply(given.or(parameter::defaultValue).orElseThrow());
    }
}
