package io.quorate.apps.approvals.cli;

import io.quorate.apps.approvals.client.AttemptJson;
import io.quorate.apps.approvals.client.PolicyReference;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.About;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Cancel;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate approval cancel}: approvals.md, Attempts. */
@Command(
        name = "cancel",
        header = "Cancel a request or amendment that is not approved.",
        description =
                "%nWhoever opened the attempt signs, or the operator key of their member. A cancellation needs no storage budget, and the name can be requested again.%n",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate approval cancel release-1.4.0",
            "  quorate approval cancel release-1.4.0 --as-operator"
        })
final class CancelApprovalCommand extends ClientCommand<AttemptJson> {
    @Mixin
    private final AttemptName name = new AttemptName();

    @Option(
            names = "--as-operator",
            description =
                    "Cancel by the node's operator key instead of your own. Needs the scope admin at a node of the opener's member.")
    private boolean asOperator;

    @Mixin
    private final StatementKeyOptions key = new StatementKeyOptions();

    @Mixin
    private final PinnedPolicyOptions pinned = new PinnedPolicyOptions();

    CancelApprovalCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected AttemptJson execute(RpcClient node, Terminal terminal) throws InterruptedException {
        PolicyClient client = pinned.client(node);
        About about = client.attempts(name.name(), name.isAmendment());
        ProvenPolicy before = client.read(about);
        AttemptId id = before.last(name.name(), name.isAmendment()).id();
        Call call =
                Call.newBuilder().setCancel(Cancel.newBuilder().setAttempt(id)).build();
        if (asOperator) {
            var _ = NodeApprovals.send(node, call);
            return NodeApprovals.get(
                            node,
                            new PolicyReference(client.pin().toHex()),
                            name.name(),
                            name.isAmendment(),
                            Optional.of(id.getNumber()))
                    .attempt();
        }
        ProvenPolicy after = client.send(
                call,
                key.signer(terminal),
                before,
                about,
                policy -> policy.attempt(id)
                        .filter(attempt -> attempt.state().hasCancellation())
                        .isPresent());
        return after.describe(after.attempt(id).orElseThrow());
    }

    @Override
    protected void show(AttemptJson attempt, Terminal terminal) {
        terminal.show(ApprovalText.name(attempt.summary()) + " is "
                + attempt.summary().status());
    }
}
