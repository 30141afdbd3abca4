package io.quorate.cli.transactions;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ModuleAnswers;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.ConsistencyOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code quorate query}: queries any module. */
@Command(
        name = "query",
        header = "Query a module on a node's final state.",
        description = "%nThe result is not proven. For a proof of an entry, see quorate receipt --table.%n",
        sortOptions = false,
        footer = {"", "Example:", "  quorate query kv '{\"key\": \"acme/colour\"}'"})
public final class QueryCommand extends ClientCommand<ModuleAnswers.Answered> {
    @Parameters(index = "0", paramLabel = "MODULE", description = "The module's name.")
    private String module = "";

    @Parameters(
            index = "1",
            paramLabel = "JSON",
            description = "Its query message, in Protobuf's JSON mapping with bytes in hex; - for standard input.")
    private String json = "";

    @Mixin
    private final ConsistencyOptions consistency = new ConsistencyOptions();

    public QueryCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected ModuleAnswers.Answered execute(RpcClient client, Terminal terminal) throws InterruptedException {
        JsonNode message = CallCommand.message(json, "", terminal);
        ModuleAnswers.Answered answer = consistency
                .forRead(client)
                .call(
                        "module.query",
                        Json.object().put("module", module).set("query", message),
                        ModuleAnswers.Answered.class);
        ConsistencyOptions.warnIfStale(answer.asOf(), terminal);
        return answer;
    }

    @Override
    protected void show(ModuleAnswers.Answered answer, Terminal terminal) {
        terminal.show(Json.printable(answer.answer()));
    }
}
