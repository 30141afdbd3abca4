package io.quorate.cli.transactions;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.AsOf;
import io.quorate.api.rpc.KvAnswers.Value;
import io.quorate.api.text.Quoted;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.options.VerifiedReadOptions;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.ConsistencyOptions;
import io.quorate.cli.rpc.NameHint;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.DataStreams;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.client.VerifyingReader;
import io.quorate.client.VerifyingReader.ProvenKey;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.BlockHeader;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quorate kv get}. */
@Command(
        name = "get",
        header = "Print the value of a key.",
        description = "%nA pipe or file gets exactly the value's bytes, without a newline. If --chain or the profile"
                + " names the chain, the command verifies the value or its absence, and needs the full key.%n",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate kv get acme/colour",
            "  quorate kv get acme/logo --chain genesis.json > logo.png"
        })
final class KvGetCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(paramLabel = "KEY", description = "The key: MEMBER/NAME, or NAME for the node's member.")
    private String key = "";

    @Mixin
    private final VerifiedReadOptions verification = new VerifiedReadOptions();

    @Mixin
    private final ClientOptions node = new ClientOptions();

    @Mixin
    private final ConsistencyOptions consistency = new ConsistencyOptions();

    KvGetCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        Optional<ReceiptTrust> trust = verification.trust();
        RpcClient client = consistency.forRead(node.client());
        Value result = trust.isPresent()
                ? client.typed("chain.receipt failed, so nothing is proven", typed -> prove(typed, trust.get()))
                : ask(client);
        ConsistencyOptions.warnIfStale(result.asOf(), terminal);
        if (!node.printed(Json.of(result).put("proven", trust.isPresent()), terminal)) {
            new DataStreams(terminal).write(result.valueHex());
        }
        return 0;
    }

    private Value ask(RpcClient client) throws InterruptedException {
        try {
            return client.call("kv.get", Json.object().put("key", key), Value.class);
        } catch (OperatorException e) {
            throw NameHint.isNotFound(e) ? OperatorException.failure(e.getMessage() + NameHint.of(client, key), e) : e;
        }
    }

    private Value prove(QuorateClient client, ReceiptTrust trust)
            throws RpcErrorException, IOException, InterruptedException {
        var _ = OperatorException.check("", () -> VerifyingReader.fullKey(key));
        Duration maxAge = verification.maxAge(consistency.level());
        ProvenKey proven = new VerifyingReader(client, trust.genesis(), trust.trusted(), maxAge).get(key);
        BlockHeader block = proven.block();
        AsOf asOf = trust.asOf(block.height(), block.time());
        if (proven.entry().isEmpty()) {
            ConsistencyOptions.warnIfStale(asOf, terminal);
            // A script must be able to tell this from a node that refuses to answer.
            node.printed(
                    Json.object()
                            .put("key", key)
                            .put("absent", true)
                            .put("proven", true)
                            .set("asOf", Json.of(asOf)),
                    terminal);
            throw OperatorException.failure(
                    "the key " + Quoted.of(key) + " has no value, as proven for block " + block.height());
        }
        return Value.of(key, proven.entry().get(), asOf);
    }
}
