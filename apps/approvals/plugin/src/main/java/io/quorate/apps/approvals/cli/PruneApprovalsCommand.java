package io.quorate.apps.approvals.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Doc;
import io.quorate.api.json.Json;
import io.quorate.apps.approvals.client.ApprovalAnswers;
import io.quorate.apps.approvals.client.AttemptSummary;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.ExpectedChain;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.approvals.ApprovalFailures;
import io.quorate.modules.proto.ApprovalsProto.Call;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code quorate approval prune}: approvals.md, Attempts. */
@Command(
        name = "prune",
        header = "Remove the old attempts of a policy that were never approved.",
        description =
                "%nAn attempt can be pruned once the chain's retention time has passed since its deadline, by default 30 days. That frees the quota of the member whose node relayed it. Attempts that were ever approved stay, for audits. The node's operator key signs, and --policy may also be the policy's name.%n",
        sortOptions = false,
        footer = {"", "Example:", "  quorate approval prune --policy acme/releases"})
final class PruneApprovalsCommand extends ClientCommand<PruneApprovalsCommand.Pruned> {
    @Mixin
    final ExpectedChain chain = new ExpectedChain();

    @Mixin
    private final PolicyOption policy = new PolicyOption();

    /** The output of the command. */
    public record Pruned(
            @Doc("the number of attempts that were pruned") int pruned,

            @Doc("the number of attempts past their deadline that must be kept for now")
            int retained) {}

    PruneApprovalsCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected Pruned execute(RpcClient node, Terminal terminal) throws InterruptedException {
        ObjectNode parameters = Json.object().put("policy", policy.reference().text());
        int pruned = 0;
        int retained = 0;
        while (true) {
            ApprovalAnswers.Listed page = node.call("approvals.ended", parameters, ApprovalAnswers.Listed.class);
            for (AttemptSummary attempt : page.attempts()) {
                Call.Builder call = Call.newBuilder();
                call.getPruneBuilder()
                        .setNumber(attempt.attempt())
                        .getNameBuilder()
                        .setPolicy(attempt.policy())
                        .setName(attempt.name())
                        .setAmendment(attempt.amendment());
                if (NodeApprovals.sendUnless(node, call.build(), ApprovalFailures.RETAINED.code())) {
                    pruned++;
                } else {
                    retained++;
                }
            }
            if (page.next().isEmpty()) {
                return new Pruned(pruned, retained);
            }
            parameters.put("after", page.next().get());
        }
    }

    @Override
    protected void show(Pruned answer, Terminal terminal) {
        terminal.print("pruned " + answer.pruned() + (answer.pruned() == 1 ? " attempt" : " attempts")
                + (answer.retained() == 0
                        ? ""
                        : "; " + answer.retained() + " more can be pruned after the retention time"));
    }
}
