package io.quorate.system.harness;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * A table of a manifest. It remembers which keys were asked for, so that it can refuse all others. Every method throws an
 * {@link IllegalArgumentException} that names the key if a value is invalid.
 */
final class ManifestTable {
    private final String path;
    private final JsonNode values;
    private final Set<String> known = new TreeSet<>();
    private final List<ManifestTable> children = new ArrayList<>();

    /** @param path what precedes the keys in messages, such as {@code loads.puts.} */
    ManifestTable(String path, JsonNode values) {
        this.path = path;
        this.values = values;
    }

    /** The table under a key. It is empty if the key is missing. */
    ManifestTable table(String key) {
        JsonNode value = get(key);
        require(value.isMissingNode() || value.isObject(), key, "must be a table");
        ManifestTable child = new ManifestTable(path + key + ".", value);
        children.add(child);
        return child;
    }

    List<String> keys() {
        return values.propertyStream().map(Map.Entry::getKey).toList();
    }

    Optional<String> text(String key) {
        JsonNode value = get(key);
        require(value.isMissingNode() || value.isString(), key, "must be a string");
        return value.stringValueOpt();
    }

    List<String> texts(String key) {
        JsonNode value = get(key);
        require(
                value.isMissingNode() || (value.isArray() && value.valueStream().allMatch(JsonNode::isString)),
                key,
                "must be a list of strings");
        return value.valueStream().map(JsonNode::stringValue).toList();
    }

    boolean flag(String key) {
        JsonNode value = get(key);
        require(value.isMissingNode() || value.isBoolean(), key, "must be true or false");
        return value.asBoolean();
    }

    int number(String key, int fallback, int min, int max) {
        JsonNode value = get(key);
        if (value.isMissingNode()) {
            return fallback;
        }
        require(
                value.isInt() && value.intValue() >= min && value.intValue() <= max,
                key,
                "must be an integer from " + min + " to " + max);
        return value.intValue();
    }

    /** All keys and values, for a command of {@code quorate} that checks them itself. */
    Map<String, String> options() {
        Map<String, String> options = new LinkedHashMap<>();
        for (String key : keys()) {
            require(get(key).isValueNode(), key, "must be a string, a number, true or false");
            options.put(key, get(key).asString());
        }
        return options;
    }

    void require(boolean condition, String key, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(path + key + " " + problem);
        }
    }

    /** Call this last. It also checks the tables within this one. */
    void refuseOtherKeys() {
        keys().forEach(key -> require(known.contains(key), key, "is unknown: choose from " + known));
        children.forEach(ManifestTable::refuseOtherKeys);
    }

    private JsonNode get(String key) {
        known.add(key);
        return values.isObject() ? values.path(key) : MissingNode.getInstance();
    }
}
