package io.quorate.cli.instances;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.InstanceAnswers.Identity;
import io.quorate.api.rpc.InstanceAnswers.Registered;
import io.quorate.chain.proto.GovernanceProto.NewKey;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.cli.options.KeyProofFile;
import io.quorate.cli.rpc.CallerNamespace;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.cli.transactions.SigningClient;
import io.quorate.cli.transactions.SigningOptions;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate instance register}. */
@Command(
        name = "register",
        header = "Register an instance, so that it can sign calls.",
        description =
                "%nThe node generates and stores a key for the instance. Use --key-file or --proof to register another key"
                        + " instead. The node's operator key signs the registration.%n",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate instance register sensor-1",
            "  quorate instance register ci --key-file keystore/ci.json --prefix release- --chain genesis.json",
            "  quorate instance register ann --proof ann-proof.json",
            "  quorate instance register sensor-1 --new-key"
        })
final class RegisterCommand extends ClientCommand<Registered> {
    @Parameters(
            paramLabel = "INSTANCE",
            description = "MEMBER/NAME, or NAME for the node's member. NAME is 1 to 64 of A-Z a-z 0-9 . _ -")
    private String instance = "";

    @Option(
            names = "--prefix",
            paramLabel = "PREFIX",
            description = "Let it write under the names that begin with MEMBER/PREFIX. May be"
                    + " repeated. Default: none; with --new-key, those that it has.")
    private List<String> prefixes = List.of();

    @Option(
            names = "--new-key",
            description = "Give a registered instance a new key, and revoke the old one. Its earlier calls stand.")
    private boolean newKey;

    @Option(
            names = "--delegate",
            description = "Let this node sign the writes of an instance whose key is at another node of your member.")
    private boolean delegate;

    @Option(
            names = "--proof",
            paramLabel = "FILE",
            description = "Register an external key, proven by quorate member prove-key --role instance.")
    private Optional<Path> proofFile = Optional.empty();

    @Mixin
    private final SigningOptions signing = new SigningOptions();

    RegisterCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected Registered execute(RpcClient client, Terminal terminal) throws InterruptedException {
        Registered answer = register(client, terminal);
        answer.warnings()
                .orElse(List.of())
                .forEach(warning -> terminal.messages().show("warning: " + warning));
        return answer;
    }

    private Registered register(RpcClient client, Terminal terminal) throws InterruptedException {
        ObjectNode parameters = Json.object().put("instanceId", instance);
        if (!prefixes.isEmpty()) {
            prefixes.forEach(parameters.putArray("prefixes")::add);
        }
        if (newKey) {
            parameters.put("newKey", true);
        }
        if (delegate) {
            parameters.put("delegate", true);
        }
        Optional<SigningClient> local = signing.client(client, terminal);
        if (proofFile.isPresent()) {
            if (local.isPresent()) {
                throw OperatorException.usage("--proof and --key-file are mutually exclusive");
            }
            addProof(
                    KeyProofFile.read(proofFile.get(), Role.INSTANCE),
                    client.call("system.identity", Identity.class),
                    parameters);
        }
        if (local.isEmpty()) {
            return client.call("system.register", parameters, Registered.class);
        }
        return registerOwnKey(local.get(), client.call("system.identity", Identity.class), parameters);
    }

    /** The key only proves its possession; the node's operator key sends the transaction. */
    private Registered registerOwnKey(SigningClient local, Identity operator, ObjectNode parameters)
            throws InterruptedException {
        String name = CallerNamespace.of(operator).complete(instance);
        Signer key = local.signer();
        addProof(
                KeyProofFile.of(key, required(operator.member()), required(operator.ownerKey()), Role.INSTANCE),
                operator,
                parameters.put("instanceId", name));
        Registered answer = local.client().call("system.register", parameters, Registered.class);
        local.verifyInstance(name);
        return new Registered(true, name, key.publicKey().address(), answer.height(), answer.txId(), answer.warnings());
    }

    private static void addProof(KeyProofFile proof, Identity operator, ObjectNode parameters) {
        NewKey checked = proof.messageFor(required(operator.member()), required(operator.ownerKey()));
        parameters
                .put("publicKey", proof.key().toHex())
                .put("proof", HexFormat.of().formatHex(checked.getProof().toByteArray()));
    }

    private static <T> T required(Optional<T> ofOperator) {
        return ofOperator.orElseThrow(
                () -> OperatorException.failure(
                        "this node has no member's operator key, so it cannot register an instance: pass a node of your member with --rpc"));
    }

    @Override
    protected void show(Registered answer, Terminal terminal) {
        terminal.show("registered " + answer.instanceId()
                + answer.height().map(height -> " in block " + height).orElse(" earlier") + ", key "
                + answer.publicKey());
    }
}
