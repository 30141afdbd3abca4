package io.quorate.cli.keys;

import io.quorate.api.rpc.NodeAnswers.Rotated;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import picocli.CommandLine.Command;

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
    RotateCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected Rotated execute(RpcClient client, Terminal terminal) throws InterruptedException {
        return client.call("node.rotateKey", Rotated.class);
    }

    @Override
    protected void show(Rotated answer, Terminal terminal) {
        terminal.show("final in block " + answer.height() + ": key " + answer.publicKey() + " is active from epoch "
                + answer.epoch());
    }
}
