package io.quorate.cli.approvals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.rpc.DecisionJson;
import io.quorate.api.text.Quoted;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.DecisionText;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.decisions.SignedBallot;
import io.quorate.modules.statements.VoteStatement;
import io.quorate.node.config.OperatorException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate withdraw}: approvals.md, Withdrawals. */
@Command(
        name = "withdraw",
        header = "Withdraw a vote on a request, for good.",
        description =
                "%nPolicies no longer count the vote, and the instance cannot vote on this request again. A decision"
                        + " that is closed keeps its status. A node of any member relays a signed withdrawal.%n",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate withdraw acme/release-1.4.0 --comment \"the build was not reproducible\"",
            "  quorate withdraw acme/release-1.4.0 --instance acme/ann --as-operator"
        })
public final class WithdrawCommand extends ClientCommand<DecisionJson> {
    @Option(
            names = "--as-operator",
            description =
                    "Withdraw without the voter's signature, by the node's operator key. Needs the scope admin at a"
                            + " node of the voter's member.")
    private boolean asOperator;

    @Mixin
    private final VoterOptions options = new VoterOptions();

    public WithdrawCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected DecisionJson execute(RpcClient client, Terminal terminal) throws InterruptedException {
        String comment = options.comment();
        VoterClient voter = options.voter(client);
        ProvenRequest proven = voter.read();
        String vote = "the vote of " + voter.name() + " on " + Quoted.whole(voter.topic());
        SignedBallot ballot = proven.ballot(voter.name())
                .orElseThrow(
                        () -> OperatorException.failure(voter.name() + " has not voted on " + Quoted.of(voter.topic())
                                + " as of block " + proven.block().height() + " ("
                                + DecisionText.seconds(proven.block().time()) + "), so there is nothing to withdraw"));
        if (ballot.withdrawal().isPresent()) {
            throw OperatorException.failure(vote + " is already withdrawn");
        }
        Optional<StatementSigner> signer = asOperator
                ? Optional.empty()
                : Optional.of(
                        options.signer(voter, Optional.of(ballot.signature().key()), terminal));

        DecisionText.print(proven.toJson(), terminal.messages());
        options.confirm((asOperator ? "As an operator, you withdraw " : "You withdraw ") + vote, terminal);
        ObjectNode parameters = voter.parameters(comment);
        if (signer.isPresent()) {
            VoteStatement statement =
                    VoteStatement.withdrawal(voter.chain(), voter.topic(), proven.request(), voter.name(), comment);
            parameters.put("signature", signer.get().sign(statement).toText());
        }
        String method = asOperator ? "system.quorum.withdraw" : "system.quorum.relay_withdrawal";
        return voter.send(method, parameters, after -> after.withdrawal().isPresent())
                .toJson();
    }

    @Override
    protected void show(DecisionJson decision, Terminal terminal) {
        terminal.show("withdrew the vote on " + Quoted.of(decision.opened().topic()) + ", which is "
                + DecisionText.status(decision) + "; policies no longer count the vote");
    }
}
