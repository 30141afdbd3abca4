package io.quorate.cli.members;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.GovernanceAnswers.ProposalLine;
import io.quorate.api.rpc.GovernanceAnswers.ProposalList;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.Withdraw;
import io.quorate.cli.options.CommandGroup;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.ConsistencyOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.rpc.ShortIds;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.Consistency;
import io.quorate.crypto.hash.Hash;
import io.quorate.node.errors.OperatorException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate proposal}: makes, shows and approves the changes that need a quorum. */
@Command(
        name = "proposal",
        addMethodSubcommands = false,
        header = "Govern the network: admit and expel members, set stake and parameters, schedule upgrades.",
        synopsisSubcommandLabel = "COMMAND",
        description =
                "%nA proposal is executed once the owners of members with a quorum of the power have approved it. An owner signs at once with --owner-key, or offline with --out: see quorate member.%n",
        footer = {
            "",
            "Examples:",
            "  quorate proposal new --admit org-e.json --stake 100 --owner-key owner.json",
            "  quorate proposal show ID",
            "  quorate proposal approve ID --owner-key owner.json"
        })
public final class ProposalCommand implements CommandGroup {
    private static final String ID_HELP = "The proposal's id: 64 hexadecimal digits.";
    private static final int PAGE = 50;

    private final Terminal terminal;

    public ProposalCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public List<Object> subcommands() {
        return List.of(new ParametersCommand(terminal));
    }

    @Command(
            name = "new",
            header = "Make a proposal, and approve it.",
            sortOptions = false,
            description =
                    "%nA proposal may have several actions. They are applied in the order of the options below,"
                            + " and either all take effect or none does. On a development chain, several of --alice to --ferdie can approve at once.%n",
            footer = {
                "",
                "Examples:",
                "  quorate proposal new --admit org-e.json --stake 100 --owner-key owner.json",
                "  quorate proposal new --admit dave.json --stake 100 --alice --bob --charlie",
                "  quorate proposal new --set block-interval=500ms --member acme --out request.json",
                "  quorate proposal new --upgrade escrow-2 --module escrow-2.jar --owner-key owner.json"
            })
    int create(@Mixin ActionOptions actions, @Mixin ProposalOptions proposal) throws InterruptedException {
        return proposal.propose(actions.actions(proposal), terminal);
    }

    @Command(
            name = "approve",
            header = "Approve a proposal. Read it first, with quorate proposal show.",
            description = "%nThe id is the hash of the content, so a node cannot make you sign another proposal.%n",
            footer = {"", "Example:", "  quorate proposal approve ID --owner-key owner.json"})
    int approve(@Parameters(paramLabel = "ID", description = ID_HELP) String id, @Mixin OwnerOptions owner)
            throws InterruptedException {
        VerifiedProposal proposal = owner.client().proposal(id(id));
        String status = proposal.state().status();
        if (!status.equals(ProposalLine.OPEN)) {
            throw OperatorException.failure("nothing was signed: the proposal "
                    + (status.equals(ProposalLine.EXECUTED) ? "was executed already" : "has " + status));
        }
        return owner.approve(terminal, proposal.content());
    }

    @Command(
            name = "withdraw",
            header = "Withdraw your approval of an open proposal. Without any approval, it is deleted.",
            footer = {"", "Example:", "  quorate proposal withdraw ID --owner-key owner.json"})
    int withdraw(@Parameters(paramLabel = "ID", description = ID_HELP) String id, @Mixin OwnerOptions owner)
            throws InterruptedException {
        Withdraw withdraw =
                Withdraw.newBuilder().setProposal(Proposals.bytes(id(id))).build();
        return owner.request(
                terminal,
                member -> List.of(OwnerAction.newBuilder().setWithdraw(withdraw).build()));
    }

    @Command(
            name = "show",
            header = "Show a proposal's actions and approvals.",
            footer = {"", "Example:", "  quorate proposal show ID"})
    int show(
            @Parameters(paramLabel = "ID", description = "The proposal's id, or at least its first 8 digits.")
                    String id,
            @Mixin ClientOptions node,
            @Mixin ConsistencyOptions consistency)
            throws InterruptedException {
        GovernanceClient client = new GovernanceClient(consistency.forRead(node.client()));
        VerifiedProposal proposal = client.proposal(client.proposalId(ShortIds.parse(id)));
        ConsistencyOptions.warnIfStale(proposal.asOf(), terminal);
        ProposalReview review = proposal.state().status().equals(ProposalLine.OPEN)
                ? ProposalReview.of(client, proposal.content())
                : ProposalReview.NONE;
        ObjectNode json = proposal.json().put("outdated", review.outdated());
        review.changes().forEach(json.putArray("changes")::add);
        review.checked().ifPresent(objections -> json.set("objections", Json.of(objections)));
        if (!node.printed(json, terminal)) {
            proposal.lines().forEach(terminal::show);
            review.lines().forEach(terminal::show);
        }
        return 0;
    }

    @Command(
            name = "list",
            header = "List the proposals, open ones first.",
            footer = {"", "Example:", "  quorate proposal list"})
    int list(
            @Option(
                            names = "--offset",
                            defaultValue = "0",
                            paramLabel = "N",
                            description = "Skip N proposals. A page has " + PAGE + ".")
                    int offset,
            @Mixin ClientOptions node,
            @Mixin ConsistencyOptions consistency)
            throws InterruptedException {
        RpcClient client = consistency.forRead(node.client());
        ProposalList page = client.call(
                "proposal.list", Json.object().put("offset", offset).put("limit", PAGE), ProposalList.class);
        ConsistencyOptions.warnIfStale(page.asOf(), terminal);
        // The node's summaries are not shown: one could describe another proposal than its id.
        GovernanceClient reader = new GovernanceClient(client.with(Consistency.STALE));
        List<VerifiedProposal> proposals = new ArrayList<>();
        for (ProposalLine line : page.proposals()) {
            reader.findProposal(line.id()).ifPresent(proposals::add);
        }
        if (!node.printed(
                new ProposalList(proposals.stream().map(VerifiedProposal::state).toList(), page.total(), page.asOf()),
                terminal)) {
            for (VerifiedProposal proposal : proposals) {
                proposal.summary().forEach(terminal::show);
                terminal.show("");
            }
            terminal.show(
                    page.total() == 0
                            ? "no proposals"
                            : proposals.size() + " of " + page.total()
                                    + " proposals. quorate proposal show ID has the details");
        }
        return 0;
    }

    private static Hash id(String hex) {
        if (!hex.matches("\\p{XDigit}{64}")) {
            throw OperatorException.usage(hex + " is not the id of a proposal: expected 64 hexadecimal digits");
        }
        return Hash.fromHex(hex);
    }
}
