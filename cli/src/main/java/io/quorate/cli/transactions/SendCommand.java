package io.quorate.cli.transactions;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import io.quorate.api.text.Quoted;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.cli.rpc.CallerNamespace;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.CliJson;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.config.FileErrors;
import io.quorate.node.config.OperatorException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quorate send}: signs a transaction locally and submits it. */
@Command(
        name = "send",
        header = "Sign operations with your own key, and send them as one transaction.",
        description = {
            "%nThe operations are applied atomically. The input is a JSON object or an array of objects,"
                    + " each with an \"operation\":",
            "registerInstance, openDecision, castVote, commitBallot, revealBallot, putValue, deleteValue, pruneDecision;",
            "the other members are the parameters of the corresponding RPC method (docs/reference/rpc.md).",
            "A name without a slash is completed with the key's member.%n"
        },
        sortOptions = false,
        footer = {
            "",
            "Example:",
            "  echo '[{\"operation\":\"putValue\",\"key\":\"colour\",\"value\":\"blue\",\"absent\":true}]' |",
            "      quorate send --key-file me/operator.json -"
        })
public final class SendCommand extends ClientCommand<SigningClient.Submitted> {
    private static final int MAX_BYTES = 1 << 20;
    /** Strict, because a repeated member or text after the first value would otherwise be ignored silently. */
    private static final ObjectReader STRICT = CliJson.mapper()
            .reader()
            .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    @Parameters(paramLabel = "FILE", description = "The operations; - reads standard input.")
    private String file = "";

    @Mixin
    private final SigningOptions signing = new SigningOptions();

    public SendCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected SigningClient.Submitted execute(RpcClient client, Terminal terminal) throws InterruptedException {
        JsonNode json = read(terminal);
        // Errors in the input are reported before any node is called.
        var unused = operations(json, CallerNamespace.NONE);
        SigningClient local = signing.client(client, terminal)
                .orElseThrow(() ->
                        OperatorException.usage("--key-file FILE is required: the transaction is signed locally"));
        return local.submit(operations(json, local.namespace()).toArray(new Operation[0]));
    }

    private JsonNode read(Terminal terminal) {
        return FileErrors.explain("cannot read " + file, () -> {
            try {
                return STRICT.readTree(terminal.read(file, MAX_BYTES));
            } catch (JsonProcessingException e) {
                throw OperatorException.usage(file + " is not valid JSON: " + e.getOriginalMessage());
            }
        });
    }

    private List<Operation> operations(JsonNode json, CallerNamespace own) {
        List<Operation> operations = new ArrayList<>();
        if (json.isArray()) {
            json.forEach(each -> operations.add(OperationJson.read(each, own)));
        } else {
            operations.add(OperationJson.read(json, own));
        }
        if (operations.isEmpty()) {
            throw OperatorException.usage(file + " contains no operations");
        }
        return operations;
    }

    @Override
    protected void show(SigningClient.Submitted answer, Terminal terminal) {
        terminal.show("final in block " + answer.height() + ": transaction " + answer.id());
        answer.receipt()
                .results()
                .orElseThrow()
                .forEach(result -> terminal.show("  "
                        + SigningClient.Done.read(result.toBytes())
                                .map(SendCommand::shown)
                                .orElseGet(result::toString)));
    }

    /** A result with the names of its parts. Text chosen by users is quoted. */
    private static String shown(Result result) {
        return Stream.of(result.getClass().getRecordComponents())
                .map(part -> part.getName() + "=" + word(part(result, part)))
                .collect(Collectors.joining(", ", result.getClass().getSimpleName() + "[", "]"));
    }

    private static String word(Object part) {
        if (part instanceof Optional<?> maybe) {
            return maybe.map(SendCommand::word).orElse("none");
        }
        return part instanceof String text ? Quoted.of(text) : part.toString();
    }

    private static Object part(Result result, RecordComponent part) {
        try {
            return part.getAccessor().invoke(result);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read a component of a result", e);
        }
    }
}
