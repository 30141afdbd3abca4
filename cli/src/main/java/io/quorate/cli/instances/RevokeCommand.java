package io.quorate.cli.instances;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.InstanceAnswers.Revoked;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.ExpectedChain;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quorate instance revoke}. */
@Command(
        name = "revoke",
        header = "Revoke the key of one of your member's instances.",
        description = "%nThe node's operator key signs. The instance's earlier calls stand."
                + " To replace its key instead, or to let it"
                + " sign again later, use quorate instance register --new-key.%n",
        footer = {"", "Example:", "  quorate instance revoke sensor-1"})
final class RevokeCommand extends ClientCommand<Revoked> {
    @Parameters(paramLabel = "INSTANCE", description = "MEMBER/NAME, or NAME for the node's member.")
    private String instance = "";

    @Mixin
    final ExpectedChain chain = new ExpectedChain();

    RevokeCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected Revoked execute(RpcClient client, Terminal terminal) throws InterruptedException {
        return client.call("system.revoke", Json.object().put("instanceId", instance), Revoked.class);
    }

    @Override
    protected void show(Revoked answer, Terminal terminal) {
        terminal.show("revoked " + answer.instanceId() + " in block " + answer.height());
    }
}
