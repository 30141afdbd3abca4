package io.quorate.api.json;

import io.quorate.api.text.Nearest;
import io.quorate.api.text.PrintableText;
import io.quorate.api.text.QuotedName;
import io.quorate.api.text.Syntax;
import io.quorate.crypto.file.TextFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Converts between JSON and records whose components have the annotation {@link Doc}. Thread-safe. */
public final class Json {
    private static final int MAX_PROBLEMS = 20;

    /** Initialized lazily: a mapper takes 100 ms to create, and a command that only builds a tree needs none. */
    private static final class Lazy {
        static final JsonMapper MAPPER = JsonMapper.builder(UntrustedJson.factory(StreamReadConstraints.builder()
                        .maxNestingDepth(100)
                        .maxNumberLength(64)
                        .build()))
                .build();
    }

    private Json() {}

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    public static ArrayNode array() {
        return JsonNodeFactory.instance.arrayNode();
    }

    /** Bytes in the parameters of a call, and nowhere else. The client writes them in a {@link JsonStyle} that the node reads. */
    public static JsonNode parameter(byte[] bytes) {
        return JsonNodeFactory.instance.binaryNode(bytes);
    }

    public static ObjectNode of(Record record) {
        return of(record, JsonStyle.FULL);
    }

    public static ObjectNode of(Record record, JsonStyle style) {
        return (ObjectNode) JsonForm.of(record.getClass()).writer().write(record, style);
    }

    /** One line of JSON, with terminal control characters escaped. */
    public static String printable(JsonNode json) {
        return escaped(json.toString());
    }

    /** Like {@link #printable}, but indented on several lines. */
    public static String printableIndented(JsonNode json) {
        return json.toPrettyString().lines().map(Json::escaped).collect(Collectors.joining("\n"));
    }

    private static String escaped(String line) {
        return PrintableText.replace(line, PrintableText::escape);
    }

    /**
     * Parses one document, whose length the caller has bounded. An empty one gives a missing node.
     *
     * @throws IllegalArgumentException with the position, if it is malformed or has a key twice
     */
    public static JsonNode read(byte[] document) {
        TextFile.requireNoMark(document);
        try {
            return UntrustedJson.read(Lazy.MAPPER, document);
        } catch (JacksonException e) {
            throw new IllegalArgumentException("invalid JSON: " + Syntax.problem(e), e);
        } catch (IOException e) {
            throw new IllegalArgumentException("invalid JSON: it is not UTF-8", e);
        }
    }

    /**
     * Binds an object strictly.
     *
     * @throws IllegalArgumentException with the path of each key that is unknown, missing, mistyped or out of range
     */
    public static <T extends Record> T parse(JsonNode json, Class<T> type) {
        return bind(json, type, true);
    }

    /** Like {@link #parse}, but ignores unknown keys: a newer node may return additional ones. */
    public static <T extends Record> T parseAnswer(JsonNode json, Class<T> type) {
        return bind(json, type, false);
    }

    private static <T> T bind(JsonNode json, Class<T> type, boolean strict) {
        JsonForm form = JsonForm.of(type);
        List<String> problems = new ArrayList<>();
        check("", json, form.schema(), strict, problems);
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(String.join("; ", problems));
        }
        return type.cast(form.reader().apply(json));
    }

    private static void check(String path, JsonNode value, JsonSchema schema, boolean strict, List<String> problems) {
        if (problems.size() >= MAX_PROBLEMS) {
            return;
        }
        if (schema instanceof JsonSchema.Structure structure && value.isObject()) {
            String prefix = path.isEmpty() ? "" : path + ".";
            if (strict) {
                List<String> names =
                        structure.members().stream().map(Parameter::name).toList();
                value.propertyStream()
                        .map(Map.Entry::getKey)
                        .filter(key -> !names.contains(key))
                        .limit(MAX_PROBLEMS)
                        .forEach(key -> problems.add(
                                prefix + QuotedName.shown(key) + ": unknown key; " + Nearest.hint(key, names)));
            }
            for (Parameter member : structure.members()) {
                if (value.has(member.name())) {
                    check(prefix + member.name(), value.get(member.name()), member.jsonSchema(), strict, problems);
                } else if (member.required()) {
                    problems.add(prefix + member.name() + ": is missing");
                }
            }
        } else if (schema instanceof JsonSchema.Items list
                && value.isArray()
                && value.size() >= list.min()
                && value.size() <= list.max()) {
            for (int i = 0; i < value.size(); i++) {
                check(path + "[" + i + "]", value.get(i), list.item(), strict, problems);
            }
        } else if (strict
                && schema instanceof JsonSchema.HexBytes
                && value.asString("").startsWith(JsonStyle.BASE64_PREFIX)) {
            problems.add(path + ": must be hexadecimal, because only the RPC accepts base64");
        } else {
            schema.problem(value)
                    .ifPresent(problem -> problems.add((path.isEmpty() ? "it " : path + ": ") + problem.text()));
        }
    }
}
