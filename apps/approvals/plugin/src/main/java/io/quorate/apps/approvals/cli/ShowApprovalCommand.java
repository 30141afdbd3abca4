package io.quorate.apps.approvals.cli;

import io.quorate.apps.approvals.client.ApprovalAnswers;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.ConsistencyOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate approval show}. */
@Command(
        name = "show",
        header = "Show a request or amendment: its status, its votes, and its earlier attempts.",
        description =
                "%nThe answer is the node's word, and --policy may also be the policy's name. To verify an approval, use quorate gate or quorate verify.%n",
        sortOptions = false,
        footer = {"", "Example:", "  quorate approval show release-1.4.0"})
final class ShowApprovalCommand extends ClientCommand<ApprovalAnswers.FoundAttempt> {
    @Mixin
    private final AttemptName name = new AttemptName();

    @Option(names = "--attempt", paramLabel = "N", description = "The number of the attempt. Default: the last.")
    private Optional<Integer> attempt = Optional.empty();

    @Mixin
    private final PolicyOption policy = new PolicyOption();

    @Mixin
    private final ConsistencyOptions consistency = new ConsistencyOptions();

    ShowApprovalCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected ApprovalAnswers.FoundAttempt execute(RpcClient node, Terminal terminal) throws InterruptedException {
        ApprovalAnswers.FoundAttempt found = NodeApprovals.get(
                consistency.forRead(node), policy.reference(), name.name(), name.isAmendment(), attempt);
        ConsistencyOptions.warnIfStale(found.asOf(), terminal);
        return found;
    }

    @Override
    protected void show(ApprovalAnswers.FoundAttempt found, Terminal terminal) {
        new ApprovalText(terminal).print(found.attempt(), Optional.of(found));
    }
}
