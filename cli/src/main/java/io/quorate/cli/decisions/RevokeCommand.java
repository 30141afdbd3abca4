package io.quorate.cli.decisions;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.BuiltInAnswers.Revoked;
import io.quorate.chain.module.InstanceKey;
import io.quorate.chain.module.Names;
import io.quorate.cli.options.SshKeyFiles;
import io.quorate.cli.rpc.CallerNamespace;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.ssh.SshPublicKey;
import io.quorate.node.config.OperatorException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate instance revoke}. */
@Command(
        name = "revoke",
        header = "Revoke the key of one of your member's instances.",
        description = "%nThe node's operator key signs. The instance's earlier votes stand, unless you pass --stolen."
                + " To replace its key instead, or to let it"
                + " vote again later, use quorate instance register --new-key.%n",
        footer = {
            "",
            "Examples:",
            "  quorate instance revoke sensor-1",
            "  quorate instance revoke ann --stolen",
            "  quorate instance revoke ann --stolen-key old.pub"
        })
final class RevokeCommand extends ClientCommand<Revoked> {
    @Parameters(paramLabel = "INSTANCE", description = "MEMBER/NAME, or NAME for the node's member.")
    private String instance = "";

    @Option(
            names = "--stolen",
            description =
                    "Also withdraw all votes that the key has signed on requests, for good. The key may be revoked already.")
    private boolean stolen;

    @Option(
            names = "--stolen-key",
            paramLabel = "FILE.pub|ADDRESS",
            description =
                    "Like --stolen, for an instance that has had several keys: this one was stolen. If it is not the current key, that stays active.")
    private Optional<String> stolenKey = Optional.empty();

    RevokeCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected Revoked execute(RpcClient client, Terminal terminal) throws InterruptedException {
        stolen |= stolenKey.isPresent();
        ObjectNode parameters = Json.object().put("instanceId", instance).put("stolen", stolen);
        if (stolenKey.isPresent()) {
            parameters.put("publicKey", address(stolenKey.get(), client).toHex());
        }
        return client.call("system.revoke", parameters, Revoked.class);
    }

    private PublicKey address(String key, RpcClient client) throws InterruptedException {
        if (key.matches("([0-9a-fA-F]{2}){32,}")) {
            return OperatorException.check(
                    "--stolen-key: ", () -> PublicKey.fromHex(key).address());
        }
        SshPublicKey ssh = SshKeyFiles.read("--stolen-key", Path.of(key));
        String name = CallerNamespace.ofNode(client).complete(instance);
        return InstanceKey.addressOf(Names.member(name).orElse(""), ssh);
    }

    @Override
    protected void show(Revoked answer, Terminal terminal) {
        terminal.show("revoked " + answer.instanceId() + " in block " + answer.height()
                + answer.fingerprint().map(key -> " (key " + key + ")").orElse("")
                + (stolen ? ", as stolen: the votes that the key has signed are withdrawn" : ""));
    }
}
