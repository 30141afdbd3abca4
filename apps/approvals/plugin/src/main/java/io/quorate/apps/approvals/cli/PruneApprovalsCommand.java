package io.quorate.apps.approvals.cli;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Json;
import io.quorate.apps.approvals.client.ApprovalAnswers;
import io.quorate.apps.approvals.client.AttemptSummary;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.ExpectedChain;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.LastWords;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.approvals.ApprovalFailures;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.node.errors.OperatorException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate approval prune}: approvals.md, Attempts. */
@Command(
        name = "prune",
        header = "Remove the old attempts of a policy that were never approved.",
        description =
                "%nAn attempt can be pruned once the chain's retention time has passed since its deadline, by default 30 days. That frees the quota of the member whose node relayed it. Attempts that were ever approved stay, for audits. The node's operator key signs, and --policy may also be the policy's name.%n",
        sortOptions = false,
        footer = {"", "Example:", "  quorate approval prune --policy acme/releases"})
final class PruneApprovalsCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private final ClientOptions output = new ClientOptions();

    @Mixin
    final ExpectedChain chain = new ExpectedChain();

    @Mixin
    private final PolicyOption policy = new PolicyOption();

    /** The output of the command. */
    public record Pruned(
            @Doc("the number of attempts that were pruned") int pruned,

            @Doc("the number of attempts past their deadline that must be kept for now")
            int retained) {}

    /** The thread of a signal reads it. */
    private volatile Pruned done = new Pruned(0, 0);

    PruneApprovalsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        RpcClient node = output.client();
        Pruned all;
        try {
            all = new LastWords(() -> terminal.messages().show("interrupted: " + reportPart()))
                    .during(() -> pruneAll(node));
        } catch (OperatorException e) {
            throw done.pruned() == 0 ? e : OperatorException.failure(e.getMessage() + "; " + reportPart(), e);
        }
        if (!output.printed(all, terminal)) {
            terminal.print(describe(all)
                    + (all.retained() == 0
                            ? ""
                            : "; " + all.retained() + " more can be pruned after the retention time"));
        }
        return 0;
    }

    /** Prints the JSON of an unfinished run, and returns its text. */
    private String reportPart() {
        Pruned part = done;
        output.printed(Json.of(part).put("more", true), terminal);
        return "the command has " + describe(part) + " so far: repeat it to prune the rest";
    }

    private static String describe(Pruned answer) {
        return "pruned " + answer.pruned() + (answer.pruned() == 1 ? " attempt" : " attempts");
    }

    private Pruned pruneAll(RpcClient node) throws InterruptedException {
        ObjectNode parameters = Json.object().put("policy", policy.reference().text());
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
                    done = new Pruned(done.pruned() + 1, done.retained());
                } else {
                    done = new Pruned(done.pruned(), done.retained() + 1);
                }
            }
            if (page.next().isEmpty()) {
                return done;
            }
            parameters.put("after", page.next().get());
        }
    }
}
