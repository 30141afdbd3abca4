package example.escrow.plugin;

import example.escrow.plugin.EscrowMethods.Available;
import io.quorate.api.json.Json;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The base class adds the options that choose a node, and {@code --json}. */
@Command(
        name = "balance",
        header = "Show the balance of an account in escrow.",
        footer = {"", "Example:", "  quorate balance alice"})
final class BalanceCommand extends ClientCommand<Available> {
    @Parameters(paramLabel = "ACCOUNT", description = "A member's name, or a key in hex.")
    private String account = "";

    BalanceCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected Available execute(RpcClient client, Terminal terminal) throws InterruptedException {
        return client.call("escrow.balance", Json.object().put("account", account), Available.class);
    }

    @Override
    protected void show(Available answer, Terminal terminal) {
        terminal.show(account + " has " + answer.amount());
    }
}
