package io.quorate.cli.rpc;

import io.quorate.api.json.Json;
import io.quorate.cli.terminal.Terminal;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Options of all commands that call a node's RPC. */
public final class ClientOptions {
    @Mixin
    private final NodeOptions node = new NodeOptions();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    public RpcClient client() {
        return node.client();
    }

    public boolean isJson() {
        return json;
    }

    public boolean printed(JsonNode node, Terminal terminal) {
        if (json) {
            terminal.print(node.toPrettyString());
        }
        return json;
    }

    public boolean printed(Record answer, Terminal terminal) {
        return json && printed(Json.of(answer), terminal);
    }
}
