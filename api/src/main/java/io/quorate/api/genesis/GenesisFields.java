package io.quorate.api.genesis;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.api.text.Durations;
import io.quorate.api.text.Nearest;
import io.quorate.crypto.hash.Hash;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the fields of one JSON object strictly. Problems are added to a list, and a valid default is returned in place
 * of a bad value.
 */
final class GenesisFields {
    private final String prefix;
    private final JsonNode object;
    private final Collection<String> problems;

    /** Reports missing and unknown fields immediately. */
    GenesisFields(String prefix, JsonNode object, List<String> keys, Collection<String> problems) {
        this(prefix, object, keys, List.of(), problems);
    }

    GenesisFields(
            String prefix, JsonNode object, List<String> required, List<String> optional, Collection<String> problems) {
        List<String> keys = Stream.concat(required.stream(), optional.stream()).toList();
        this.prefix = prefix;
        this.object = object;
        this.problems = problems;
        if (!object.isObject()) {
            problems.add(prefix.substring(0, prefix.length() - 1) + " is not a JSON object");
            return;
        }
        object.fieldNames().forEachRemaining(key -> {
            if (!keys.contains(key)) {
                problems.add(prefix + Nearest.shortened(key) + ": unknown key; " + Nearest.hint(key, keys));
            }
        });
        for (String key : required) {
            if (!object.has(key)) {
                problem(key, "is missing");
            }
        }
    }

    void problem(String key, String what) {
        problems.add(prefix + key + ": " + what);
    }

    boolean has(String key) {
        return object.has(key);
    }

    private Optional<JsonNode> find(String key) {
        return Optional.ofNullable(object.get(key));
    }

    String text(String key) {
        return find(key)
                .map(node -> {
                    if (!node.isTextual() || node.textValue().isEmpty()) {
                        problem(key, "is not a text in quotes");
                        return "";
                    }
                    return node.textValue();
                })
                .orElse("");
    }

    Hash hash(String key) {
        String text = text(key);
        try {
            return text.isEmpty() ? Hash.ZERO : Hash.of(HexFormat.of().parseHex(text));
        } catch (IllegalArgumentException e) {
            problem(key, "is not " + 2 * Hash.SIZE + " hexadecimal digits");
            return Hash.ZERO;
        }
    }

    boolean bool(String key) {
        return find(key)
                .map(node -> {
                    if (!node.isBoolean()) {
                        problem(key, "is neither true nor false");
                    }
                    return node.booleanValue();
                })
                .orElse(false);
    }

    long integer(String key, long min, long max) {
        return find(key)
                .map(node -> {
                    if (!node.isIntegralNumber()
                            || !node.canConvertToLong()
                            || node.longValue() < min
                            || node.longValue() > max) {
                        problem(key, "is not a whole number from " + min + " to " + max);
                        return min;
                    }
                    return node.longValue();
                })
                .orElse(min);
    }

    Duration duration(String key, Duration min, Duration max) {
        String text = text(key);
        if (text.isEmpty()) {
            return min;
        }
        try {
            Duration duration = Durations.parse(text);
            if (duration.compareTo(min) < 0 || duration.compareTo(max) > 0) {
                problem(key, text + " is not within " + Durations.format(min) + " to " + Durations.format(max));
            }
            return duration;
        } catch (IllegalArgumentException e) {
            problem(key, "\"" + Nearest.shortened(text) + "\" " + e.getMessage());
            return min;
        }
    }

    Optional<JsonNode> object(String key) {
        return find(key);
    }

    List<JsonNode> list(String key) {
        List<JsonNode> items = new ArrayList<>();
        find(key).ifPresent(node -> {
            if (!node.isArray()) {
                problem(key, "is not a list");
            }
            node.forEach(items::add);
        });
        return items;
    }
}
