package io.quorate.cli.transactions;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Message;
import io.quorate.api.json.Json;
import io.quorate.api.module.ModuleNames;
import io.quorate.api.module.ProtoJson;
import io.quorate.api.rpc.ModuleAnswers;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.module.Operation;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.config.OperatorException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quorate call}: calls any module. */
@Command(
        name = "call",
        header = "Call a module, and wait until the call is final.",
        description =
                "%nSigned by the node's operator key, or locally with --key-file. No jar is needed. With --key-file,"
                        + " also pass --chain: otherwise the node is trusted to describe the module's messages. Names in"
                        + " the message are not completed: write MEMBER/NAME.%n",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate call quorum '{\"prune\": {\"decision\": \"acme/release-7\"}}'",
            "  quorate call escrow '{\"settle\": \"acme/order-1\"}' --key-file me.json --chain genesis.json"
        })
public final class CallCommand extends ClientCommand<ModuleAnswers.Called> {
    @Parameters(index = "0", paramLabel = "MODULE", description = "The module's name.")
    private String module = "";

    @Parameters(index = "1", paramLabel = "JSON", description = "Its call message, in Protobuf's JSON mapping.")
    private String json = "";

    @Mixin
    private final SigningOptions signing = new SigningOptions();

    public CallCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected ModuleAnswers.Called execute(RpcClient client, Terminal terminal) throws InterruptedException {
        JsonNode message = OperatorException.check("", () -> Json.read(json.getBytes(StandardCharsets.UTF_8)));
        Optional<SigningClient> local = signing.client(client, terminal);
        if (local.isEmpty()) {
            return client.call(
                    "module.call",
                    Json.object().put("module", module).set("call", message),
                    ModuleAnswers.Called.class);
        }
        ModuleSchemas schemas = local.get().schemas();
        Message call = OperatorException.check(
                "", () -> ProtoJson.parse(ModuleNames.require(schemas, module).call(), message));
        SigningClient.Done done = local.get().perform(schemas, Operation.of(module, call));
        byte[] result = RpcClient.required(done.result().results().stream().findFirst());
        return new ModuleAnswers.Called(
                ProtoJson.ofResult(schemas, result),
                done.height(),
                done.id(),
                local.get().signer().publicKey().address());
    }

    @Override
    protected void show(ModuleAnswers.Called answer, Terminal terminal) {
        terminal.show("final in block " + answer.height() + ": transaction " + answer.txId());
        terminal.show(Json.printable(answer.result()));
    }
}
