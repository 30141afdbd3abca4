package io.quorate.api.application;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * One difference between two versions of a module's settings, in their JSON form. Do not modify the JSON values.
 *
 * @param path the names of the fields that lead to the value. An element of a list is named by its field {@code name},
 *     or by itself if it is a text
 * @param before empty if the value is added
 * @param after empty if the value is removed
 */
public record SettingsDifference(
        String module, List<String> path, Optional<JsonNode> before, Optional<JsonNode> after) {
    /** All differences between two versions of the settings; none if they are equal. */
    public static List<SettingsDifference> between(String module, JsonNode before, JsonNode after) {
        return new SettingsDifference(module, List.of(), Optional.of(before), Optional.of(after)).refined();
    }

    private List<SettingsDifference> refined() {
        if (before.equals(after)) {
            return List.of();
        }
        Optional<Map<String, JsonNode>> old = before.flatMap(SettingsDifference::parts);
        Optional<Map<String, JsonNode>> changed = after.flatMap(SettingsDifference::parts);
        // Equal parts mean that only their order has changed, which may matter to the module.
        if (old.isEmpty() || changed.isEmpty() || old.equals(changed)) {
            return List.of(this);
        }
        Set<String> names = new LinkedHashSet<>(old.get().keySet());
        names.addAll(changed.get().keySet());
        List<SettingsDifference> found = new ArrayList<>();
        for (String name : names) {
            found.addAll(new SettingsDifference(
                            module,
                            Stream.concat(path.stream(), Stream.of(name)).toList(),
                            Optional.ofNullable(old.get().get(name)),
                            Optional.ofNullable(changed.get().get(name)))
                    .refined());
        }
        return found;
    }

    /** The fields of an object, or the elements of a list in which each has a name of its own. */
    private static Optional<Map<String, JsonNode>> parts(JsonNode value) {
        Map<String, JsonNode> parts = new LinkedHashMap<>();
        if (value.isObject()) {
            value.properties().forEach(field -> parts.put(field.getKey(), field.getValue()));
            return Optional.of(parts);
        }
        for (JsonNode element : value) {
            JsonNode name = element.isObject() ? element.path("name") : element;
            if (!name.isString() || parts.put(name.stringValue(), element) != null) {
                return Optional.empty();
            }
        }
        return value.isArray() ? Optional.of(parts) : Optional.empty();
    }

    /** The difference in words, such as {@code changes maxKeys from 100 to 500}. It may contain any character. */
    public String text() {
        return module + ": "
                + Applications.libraries().stream()
                        .flatMap(library -> library.describe(this).stream())
                        .findFirst()
                        .orElseGet(this::genericText);
    }

    private String genericText() {
        if (before.isPresent() && after.isPresent()) {
            return "changes " + place(path) + " from " + shown(before.get()) + " to " + shown(after.get());
        }
        String name = path.getLast();
        String parent = place(path.subList(0, path.size() - 1));
        if (after.isEmpty()) {
            return "removes " + name + " from " + parent;
        }
        String value = shown(after.get());
        return "adds " + name + " to " + parent + (value.equals(name) ? "" : ": " + value);
    }

    private static String place(List<String> path) {
        return path.isEmpty() ? "the settings" : String.join(".", path);
    }

    private static String shown(JsonNode value) {
        return value.isString() && !value.stringValue().isEmpty() ? value.stringValue() : value.toString();
    }
}
