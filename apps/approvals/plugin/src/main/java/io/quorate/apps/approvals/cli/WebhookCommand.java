package io.quorate.apps.approvals.cli;

import io.quorate.apps.approvals.node.notify.Receiver;
import io.quorate.apps.approvals.node.notify.WebhookClient;
import io.quorate.apps.approvals.node.notify.WebhooksFile;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate webhook}: tries the receivers of a node's notifications. */
@Command(
        name = "webhook",
        header = "Test the webhooks that receive a node's notifications.",
        footer = {"", "Example:", "  quorate webhook test /etc/quorate/webhooks.toml"})
public final class WebhookCommand {
    private final Terminal terminal;

    public WebhookCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Command(
            name = "test",
            header = "Send a test message to each receiver in a webhooks file.",
            description = "The command sends the messages itself, so run it on the node's machine and as the node's"
                    + " user. The exit status is 0 only if every receiver accepts its message.",
            footer = {"", "Example:", "  quorate webhook test /etc/quorate/webhooks.toml"})
    int test(
            @Parameters(paramLabel = "FILE", description = "The file that the setting webhooks-file names.") Path file,
            @Option(names = "--receiver", paramLabel = "NAME", description = "Send only to this receiver.")
                    Optional<String> only)
            throws InterruptedException {
        List<Receiver> all = WebhooksFile.read(file);
        List<Receiver> chosen = all.stream()
                .filter(receiver -> only.isEmpty() || only.get().equals(receiver.name()))
                .toList();
        if (chosen.isEmpty()) {
            throw OperatorException.usage("--receiver: " + file + " has no such receiver: choose one of " + all);
        }
        WebhookClient client = new WebhookClient();
        List<String> failures = new ArrayList<>();
        for (Receiver receiver : chosen) {
            Optional<String> failure = client.test(receiver);
            if (failure.isPresent()) {
                failures.add("webhook " + receiver.name() + " did not accept the test message: " + failure.get());
            } else {
                terminal.show("webhook " + receiver.name() + " accepted the test message");
            }
        }
        if (!failures.isEmpty()) {
            throw OperatorException.failure(
                    String.join("; ", failures) + "; check the receiver, and its section in " + file);
        }
        return 0;
    }
}
