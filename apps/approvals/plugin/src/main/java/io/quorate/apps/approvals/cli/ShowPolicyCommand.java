package io.quorate.apps.approvals.cli;

import io.quorate.apps.approvals.client.PolicyJson;
import io.quorate.apps.approvals.client.PolicyReference;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate policy show}. */
@Command(
        name = "show",
        header = "Show a policy's pin, people, keys and history.",
        description =
                "%nHere --policy may also be the policy's name, MEMBER/NAME. With --chain and a pin, the command verifies the signatures of every amendment that it shows.%n",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate policy show --policy acme/releases",
            "  quorate policy show --policy PIN --chain genesis.json"
        })
final class ShowPolicyCommand extends ClientCommand<PolicyJson> {
    @Mixin
    private final PolicyOption policy = new PolicyOption();

    @Option(
            names = "--chain",
            paramLabel = "GENESIS|NAME",
            description = "Verify the policy against this genesis. Without it, the node is trusted.")
    private Optional<String> chain = Optional.empty();

    @Mixin
    private final TrustedOption trusted = new TrustedOption();

    ShowPolicyCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected PolicyJson execute(RpcClient node, Terminal terminal) throws InterruptedException {
        PolicyReference reference = policy.reference();
        Optional<ReceiptTrust> trust = trusted.receipts(chain);
        if (trust.isEmpty() || reference.pin().isEmpty()) {
            PolicyJson found = NodeApprovals.policy(node, reference);
            terminal.messages()
                    .print(
                            reference.pin().isEmpty()
                                    ? "note: this is the node's word: confirm the pin with the policy's people before you rely on it"
                                    : "note: this is the node's word; nothing is verified without --chain");
            return found;
        }
        PolicyClient client =
                new PolicyClient(node, trust.get(), reference.pin().get());
        return PolicyJson.of(client.read(client.history()).state(), client.pin());
    }

    @Override
    protected void show(PolicyJson found, Terminal terminal) {
        new ApprovalText(terminal).print(found);
    }
}
