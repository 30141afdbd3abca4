package io.quorate.cli.keys;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.NodeAnswers.Rotated;
import io.quorate.cli.options.SignerProofFile;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.ExpectedChain;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate key rotate}: replaces the key of a running validator. */
@Command(
        name = "rotate",
        header = "Rotate the consensus key of a running validator.",
        description = {
            "%nThe node generates the new key, stores it in its keystore, and votes with it from the"
                    + " next epoch on. No restart is needed. Back up the keystore afterwards.%n"
        },
        footer = {"", "Example:", "  quorate key rotate"})
final class RotateCommand extends ClientCommand<Rotated> {
    @Option(
            names = "--proof",
            paramLabel = "FILE",
            description =
                    "Rotate to a key of the node's signer instead: a file from quorate signer prove --for rotation.")
    private Optional<Path> proof = Optional.empty();

    @Mixin
    final ExpectedChain chain = new ExpectedChain();

    RotateCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected Rotated execute(RpcClient client, Terminal terminal) throws InterruptedException {
        ObjectNode parameters = proof.isPresent() ? Json.of(SignerProofFile.read(proof.get())) : Json.object();
        return client.call("node.rotateKey", parameters, Rotated.class);
    }

    @Override
    protected void show(Rotated answer, Terminal terminal) {
        terminal.show("final in block " + answer.height() + ": key " + answer.publicKey() + " is active from epoch "
                + answer.epoch());
    }
}
