package io.quorate.cli.transactions;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.KvAnswers.Deleted;
import io.quorate.api.rpc.KvAnswers.Written;
import io.quorate.api.text.Quoted;
import io.quorate.chain.module.Operation;
import io.quorate.cli.options.CommandGroup;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.DataStreams;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.values.KvCalls;
import io.quorate.modules.values.KvModule;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Bytes;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate kv}: reads and writes the key-value store. */
@Command(
        name = "kv",
        addMethodSubcommands = false,
        header = "Read and write the key-value store.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {"", "Examples:", "  quorate kv put colour blue", "  quorate kv get acme/colour"})
public final class KvCommand implements CommandGroup {

    private static final String KEY = "The key. Without a slash it is in your member's namespace.";

    private final Terminal terminal;
    private final DataStreams data;

    public KvCommand(Terminal terminal) {
        this.terminal = terminal;
        this.data = new DataStreams(terminal);
    }

    @Override
    public List<Object> subcommands() {
        return List.of(new KvGetCommand(terminal), new KvListCommand(terminal), new KvWatchCommand(terminal));
    }

    @Command(
            name = "put",
            header = "Set the value of a key; signed by the node, or locally with --key-file.",
            footer = {
                "",
                "Examples:",
                "  quorate kv put colour blue",
                "  quorate kv put colour red --if-value blue",
                "  quorate kv put logo --value-file logo.png --if-absent",
                "  quorate kv put colour blue --key-file keystore/me.json --chain genesis.json"
            })
    int put(
            @Mixin ClientOptions node,
            @Mixin SigningOptions signing,
            @Mixin ExpectedValue condition,
            @Option(names = "--if-absent", description = "Fail if the key has a value.") boolean ifAbsent,
            @Option(names = "--value-file", paramLabel = "FILE", description = "Store all bytes of this file.")
                    Optional<String> file,
            @Parameters(index = "0", paramLabel = "KEY", description = KEY) String key,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "VALUE",
                            description = "The value as text, or - for all bytes of standard input.")
                    Optional<String> text)
            throws InterruptedException {
        Bytes value = value(text, file, condition);
        Optional<Bytes> expected = condition.read(data);
        if (ifAbsent && expected.isPresent()) {
            throw OperatorException.usage("--if-absent cannot be combined with an expected value");
        }
        RpcClient client = node.client();
        Optional<SigningClient> local = signing.client(client, terminal);
        Written result;
        if (local.isPresent()) {
            String name = local.get().namespace().complete(key);
            Operation put = OperatorException.check(
                    "", () -> ifAbsent ? KvCalls.putIfAbsent(name, value) : KvCalls.put(name, value, expected));
            result = written(local.get().perform(put));
        } else {
            ObjectNode parameters = parameters(key, expected)
                    .set("valueHex", Json.parameter(value.toBytes()))
                    .put("ifAbsent", ifAbsent);
            result = client.call("kv.put", parameters, Written.class);
        }
        if (!node.printed(result, terminal)) {
            terminal.show((result.created() ? "created " : "changed ") + Quoted.of(result.key()) + " in block "
                    + result.height());
        }
        return 0;
    }

    private Bytes value(Optional<String> text, Optional<String> file, ExpectedValue condition) {
        if (text.isPresent() == file.isPresent()) {
            throw OperatorException.usage("kv put: specify either VALUE (- for standard input) or --value-file FILE");
        }
        String given = text.orElseGet(file::orElseThrow);
        if (given.equals(DataStreams.STANDARD_INPUT) && condition.readsStandardInput()) {
            throw OperatorException.usage("standard input cannot hold both values: put one of them into a file");
        }
        return text.isPresent()
                ? data.argument(given, KvCalls.MAX_VALUE_BYTES)
                : data.file(given, KvCalls.MAX_VALUE_BYTES);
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

    @Command(
            name = "delete",
            header = "Delete a key; signed by the node, or locally with --key-file.",
            footer = {"", "Examples:", "  quorate kv delete colour", "  quorate kv delete lock --if-value worker-1"})
    int delete(
            @Mixin ClientOptions node,
            @Mixin SigningOptions signing,
            @Mixin ExpectedValue condition,
            @Parameters(paramLabel = "KEY", description = KEY) String key)
            throws InterruptedException {
        Optional<Bytes> expected = condition.read(data);
        RpcClient client = node.client();
        Optional<SigningClient> local = signing.client(client, terminal);
        Deleted result;
        if (local.isPresent()) {
            String name = local.get().namespace().complete(key);
            SigningClient.Done done =
                    local.get().perform(OperatorException.check("", () -> KvCalls.delete(name, expected)));
            result = new Deleted(
                    done.result(KvModule.SCHEMA, KvProto.Result::hasDeleted).getDeleted(), done.height(), done.id());
        } else {
            result = client.call("kv.delete", parameters(key, expected), Deleted.class);
        }
        if (!node.printed(result, terminal)) {
            terminal.show("deleted " + Quoted.of(result.key()) + " in block " + result.height());
        }
        return 0;
    }

    private static ObjectNode parameters(String key, Optional<Bytes> expected) {
        ObjectNode parameters = Json.object().put("key", key);
        expected.ifPresent(value -> parameters.set("ifValueHex", Json.parameter(value.toBytes())));
        return parameters;
    }
}
