package io.quorate.api.governance;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.quorate.api.text.Durations;
import io.quorate.api.text.Nearest;
import io.quorate.chain.proto.GovernanceProto.Parameters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The names and values of parameters as people write them, such as {@code block-interval=500ms}. */
public final class ParameterText {
    private static final String MILLIS = "_millis";

    private ParameterText() {}

    /** The parameters that are present, by name, in the order of the message. */
    public static Map<String, String> of(Parameters parameters) {
        Map<String, String> values = new LinkedHashMap<>();
        parameters.getAllFields().forEach((field, value) -> {
            long number = value instanceof Integer small ? Integer.toUnsignedLong(small) : (Long) value;
            values.put(
                    name(field),
                    isDuration(field) ? Durations.format(Duration.ofMillis(number)) : Long.toUnsignedString(number));
        });
        return values;
    }

    /**
     * Reads values by name. Only the chain checks their ranges.
     *
     * @throws IllegalArgumentException if a name is unknown, or a value is malformed
     */
    public static Parameters parse(Map<String, String> values) {
        List<FieldDescriptor> fields = Parameters.getDescriptor().getFields();
        List<String> names = fields.stream().map(ParameterText::name).toList();
        Parameters.Builder parameters = Parameters.newBuilder();
        List<String> problems = new ArrayList<>();
        values.forEach((name, text) -> {
            if (!names.contains(name)) {
                problems.add("unknown parameter \"" + Nearest.shortened(name) + "\"; " + Nearest.hint(name, names));
                return;
            }
            FieldDescriptor field = fields.get(names.indexOf(name));
            try {
                parameters.setField(field, number(field, text));
            } catch (IllegalArgumentException e) {
                problems.add(name + "=" + text + " " + e.getMessage());
            }
        });
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(String.join("; ", problems));
        }
        return parameters.build();
    }

    private static Object number(FieldDescriptor field, String text) {
        if (!isDuration(field) && !text.matches("[0-9]{1,18}")) {
            throw new IllegalArgumentException(text.matches("[0-9]+") ? "is too large" : "is not a whole number");
        }
        long number = isDuration(field) ? Durations.parse(text).toMillis() : Long.parseLong(text);
        if (field.getJavaType() == FieldDescriptor.JavaType.LONG) {
            return number;
        }
        if (number > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("is too large");
        }
        return (int) number;
    }

    private static boolean isDuration(FieldDescriptor field) {
        return field.getName().endsWith(MILLIS);
    }

    private static String name(FieldDescriptor field) {
        return field.getName().replace(MILLIS, "").replace('_', '-');
    }
}
