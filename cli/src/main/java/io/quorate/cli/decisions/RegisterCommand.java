package io.quorate.cli.decisions;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.LedgerAnswers.Registered;
import io.quorate.chain.module.Operation;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.cli.transactions.AccountClient;
import io.quorate.cli.transactions.SigningOptions;
import io.quorate.ledger.quorum.QuorumOperation;
import io.quorate.ledger.quorum.QuorumResult;
import io.quorate.node.config.OperatorException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quorate register}. */
@Command(
        name = "register",
        header = "Register an instance, so that it can vote.",
        description = "%nThe node generates and stores a key for the instance. Use --key to register your own key"
                + " instead.%n",
        footer = {
            "",
            "Examples:",
            "  quorate register sensor-1",
            "  quorate register sensor-2 --key keystore/sensor-2.json --chain genesis.json"
        })
public final class RegisterCommand extends ClientCommand<Registered> {
    @Parameters(paramLabel = "INSTANCE", description = "The instance id: 1 to 64 of A-Z a-z 0-9 . _ -")
    private String instance = "";

    @Mixin
    private final SigningOptions signing = new SigningOptions();

    public RegisterCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected Registered execute(RpcClient client, Terminal terminal) throws InterruptedException {
        Optional<AccountClient> account = signing.account(client, terminal);
        if (account.isPresent()) {
            Operation operation = operation();
            AccountClient.Done done = account.get().perform(operation);
            QuorumResult.Registered result = done.result(QuorumResult.Registered.class);
            return new Registered(true, result.publicKey(), done.height(), done.id());
        }
        return client.call("system.register", Json.object().put("instanceId", instance), Registered.class);
    }

    private Operation operation() {
        try {
            return new QuorumOperation.RegisterInstance(instance);
        } catch (IllegalArgumentException e) {
            throw OperatorException.usage(e.getMessage() + ": got \"" + instance + "\"");
        }
    }

    @Override
    protected void show(Registered answer, Terminal terminal) {
        terminal.show("registered " + instance + " in block " + answer.height() + ", key " + answer.publicKey());
    }
}
