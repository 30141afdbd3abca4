package io.quorate.cli.reference;

import static java.util.stream.Collectors.joining;

import io.quorate.client.DeclaredMethod;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Renders the OpenRPC document. */
final class RpcReference {
    /** The document has no named types, so those that recur are named here, by a method and a path in its result. */
    private static final Map<String, String> TYPES = Map.of(
            "Approvals", "chain.upgrade upgrade ready",
            "AsOf", "kv.get asOf",
            "Decision", "system.get_state decision",
            "Member", "member.get member",
            "Parameters", "chain.parameters current",
            "Proposal", "proposal.get proposal",
            "Token", "token.create",
            "TransactionStatus", "tx.get",
            "Validator", "consensus.state leader",
            "VoteResult", "system.quorum.vote");

    /** The types whose fields an application has to interpret. */
    private static final List<String> EXPLAINED = List.of("AsOf", "TransactionStatus", "VoteResult");

    private static final int MIN_USES_OF_COMMON_PARAMETER = 3;

    private final Map<String, JsonNode> methods = new LinkedHashMap<>();
    private final Map<String, JsonNode> types = new TreeMap<>();
    private final Map<String, Integer> commonParameters = new TreeMap<>();

    RpcReference(JsonNode document) {
        document.get("methods").forEach(method -> methods.put(method.get("name").asString(), method));
        TYPES.forEach((name, path) -> types.put(name, resolve(List.of(path.split(" ", -1)))));
        for (JsonNode method : methods.values()) {
            method.get("params").forEach(parameter -> commonParameters.merge(parameter(parameter), 1, Integer::sum));
        }
        commonParameters.values().removeIf(uses -> uses < MIN_USES_OF_COMMON_PARAMETER);
    }

    Map<String, String> sections() {
        return Map.of(
                "parameters", String.join("\n", commonParameters.keySet()),
                "methods", methods.values().stream().map(this::method).collect(joining("\n\n")),
                "types", types.keySet().stream().map(this::definition).collect(joining("\n\n")));
    }

    private JsonNode resolve(List<String> path) {
        JsonNode schema = methods.get(path.get(0)).at("/result/schema");
        for (String field : path.subList(1, path.size())) {
            schema = schema.required("properties").required(field);
        }
        return schema;
    }

    private String method(JsonNode method) {
        List<String> names = new ArrayList<>();
        List<String> own = new ArrayList<>();
        for (JsonNode parameter : method.get("params")) {
            names.add(parameter.get("name").asString()
                    + (parameter.get("required").asBoolean() ? "" : "?"));
            own.add(parameter(parameter));
        }
        own.removeAll(commonParameters.keySet());
        String scope = method.get("tags").findValuesAsString("name").stream()
                .filter(tag -> tag.startsWith("scope:"))
                .map(tag -> tag.substring("scope:".length()))
                .collect(joining());
        return Markdown.paragraphs(
                "### " + method.get("name").asString(),
                Markdown.text(method.get("summary").asString())
                        + (scope.equals("read") ? "" : " Scope: `" + scope + "`.")
                        + (method.get("tags").findValuesAsString("name").contains("log-tokens")
                                ? " Open to tokens for logs."
                                : "")
                        + retry(method.get("name").asString(), scope),
                Markdown.block("(" + String.join(", ", names) + "): " + type(method.at("/result/schema"))),
                String.join("\n", own));
    }

    private static String retry(String method, String scope) {
        return switch (DeclaredMethod.ALL.get(method).kind()) {
            case READ, QUERY, SUBMIT -> scope.equals("read") ? "" : " Retry: safe.";
            case SIGNED_WRITE -> " Retry: if nothing was sent.";
            case OTHER -> " Retry: never.";
        };
    }

    private String parameter(JsonNode parameter) {
        return item(parameter.get("name").asString(), type(parameter.get("schema")), parameter);
    }

    private static String item(String name, String type, JsonNode described) {
        return "- `" + name + "` (`" + type + "`): "
                + Markdown.text(described.get("description").asString());
    }

    private String definition(String name) {
        JsonNode schema = types.get(name);
        return Markdown.paragraphs(
                "### " + name, EXPLAINED.contains(name) ? explained(schema) : Markdown.block(shape(schema)));
    }

    private String explained(JsonNode schema) {
        return schema.get("properties")
                .propertyStream()
                .map(field -> item(label(schema, field.getKey()), type(field.getValue()), field.getValue()))
                .collect(joining("\n"));
    }

    private String type(JsonNode schema) {
        if (schema.has("properties")) {
            return types.keySet().stream()
                    .filter(name -> types.get(name).get("properties").equals(schema.get("properties")))
                    .findFirst()
                    .orElseGet(() -> shape(schema));
        }
        if (schema.has("enum")) {
            return schema.get("enum").valueStream().map(JsonNode::toString).collect(joining("|"));
        }
        if (schema.has("items")) {
            return type(schema.get("items")) + "[]";
        }
        return schema.has("pattern")
                ? "hex"
                : schema.path("type").asString("any").replace("integer", "int");
    }

    private String shape(JsonNode schema) {
        return schema.get("properties")
                .propertyStream()
                .map(field -> label(schema, field.getKey()) + ": " + type(field.getValue()))
                .map(field -> field.replaceFirst(": int$", ""))
                .collect(joining(", ", "{", "}"));
    }

    private static String label(JsonNode schema, String field) {
        return schema.path("required")
                        .valueStream()
                        .anyMatch(name -> name.asString().equals(field))
                ? field
                : field + "?";
    }
}
