package io.quorate.apps.decisions.cli;

import io.quorate.api.json.Json;
import io.quorate.api.text.Quoted;
import io.quorate.apps.decisions.client.DecisionAnswers.Changed;
import io.quorate.apps.decisions.client.DecisionJson;
import io.quorate.chain.module.Names;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.cli.transactions.SigningClient;
import io.quorate.cli.transactions.SigningOptions;
import io.quorate.client.QuorateClient;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.node.config.Chains;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate decision reveal}: ledger.md, Secret ballots. */
@Command(
        name = "reveal",
        header = "Reveal an instance's committed vote in a secret ballot.",
        description = "%nReads the vote and its nonce from the file that quorate decision commit wrote. Sends nothing"
                + " before the commit deadline has passed both in block time and on the local clock.%n",
        sortOptions = false,
        footer = {"", "Example:", "  quorate decision reveal --instance sensor-1 --decision budget"})
final class RevealCommand extends ClientCommand<Changed> {
    @Mixin
    private final BallotOptions ballot = new BallotOptions();

    @Mixin
    private final SigningOptions signing = new SigningOptions();

    @Option(
            names = "--old-chain",
            paramLabel = "FILE",
            description = "The old genesis file, if the chain was restarted after the commitment.")
    private Optional<String> oldChain = Optional.empty();

    RevealCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected Changed execute(RpcClient client, Terminal terminal) throws InterruptedException {
        Optional<SigningClient> local = signing.client(client, terminal);
        ballot.complete(client, local);
        var _ = OperatorException.check("", () -> Names.requireFull("an instance id", ballot.instance()));
        ChainId chain =
                local.isPresent() ? local.get().chain() : client.typed("system.get_state", QuorateClient::chain);
        Path directory = ballot.directory(terminal);
        ChainId committedOn = oldChain.map(file -> Chains.load(file).chain()).orElse(chain);
        BallotFile ballotFile = BallotFile.find(directory, committedOn, ballot.decision(), ballot.instance())
                .orElseThrow(() -> OperatorException.failure("NO_COMMITMENT: no ballot of " + ballot.instance()
                        + " on \"" + ballot.decision() + "\" found in " + directory
                        + ": use the machine and --ballots directory of quorate decision commit, and pass"
                        + " --old-chain after a chain restart; a vote cannot be revealed without its nonce"));
        requireCommitsEnded(
                ballotFile,
                local.isPresent()
                        ? DecisionReads.ballot(local.get(), ballot.decision())
                        : SecretBallot.ask(client, ballot.decision()));
        if (local.isPresent()) {
            SigningClient.Done done = local.get()
                    .perform(QuorumCalls.reveal(
                            ballotFile.instance(), ballotFile.decision(), ballotFile.value(), ballotFile.nonce()));
            return DecisionReads.answer(local.get(), ballot.decision(), done);
        }
        return client.call(
                "system.quorum.reveal",
                Json.object()
                        .put("instanceId", ballotFile.instance())
                        .put("decision", ballotFile.decision())
                        .put("value", ballotFile.value())
                        .put(
                                "nonce",
                                HexFormat.of().formatHex(ballotFile.nonce().toBytes())),
                Changed.class);
    }

    /**
     * A vote that is sent too early may become public while others can still commit. No node is trusted with it before
     * the deadline.
     */
    private static void requireCommitsEnded(BallotFile ballotFile, SecretBallot state) {
        if (state.commitDeadline().isAfter(state.chainTime())) {
            throw tooEarly(state.commitDeadline(), state.chainTime().millis());
        }
        // Uses the deadline from the file, so that a node cannot obtain the vote early by reporting another one.
        long clock = System.currentTimeMillis();
        if (ballotFile.commitDeadlineMillis().millis() > clock) {
            throw tooEarly(ballotFile.commitDeadlineMillis(), clock);
        }
    }

    private static OperatorException tooEarly(BlockTime deadline, long now) {
        return OperatorException.failure(
                "TOO_EARLY: the commit phase is open for another " + SecretBallot.timeLeft(deadline, now) + ", until "
                        + SecretBallot.shown(deadline) + "; nothing was sent");
    }

    @Override
    protected void show(Changed answer, Terminal terminal) {
        DecisionJson decision = answer.decision();
        terminal.show("revealed in block " + answer.height() + ": vote "
                + decision.opened().voteCount() + " of "
                + RpcClient.required(decision.page().commitCount()) + " commitments on " + Quoted.of(ballot.decision())
                + "; "
                + (decision.ended().result().isPresent()
                        ? "decided: " + Quoted.of(decision.ended().result().orElseThrow())
                        : decision.opened().status() == Decision.Status.REVEALING
                                ? "not decided yet"
                                : "closed: " + decision.opened().status()));
    }
}
