package io.quorate.cli.transactions;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.KvAnswers.Value;
import io.quorate.api.rpc.KvAnswers.Written;
import io.quorate.api.text.Quoted;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.ConsistencyOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.values.KvCalls;
import io.quorate.modules.values.KvModule;
import io.quorate.node.config.OperatorException;
import io.quorate.protocol.types.Bytes;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quorate kv}: reads and writes the key-value store. */
@Command(
        name = "kv",
        header = "Read and write the key-value store.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {"", "Examples:", "  quorate kv put colour blue", "  quorate kv get colour"})
public final class KvCommand {

    private final Terminal terminal;

    public KvCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Command(
            name = "get",
            header = "Print the value of a key.",
            footer = {"", "Example:", "  quorate kv get colour"})
    int get(
            @Mixin ClientOptions node,
            @Mixin ConsistencyOptions consistency,
            @Parameters(paramLabel = "KEY", description = "The key.") String key)
            throws InterruptedException {
        Value result =
                consistency.forRead(node.client()).call("kv.get", Json.object().put("key", key), Value.class);
        ConsistencyOptions.warnIfStale(result.asOf(), terminal);
        if (!node.printed(result, terminal)) {
            terminal.show(result.value().orElse("0x" + result.valueHex()));
        }
        return 0;
    }

    @Command(
            name = "put",
            header = "Set the value of a key; signed by the node, or locally with --key-file.",
            footer = {
                "",
                "Examples:",
                "  quorate kv put colour blue",
                "  quorate kv put colour blue --key-file keystore/me.json --chain genesis.json"
            })
    int put(
            @Mixin ClientOptions node,
            @Mixin SigningOptions signing,
            @Parameters(
                            index = "0",
                            paramLabel = "KEY",
                            description = "The key. Without a slash it is in your member's namespace.")
                    String key,
            @Parameters(index = "1", paramLabel = "VALUE", description = "The value, as text.") String value)
            throws InterruptedException {
        RpcClient client = node.client();
        Optional<SigningClient> local = signing.client(client, terminal);
        String name = local.isPresent() ? local.get().namespace().complete(key) : key;
        Written result = local.isPresent()
                ? written(local.get()
                        .perform(OperatorException.check("", () -> KvCalls.put(name, Bytes.ofText(value)))))
                : client.call("kv.put", Json.object().put("key", key).put("value", value), Written.class);
        if (!node.printed(result, terminal)) {
            terminal.show((result.created() ? "created " : "changed ") + Quoted.of(result.key()) + " in block "
                    + result.height());
        }
        return 0;
    }

    /** The result in the format of {@code kv.put}. */
    private static Written written(SigningClient.Done done) {
        KvProto.Result result = done.result(KvModule.SCHEMA, found -> found.hasCreated() || found.hasReplaced());
        return new Written(
                result.hasCreated() ? result.getCreated() : result.getReplaced(),
                result.hasCreated(),
                done.height(),
                done.id());
    }
}
