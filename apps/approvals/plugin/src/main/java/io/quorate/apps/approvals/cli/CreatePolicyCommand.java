package io.quorate.apps.approvals.cli;

import io.quorate.apps.approvals.client.PolicyJson;
import io.quorate.cli.options.Confirmation;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.ExpectedChain;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.QuorateClient;
import io.quorate.modules.approvals.KeyHolder;
import io.quorate.modules.approvals.PolicyForecast;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate policy create}: approvals.md, Versions. */
@Command(
        name = "create",
        header = "Publish the first version of a policy, and print its pin.",
        description =
                "%nThe policy comes from a file that people can review, from options, or from both. The node's operator key publishes it. Afterwards only the policy's own people can change it.%n%n"
                        + DraftOptions.KEYS
                        + "%n%nWith --dry-run and --chain, anybody can compute the pin from the same file, without a node.%n",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate policy create policy.toml",
            "  quorate policy create --name acme/releases --min-groups 2 --requester acme/ci=ci.pub \\",
            "      --person acme/ann=ann.pub --person bank/ben=ben.keys --person cargo/cleo=cleo.pub",
            "",
            "A policy file:",
            "  name = \"acme/releases\"",
            "  min-groups = 2",
            "  [people]",
            "  \"acme/ann\" = [\"ann.pub\", \"ann-spare.pub\"]",
            "  \"bank/ben\" = \"ben.keys\"",
            "  \"cargo/cleo\" = \"ssh-ed25519 AAAA...\"",
            "  [requesters]",
            "  \"acme/ci\" = \"ci.pub\""
        })
final class CreatePolicyCommand extends ClientCommand<PolicyJson> {
    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description = "The policy file, in TOML. Its paths are relative to its directory.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--name",
            paramLabel = "MEMBER/NAME",
            description = "The policy's name, which begins with that of the node's member.")
    private Optional<String> name = Optional.empty();

    @Option(
            names = "--person",
            paramLabel = "MEMBER/NAME=KEYS",
            description = "Somebody who votes. May be repeated, also with further keys of the same person.")
    private List<String> people = List.of();

    @Option(
            names = "--requester",
            paramLabel = "MEMBER/NAME=KEYS",
            description = "A person or pipeline that may ask for approvals. May be repeated.")
    private List<String> requesters = List.of();

    @Mixin
    private final DraftOptions options = new DraftOptions();

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    @Mixin
    private final ExpectedChain expected = new ExpectedChain();

    CreatePolicyCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected PolicyJson execute(RpcClient node, Terminal terminal) throws InterruptedException {
        PolicyDraft draft = file.map(path -> PolicyFile.read(path, DraftOptions.warnings(terminal)))
                .orElseGet(PolicyDraft::new);
        DraftOptions.forEachHolder("--person", people, terminal, draft::addPerson);
        DraftOptions.forEachHolder("--requester", requesters, terminal, draft::addRequester);
        options.applyTo(draft);
        String policy = name.or(draft::name)
                .orElseThrow(() -> OperatorException.usage(
                        "the policy needs a name: pass --name MEMBER/NAME, or a file that has one"));
        Optional<Genesis> given = expected.genesis();
        ChainId chain = given.isPresent() ? given.get().chain() : node.typed("system.get_state", QuorateClient::chain);
        PolicyVersion version = draft.build(chain, policy, Optional.empty());
        PolicyJson described = PolicyJson.of(version);
        if (options.isDryRun() && given.isPresent()) {
            Preflight.checkVersion(version, given.get());
            warnOfUnknownMembers(version, given.get(), terminal);
        } else {
            Preflight.checkVersion(version, node);
        }
        options.checkLockRisk(PolicyForecast.of(version));
        if (!options.isDryRun()) {
            new ApprovalText(terminal.messages()).print(described);
            confirmation.require(
                    "Once it is published, only its own people can change this policy. Publish it?", terminal);
            var _ = NodeApprovals.send(
                    node, Call.newBuilder().setPublish(version.message()).build());
        }
        return described;
    }

    /** Reviewers would otherwise agree on the pin of a version that the chain refuses. */
    private static void warnOfUnknownMembers(PolicyVersion version, Genesis genesis, Terminal terminal) {
        version.holders()
                .map(KeyHolder::member)
                .distinct()
                .filter(member -> genesis.members().stream()
                        .noneMatch(founder -> founder.name().equals(member)))
                .forEach(member -> terminal.messages()
                        .show("warning: " + member
                                + " is no founder of this chain: unless it has joined since, correct its name"));
    }

    @Override
    protected void show(PolicyJson policy, Terminal terminal) {
        if (options.isDryRun()) {
            new ApprovalText(terminal).print(policy);
            return;
        }
        terminal.print(
                "published " + policy.name() + " with the pin " + policy.pin().toHex());
        terminal.messages()
                .print(
                        "Give the pin to all who request, approve or verify. Each person should find their own fingerprints in quorate policy show.");
    }
}
