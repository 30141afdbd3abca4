package io.quorate.cli.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;

/** JSON for requests and for {@code --json} output. */
public final class CliJson {
    /** Initialized lazily: a mapper takes 100 ms to create, and a command that only builds a tree needs none. */
    private static final class Lazy {
        static final JsonMapper MAPPER = new JsonMapper();
    }

    private CliJson() {}

    public static JsonMapper mapper() {
        return Lazy.MAPPER;
    }

    public static String pretty(JsonNode node) {
        return node.toPrettyString();
    }
}
