package io.quorate.cli.decisions;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.BuiltInAnswers.Changed;
import io.quorate.api.text.Quoted;
import io.quorate.cli.rpc.CallerNamespace;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.cli.transactions.SigningClient;
import io.quorate.cli.transactions.SigningOptions;
import io.quorate.modules.quorum.QuorumCalls;
import io.quorate.node.config.OperatorException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quorate decision cancel}. */
@Command(
        name = "cancel",
        header = "Cancel a request that is still open.",
        description = "%nThe decision closes without a result, and its topic cannot be used again. The node's operator"
                + " key signs; use --key-file to sign with a key that may write the topic.%n",
        sortOptions = false,
        footer = {"", "Example:", "  quorate decision cancel release-1.4.0"})
final class CancelCommand extends ClientCommand<Changed> {
    @Parameters(paramLabel = "TOPIC", description = "The request's topic: MEMBER/NAME, or NAME for your own member.")
    private String topic = "";

    @Mixin
    private final SigningOptions signing = new SigningOptions();

    CancelCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected Changed execute(RpcClient client, Terminal terminal) throws InterruptedException {
        Optional<SigningClient> local = signing.client(client, terminal);
        if (local.isEmpty()) {
            return client.call(
                    "system.quorum.cancel",
                    Json.object().put("decision", CallerNamespace.ofNode(client).complete(topic)),
                    Changed.class);
        }
        String full = local.get().namespace().complete(topic);
        return local.get()
                .answer(full, local.get().perform(OperatorException.check("", () -> QuorumCalls.cancel(full))));
    }

    @Override
    protected void show(Changed answer, Terminal terminal) {
        terminal.show("cancelled " + Quoted.of(answer.decision().opened().topic()) + " in block " + answer.height());
    }
}
