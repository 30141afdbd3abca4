package io.quorate.cli.members;

import io.quorate.api.rpc.MemberAnswers.MemberLine;
import io.quorate.api.rpc.MemberAnswers.MemberList;
import io.quorate.chain.members.Members;
import io.quorate.chain.proto.GovernanceProto.AddKey;
import io.quorate.chain.proto.GovernanceProto.NewOwner;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.RevokeKey;
import io.quorate.chain.proto.GovernanceProto.SetAddresses;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.cli.options.CommandGroup;
import io.quorate.cli.options.Force;
import io.quorate.cli.options.KeyProofFile;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.ConsistencyOptions;
import io.quorate.cli.rpc.ExpectedChain;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.ScryptCost;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate member}: shows members, and makes the requests of an owner about its own member. */
@Command(
        name = "member",
        addMethodSubcommands = false,
        header = "Write a member file, show members, and manage your own member's keys.",
        synopsisSubcommandLabel = "COMMAND",
        description = "%nEach change is a request that the member's owner key signs. Pass --owner-key to sign and"
                + " submit it at once. To keep the key offline, write the request with --out, then use member"
                + " sign and member submit.%n",
        footer = {
            "",
            "Examples:",
            "  quorate member list",
            "  quorate member revoke-key KEY --owner-key owner.json",
            "  quorate member revoke-key KEY --member acme --out request.json",
            "  quorate member sign request.json --owner-key owner.json --out signed.json",
            "  quorate member submit signed.json"
        })
public final class MemberCommand implements CommandGroup {
    private static final Columns TABLE = new Columns("%-16s %-9s %-16s %10s %10s  %s");
    private static final String PROOF_HELP = "A file from quorate member prove-key.";

    private final Terminal terminal;
    private final ScryptCost keyCost;
    private final List<String> urlSettings;

    public MemberCommand(Terminal terminal, ScryptCost keyCost, List<String> urlSettings) {
        this.terminal = terminal;
        this.keyCost = keyCost;
        this.urlSettings = urlSettings;
    }

    @Override
    public List<Object> subcommands() {
        return List.of(
                new NewMemberCommand(terminal, keyCost, urlSettings),
                new NewNodeCommand(terminal, keyCost, urlSettings),
                new AdoptCommand(terminal, keyCost),
                new ShowMemberCommand(terminal),
                new ProveKeyCommand(terminal),
                new SignCommand(terminal));
    }

    @Command(
            name = "list",
            header = "List the members.",
            footer = {"", "Example:", "  quorate member list"})
    int list(@Mixin ClientOptions node, @Mixin ConsistencyOptions consistency) throws InterruptedException {
        MemberList all = consistency.forRead(node.client()).call("member.list", MemberList.class);
        ConsistencyOptions.warnIfStale(all.asOf(), terminal);
        if (!node.printed(all, terminal)) {
            TABLE.print(terminal, "name", "status", "validator", "stake", "power", "owner key");
            for (MemberLine member : all.members()) {
                TABLE.print(
                        terminal,
                        member.name(),
                        member.status(),
                        member.validator().orElse("-"),
                        member.stake(),
                        member.power(),
                        member.owner());
            }
        }
        return 0;
    }

    @Command(
            name = "add-key",
            header = "Add operator or node keys.",
            footer = {"", "Example:", "  quorate member add-key proof.json --owner-key owner.json"})
    int addKey(
            @Parameters(
                            paramLabel = "PROOF",
                            arity = "1..*",
                            description = "A file from quorate member new-node, adopt or prove-key.")
                    List<Path> files,
            @Mixin OwnerOptions owner)
            throws InterruptedException {
        List<KeyProofFile> proofs = files.stream()
                .map(file -> KeyProofFile.read(file, Role.OPERATOR, Role.NODE))
                .toList();
        return owner.request(
                terminal,
                member -> proofs.stream()
                        .map(proof -> AddKey.newBuilder()
                                .setRole(proof.provenRole())
                                .setKey(proof.messageFor(member.name(), member.owner())))
                        .map(add -> OwnerAction.newBuilder().setAddKey(add).build())
                        .toList());
    }

