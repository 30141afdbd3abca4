package io.quorate.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.api.json.Json;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options of all commands that call a node's RPC. */
final class ClientOptions {
    @Mixin
    private final NodeOptions node = new NodeOptions();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    RpcClient client() {
        return node.client();
    }

    boolean printed(JsonNode node, Terminal terminal) {
        if (json) {
            terminal.print(CliJson.pretty(node));
        }
        return json;
    }

    boolean printed(Record answer, Terminal terminal) {
        return json && printed(Json.of(answer), terminal);
    }
}
