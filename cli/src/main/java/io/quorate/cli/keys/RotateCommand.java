package io.quorate.cli.keys;

import io.quorate.api.rpc.NodeAnswers.Rotated;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import picocli.CommandLine.Command;

/** {@code quorate key rotate}: replaces the key of a running validator. */
@Command(
        name = "rotate",
        header = "Replace the key that a running validator votes with.",
        description = {
            "%nThe node makes the new key, keeps it in its keystore, and votes with it from the next epoch on. Nothing"
                    + " has to be moved or restarted. Back up the keystore afterwards.%n"
        },
        footer = {"", "Example:", "  quorate key rotate"})
final class RotateCommand extends ClientCommand<Rotated> {
    RotateCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected Rotated ask(RpcClient client, Terminal terminal) throws InterruptedException {
        return client.call("node.rotateKey", Rotated.class);
    }

    @Override
    protected void show(Rotated answer, Terminal terminal) {
        terminal.show("final in block " + answer.height() + ": key " + answer.publicKey() + " votes from epoch "
                + answer.epoch() + " on");
    }
}
