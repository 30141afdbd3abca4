package io.quorate.api.json;

import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * A parameter of a method, or a member of an object.
 *
 * @param jsonSchema type of its values
 * @param required whether it is always present
 * @param fallback text that describes the default value; empty if there is none
 */
public record Parameter(
        String name, JsonSchema jsonSchema, boolean required, Optional<String> fallback, String description) {
    /** The default value; empty if there is none, or it is described in words. */
    public Optional<JsonNode> defaultValue() {
        if (jsonSchema instanceof JsonSchema.IntegerRange) {
            return fallback.filter(text -> text.matches("-?[0-9]{1,18}"))
                    .map(number -> LongNode.valueOf(Long.parseLong(number)));
        }
        return jsonSchema.equals(JsonSchema.FLAG)
                ? fallback.map(Boolean::parseBoolean).map(BooleanNode::valueOf)
                : fallback.map(StringNode::valueOf);
    }

    /** The OpenRPC content descriptor. */
    public ObjectNode toDescriptor() {
        ObjectNode schema = jsonSchema.toSchema();
        if (jsonSchema instanceof JsonSchema.IntegerRange) {
            defaultValue().ifPresent(value -> schema.set("default", value));
        }
        ObjectNode descriptor = Json.object()
                .put("name", name)
                .put(
                        "description",
                        description + fallback.map(text -> "; default: " + text).orElse(""))
                .put("required", required);
        descriptor.set("schema", schema);
        return descriptor;
    }
}
