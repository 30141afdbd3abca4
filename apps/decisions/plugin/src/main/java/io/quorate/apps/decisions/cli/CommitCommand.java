package io.quorate.apps.decisions.cli;

import io.quorate.api.json.Json;
import io.quorate.api.text.Quoted;
import io.quorate.apps.decisions.client.DecisionAnswers.Changed;
import io.quorate.apps.decisions.client.DecisionJson.RulesJson;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.cli.transactions.SigningClient;
import io.quorate.cli.transactions.SigningOptions;
import io.quorate.client.QuorateClient;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.ChainId;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code quorate decision commit}: ledger.md, Secret ballots. */
@Command(
        name = "commit",
        header = "Commit an instance's vote in a secret ballot.",
        description = "%nGenerates a nonce, saves it with the vote in a local file, and sends only the"
                + " commitment. The vote itself is sent by quorate decision reveal, after the commit deadline. Keep"
                + " the file: without the nonce the vote cannot be revealed and does not count.%n",
        sortOptions = false,
        footer = {
            "",
            "Example:",
            "  quorate decision commit --instance sensor-1 --decision budget --value-file vote.txt"
        })
final class CommitCommand extends ClientCommand<Changed> {
    @Mixin
    private final BallotOptions ballot = new BallotOptions();

    @Mixin
    private final BallotValue valueOption = new BallotValue();

    @Mixin
    private final SigningOptions signing = new SigningOptions();

    CommitCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected Changed execute(RpcClient client, Terminal terminal) throws InterruptedException {
        String value = valueOption.read(terminal);
        Optional<SigningClient> local = signing.client(client, terminal);
        ballot.complete(client, local);
        var _ = OperatorException.check(
                "", () -> QuorumCalls.vote(ballot.instance(), ballot.decision(), value, Optional.empty()));
        String decision = ballot.decision();
        String instance = ballot.instance();
        ChainId chain = local.isPresent() ? local.get().chain() : client.typed("chain.head", QuorateClient::chain);
        SecretBallot rules =
                local.isPresent() ? DecisionReads.ballot(local.get(), decision) : SecretBallot.ask(client, decision);
        BallotFile file = storeOrFind(rules, chain, ballot.directory(terminal), value);
        // ledger.md, Secret ballots: sends only the commitment, never the value or the nonce
        if (local.isPresent()) {
            SigningClient.Done done = local.get().perform(QuorumCalls.commit(instance, decision, file.commitment()));
            return DecisionReads.answer(local.get(), decision, done);
        }
        return client.call(
                "system.quorum.commit",
                Json.object()
                        .put("instanceId", instance)
                        .put("decision", decision)
                        .put("commitment", file.commitment().toHex()),
                Changed.class);
    }

    /** The saved ballot may already be on chain, and its nonce exists nowhere else. */
    private String renameHint(Path directory, ChainId chain) {
        return "rename " + BallotFile.file(directory, chain, ballot.decision(), ballot.instance())
                + ", and keep it: a commitment cannot be revealed without its file";
    }

    /** Stores the ballot before anything is sent, or returns the ballot of an earlier attempt. */
    private BallotFile storeOrFind(SecretBallot rules, ChainId chain, Path directory, String value) {
        Optional<BallotFile> earlier = BallotFile.find(directory, chain, ballot.decision(), ballot.instance());
        if (earlier.isPresent()) {
            if (!earlier.get().value().equals(value)) {
                throw OperatorException.failure(
                        "a ballot of " + ballot.instance() + " on " + Quoted.of(ballot.decision())
                                + " is already saved with a different value, and a commitment cannot be changed."
                                + " If it was never accepted, " + renameHint(directory, chain));
            }
        }
        if (earlier.isPresent()) {
            // The reveal uses the deadline in the file, so that must agree with the chain.
            if (!earlier.get().commitDeadlineMillis().equals(rules.commitDeadline())) {
                throw OperatorException.failure("the commit deadline of " + Quoted.of(ballot.decision()) + " is "
                        + SecretBallot.shown(rules.commitDeadline()) + " according to this node, but "
                        + SecretBallot.shown(earlier.get().commitDeadlineMillis())
                        + " in the saved ballot; nothing was sent. Either a node is faulty or the chain was"
                        + " recreated; in the latter case, " + renameHint(directory, chain));
            }
            return earlier.get();
        }
        if (!rules.status().equals("COMMITTING")) {
            throw OperatorException.failure((rules.status().equals("REVEALING") ? "TOO_LATE: " : "DECISION_CLOSED: ")
                    + Quoted.of(ballot.decision()) + " no longer accepts commitments: its status is " + rules.status());
        }
        BallotFile created = BallotFile.of(chain, ballot.decision(), ballot.instance(), value, rules.commitDeadline());
        created.store(directory);
        return created;
    }

    @Override
    protected void show(Changed answer, Terminal terminal) {
        RulesJson rules = answer.decision().opened().rules();
        terminal.show("committed in block " + answer.height() + ": commitment "
                + RpcClient.required(answer.decision().page().commitCount()) + " on " + Quoted.of(ballot.decision()));
        terminal.show("reveal it after "
                + Instant.ofEpochMilli(
                        RpcClient.required(rules.commitDeadlineMillis()).millis())
                + ": quorate decision reveal " + ballot.asOptions());
    }
}
