package io.quorate.cli;

import io.quorate.api.json.Json;
import io.quorate.api.json.JsonForm;
import io.quorate.api.json.JsonSchema;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Completes the answers in tests, which state only the members that matter. */
public final class PartialAnswers {
    private PartialAnswers() {}

    public static <T extends Record> T parse(JsonNode partial, Class<T> type) {
        return Json.parse(complete(partial, type), type);
    }

    /** A copy in which each missing required member has its least value. */
    public static JsonNode complete(JsonNode partial, Class<? extends Record> type) {
        return complete(partial, JsonForm.of(type).schema());
    }

    private static JsonNode complete(JsonNode value, JsonSchema schema) {
        if (schema instanceof JsonSchema.Structure structure) {
            ObjectNode whole = value.isObject() ? value.asObject().deepCopy() : Json.object();
            structure.members().stream()
                    .filter(member -> member.required() || value.has(member.name()))
                    .forEach(member ->
                            whole.set(member.name(), complete(value.path(member.name()), member.jsonSchema())));
            return whole;
        }
        if (schema instanceof JsonSchema.Items list) {
            return Json.array()
                    .addAll(value.valueStream()
                            .map(item -> complete(item, list.item()))
                            .toList());
        }
        return value.isMissingNode() ? least(schema) : value;
    }

    private static JsonNode least(JsonSchema schema) {
        if (schema instanceof JsonSchema.IntegerRange number) {
            return LongNode.valueOf(Math.max(0, number.min()));
        }
        if (schema instanceof JsonSchema.HexBytes bytes) {
            return StringNode.valueOf("00".repeat(Math.max(1, bytes.minBytes())));
        }
        if (schema instanceof JsonSchema.Choice choice) {
            return StringNode.valueOf(choice.words().get(0));
        }
        return schema.equals(JsonSchema.FLAG) ? BooleanNode.FALSE : StringNode.valueOf("");
    }
}