    @Command(
            name = "revoke-key",
            header = "Revoke operator, node or instance keys permanently.",
            footer = {"", "Example:", "  quorate member revoke-key KEY --owner-key owner.json"})
    int revokeKey(
            @Parameters(paramLabel = "KEY", arity = "1..*", description = "A key, as quorate member show prints it.")
                    List<String> keys,
            @Mixin OwnerOptions owner)
            throws InterruptedException {
        List<OwnerAction> actions = keys.stream()
                .map(hex -> OperatorException.check(hex + " is not a key: ", () -> PublicKey.fromHex(hex)))
                .map(key -> OwnerAction.newBuilder()
                        .setRevokeKey(RevokeKey.newBuilder().setAddress(Members.bytes(key.address())))
                        .build())
                .toList();
        return owner.request(terminal, member -> actions);
    }

    @Command(
            name = "replace-owner",
            header = "Replace the owner key, signed by the old one.",
            description =
                    "%nApprovals of open proposals by the old key no longer count. If that key is lost, see quorate proposal new.%n",
            footer = {"", "Example:", "  quorate member replace-owner proof.json --owner-key owner.json"})
    int replaceOwner(
            @Parameters(paramLabel = "PROOF", description = PROOF_HELP) Path file,
            @Option(names = "--revoke-keys", description = "Also revoke all operator, node and instance keys.")
                    boolean revokeKeys,
            @Mixin OwnerOptions owner)
            throws InterruptedException {
        KeyProofFile proof = KeyProofFile.read(file, Role.OWNER);
        return owner.request(
                terminal,
                member -> List.of(OwnerAction.newBuilder()
                        .setReplaceOwner(NewOwner.newBuilder()
                                .setKey(proof.messageFor(member.name(), member.owner()))
                                .setRevokeOtherKeys(revokeKeys))
                        .build()));
    }

    @Command(
            name = "replace-consensus-key",
            header = "Replace a lost or stolen consensus key, from the next epoch on.",
            footer = {"", "Example:", "  quorate member replace-consensus-key proof.json --owner-key owner.json"})
    int replaceConsensusKey(
            @Parameters(paramLabel = "PROOF", description = PROOF_HELP) Path file, @Mixin OwnerOptions owner)
            throws InterruptedException {
        KeyProofFile proof = KeyProofFile.read(file, Role.CONSENSUS);
        return owner.request(
                terminal,
                member -> List.of(OwnerAction.newBuilder()
                        .setReplaceConsensusKey(proof.messageFor(member.name(), member.owner()))
                        .build()));
    }

    @Command(
            name = "set-addresses",
            header = "Replace the addresses at which the other members dial this member's nodes.",
            footer = {
                "",
                "Example:",
                "  quorate member set-addresses /dns4/node.acme.example/tcp/30333 --owner-key owner.json"
            })
    int setAddresses(
            @Parameters(
                            paramLabel = "ADDRESS",
                            arity = "1..*",
                            description = "Such as /dns4/node.example.org/tcp/30333.")
                    List<String> addresses,
            @Mixin OwnerOptions owner)
            throws InterruptedException {
        for (String address : addresses) {
            var _ = OperatorException.check(address + ": ", () -> Multiaddr.parse(address));
        }
        return owner.request(
                terminal,
                member -> List.of(OwnerAction.newBuilder()
                        .setSetAddresses(SetAddresses.newBuilder().addAllAddresses(addresses))
                        .build()));
    }

    @Command(
            name = "submit",
            header = "Submit a signed owner request, through the node of any member.",
            footer = {"", "Example:", "  quorate member submit signed.json"})
    int submit(
            @Parameters(paramLabel = "FILE", description = "A file from quorate member sign.") Path file,
            @Mixin Force force,
            @Mixin ClientOptions node,
            @Mixin ExpectedChain chain)
            throws InterruptedException {
        RequestFile request = RequestFile.read(file);
        if (!request.isSigned()) {
            throw OperatorException.usage(file + " is not signed: see quorate member sign");
        }
        request.words().forEach(terminal.messages()::show);
        GovernanceClient client = new GovernanceClient(node.client());
        // The settings may have changed while the file was on its way to the owner and back.
        OwnerAction first = request.decoded().getActions(0);
        ProposalReview review = first.hasApprove()
                ? ProposalReview.beforeApproval(client, first.getApprove(), terminal)
                : ProposalReview.NONE;
        RequestSubmission submission = new RequestSubmission(client, node, review, terminal);
        submission.check(request, force);
        return submission.submit(request);
    }
}
