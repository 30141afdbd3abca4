package io.quorate.cli.transactions;

import com.google.protobuf.Message;
import io.quorate.api.application.Applications;
import io.quorate.api.json.Json;
import io.quorate.api.module.ModuleNames;
import io.quorate.api.module.ProtoJson;
import io.quorate.api.rpc.ModuleAnswers;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.cli.audit.Answer;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.DataStreams;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.TransactionResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** {@code quorate call}: calls any module. */
@Command(
        name = "call",
        header = "Call one or more modules in one transaction, and wait until it is final.",
        description = {
            "%nThe node signs with its operator key, unless you sign locally with --key-file. Several calls require"
                    + " --key-file; they take effect together or not at all, and the result in JSON is then a list.",
            "%nThe command needs no jar. With --key-file, also pass --chain: otherwise the node is trusted to describe"
                    + " the module's messages. Names in a message are not completed, so write MEMBER/NAME.%n"
        },
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:Every call succeeded.",
            CallCommand.REFUSED + ":A module refused a call, as its result shows. The other calls took effect."
        },
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate call kv '{\"delete\": {\"key\": \"acme/colour\"}}'",
            "  quorate call escrow '{\"settle\": \"acme/order-1\"}' --key-file me.json --chain genesis.json",
            "  quorate call kv '{\"delete\": {\"key\": \"acme/a\"}}' kv '{\"delete\": {\"key\": \"acme/b\"}}' --key-file me.json"
        })
public final class CallCommand extends ClientCommand<ModuleAnswers.Called> {
    static final int REFUSED = 3;

    /** No node accepts a longer request. */
    private static final int MAX_MESSAGE_BYTES = 1 << 20;

    @Parameters(
            arity = "2..*",
            paramLabel = "MODULE JSON",
            hideParamSyntax = true,
            description = "A module's name, and its call message in Protobuf's JSON mapping with bytes in hex, or -"
                    + " to read the message from standard input. May be repeated.")
    private List<String> words = List.of();

    @Mixin
    private final SigningOptions signing = new SigningOptions();

    public CallCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected ModuleAnswers.Called execute(RpcClient client, Terminal terminal) throws InterruptedException {
        List<ModuleCall> calls = calls(terminal);
        Optional<SigningClient> local = signing.client(client, terminal);
        if (local.isPresent()) {
            return signLocally(local.get(), calls);
        }
        if (calls.size() > 1) {
            throw OperatorException.usage("several calls require --key-file FILE: a node signs only one at a time");
        }
        ModuleCall only = calls.getFirst();
        return client.call(
                "module.call",
                Json.object().put("module", only.module()).set("call", only.message()),
                ModuleAnswers.Called.class);
    }

    private record ModuleCall(String module, JsonNode message) {}

    private List<ModuleCall> calls(Terminal terminal) {
        if (words.size() % 2 != 0) {
            throw OperatorException.usage("call: each module's name must be followed by one JSON message");
        }
        List<ModuleCall> calls = new ArrayList<>();
        for (int i = 0; i < words.size(); i += 2) {
            calls.add(new ModuleCall(words.get(i), message(words.get(i + 1), position(i / 2), terminal)));
        }
        return calls;
    }

    /** Parses an argument, or for {@code -} standard input. An error message begins with {@code position}. */
    static JsonNode message(String argument, String position, Terminal terminal) {
        byte[] json =
                new DataStreams(terminal).argument(argument, MAX_MESSAGE_BYTES).toBytes();
        JsonNode message = OperatorException.check(position, () -> Json.read(json));
        if (message.isMissingNode()) {
            throw OperatorException.usage(position + "the message is empty: expected a JSON object");
        }
        return message;
    }

    /** The start of an error message about one of the calls. It is empty if there is only one. */
    private String position(int index) {
        return isSingle() ? "" : "call " + (index + 1) + ": ";
    }

    private boolean isSingle() {
        return words.size() == 2;
    }

    private ModuleAnswers.Called signLocally(SigningClient local, List<ModuleCall> calls) throws InterruptedException {
        ModuleSchemas schemas =
                local.schemas(calls.stream().map(ModuleCall::module).distinct().toList());
        List<Operation> operations = new ArrayList<>();
        for (ModuleCall call : calls) {
            Message message = OperatorException.check(
                    position(operations.size()),
                    () -> ProtoJson.parse(
                            ModuleNames.require(schemas, call.module()).call(), call.message()));
            operations.add(Operation.of(call.module(), message));
        }
        SigningClient.Done done = local.perform(schemas, operations.toArray(Operation[]::new));
        ArrayNode results = JsonNodeFactory.instance.arrayNode();
        done.result().results().forEach(result -> results.add(ProtoJson.ofResult(schemas, result)));
        if (results.size() != calls.size()) {
            throw OperatorException.failure("the node reports " + results.size() + " results for the " + calls.size()
                    + " calls of transaction " + done.id());
        }
        return new ModuleAnswers.Called(
                isSingle() ? results.get(0) : results,
                done.height(),
                done.id(),
                local.signer().publicKey().address());
    }

    @Override
    protected void show(ModuleAnswers.Called answer, Terminal terminal) {
        terminal.show("final in block " + answer.height() + ": transaction " + answer.txId());
        results(answer).forEach(result -> terminal.show(Json.printable(result)));
    }

    private List<JsonNode> results(ModuleAnswers.Called answer) {
        return isSingle()
                ? List.of(answer.result())
                : answer.result().valueStream().toList();
    }

    @Override
    protected int exitStatus(ModuleAnswers.Called answer) {
        ModuleSchemas builtIn = Applications.modules().schemas();
        List<JsonNode> results = results(answer);
        List<byte[]> encoded = new ArrayList<>();
        for (int index = 0; index < results.size(); index++) {
            JsonNode result = results.get(index);
            builtIn.find(words.get(2 * index))
                    .flatMap(schema -> encode(schema, result))
                    .ifPresent(encoded::add);
        }
        return Answer.of(new TransactionResult.Ok(answer.txId(), encoded), builtIn)
                        .isYes()
                ? 0
                : REFUSED;
    }

    /** Empty if the result does not fit, as that of a jar which has the name of a built-in module. */
    private static Optional<byte[]> encode(ModuleSchema<?, ?, ?, ?> schema, JsonNode result) {
        try {
            return Optional.of(Result.of(schema.name(), ProtoJson.parse(schema.result(), result))
                    .encode());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
