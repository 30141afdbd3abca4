package io.quorate.apps.approvals.cli;

import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Request;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.BlockTime;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate request}: approvals.md, Attempts. */
@Command(
        name = "request",
        header = "Ask the people of a policy to approve files or digests.",
        description =
                "%nSigns the request with the key of one of the policy's requesters. Any member's node relays it.%n%nIf the same subjects are already waiting or approved under the name, the command shows them and succeeds, so a job can be run again. After any other outcome it opens the name's next attempt. Once a name has been approved, it stands for those subjects for ever.%n",
        sortOptions = false,
        footer = {
            "",
            "Example:",
            "  quorate request release-1.4.0 --file app.tar.gz --description \"Release 1.4.0\" --policy PIN --chain genesis.json --ssh-key pipeline"
        })
public final class RequestCommand extends ClientCommand<OpeningOptions.Opened> {
    /** Two jobs that run at once compute the end of a validity from slightly different times. */
    private static final Duration VALIDITY_SLACK = Duration.ofMinutes(1);

    @Parameters(paramLabel = "NAME", description = "The request's name within the policy, in printable ASCII.")
    private String name = "";

    @Mixin
    private final SubjectOptions subjects = new SubjectOptions();

    @Option(
            names = "--valid-until",
            paramLabel = "WHEN",
            description = "When the approval ceases to be valid, in the form of --until. Default: never.")
    private Optional<String> validUntil = Optional.empty();

    @Option(
            names = "--renew",
            description =
                    "If the name is approved under an earlier version of the policy, ask for its approval under the current one. The old approval stands meanwhile.")
    private boolean renew;

    @Mixin
    private final OpeningOptions options = new OpeningOptions();

    @Mixin
    private final PinnedPolicyOptions pinned = new PinnedPolicyOptions();

    public RequestCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected OpeningOptions.Opened execute(RpcClient node, Terminal terminal) throws InterruptedException {
        if (!subjects.isGiven() && !options.hasDescription()) {
            throw OperatorException.usage("say what is to be approved with --file, --path, --subject or --description");
        }
        PolicyClient client = pinned.client(node);
        StatementSigner signer = options.signer(terminal);
        Opening.Builder content = Opening.newBuilder();
        Request.Builder request =
                content.getRequestBuilder().addAllSubjects(subjects.read()).setRenewal(renew);
        ProvenPolicy policy = client.read(client.attempts(name, false));
        validUntil.ifPresent(text -> request.setValidUntil(OpeningOptions.future("--valid-until", text, policy.now())));
        String opener = OpeningOptions.opener(policy.state(), signer.fingerprint(), false);
        OpeningOptions.Opened opened =
                OpeningOptions.send(options.complete(content, name, opener, policy), signer, client, policy);
        if (!opened.attempt().version().equals(policy.state().current().pin())) {
            terminal.messages()
                    .print(
                            "note: the approval is under an earlier version of the policy, which a verifier with a later pin refuses: pass --renew to ask again");
        }
        long end = opened.attempt().validUntilMillis().map(BlockTime::millis).orElse(Long.MAX_VALUE);
        if (request.hasValidUntil() && end > request.getValidUntil() + VALIDITY_SLACK.toMillis()) {
            throw OperatorException.failure(
                    ApprovalText.name(opened.attempt().summary()) + " is already "
                            + opened.attempt().summary().status()
                            + ", but is valid for longer than --valid-until: cancel it or have its approvals withdrawn, and request it again");
        }
        return opened;
    }

    @Override
    protected void show(OpeningOptions.Opened answer, Terminal terminal) {
        String requested = ApprovalText.name(answer.attempt().summary());
        terminal.show(
                answer.created()
                        ? "requested " + requested
                        : requested + " was already requested; nothing was changed");
        new ApprovalText(terminal).print(answer.attempt(), Optional.empty());
    }
}
