package io.quorate.node.rpc;

import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** Validates OpenRPC documents and results against their schemas, with an independent JSON schema library. */
public final class OpenRpcSchemas {
    private static final SchemaRegistry REGISTRY = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7);

    private final Map<String, Schema> results = new TreeMap<>();
    private final Set<String> names = new TreeSet<>();

    public OpenRpcSchemas(JsonNode document) {
        for (JsonNode method : document.get("methods")) {
            String name = method.get("name").stringValue();
            names.add(name);
            JsonNode schema = method.at("/result/schema");
            if (!schema.has("$ref")) {
                results.put(name, REGISTRY.getSchema(schema));
            }
        }
    }

    Set<String> names() {
        return names;
    }

    /** Violations of the method's schema by a result. */
    public List<Error> problems(String method, JsonNode result) {
        Schema schema = results.get(method);
        return schema == null ? List.of() : schema.validate(result);
    }

    /** Violations of OpenRPC's own schema by a document. */
    static List<Error> problems(JsonNode document) {
        String dialect = resource("json-schema-tools.json");
        SchemaRegistry offline = SchemaRegistry.withDefaultDialect(
                SpecificationVersion.DRAFT_7,
                registry -> registry.schemas(Map.of("https://meta.json-schema.tools", dialect)));
        return offline.getSchema(resource("meta-schema.json")).validate(document);
    }

    /** Reads a schema. Both name their dialect by a URL that the validator does not know; it is draft 7. */
    private static String resource(String name) {
        try (InputStream resource = OpenRpcSchemas.class.getResourceAsStream("/openrpc/" + name)) {
            if (resource == null) {
                throw new IllegalStateException(name + " is not among the test resources");
            }
            return new String(resource.readAllBytes(), StandardCharsets.UTF_8)
                    .replaceFirst(
                            "\"\\$schema\": *\"https://meta.json-schema.tools/\"",
                            "\"\\$schema\": \"http://json-schema.org/draft-07/schema#\"")
                    .replace("https://meta.json-schema.tools/", "https://meta.json-schema.tools");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
