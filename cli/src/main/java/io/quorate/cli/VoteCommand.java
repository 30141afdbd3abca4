package io.quorate.cli;

import io.quorate.ledger.quorum.QuorumOperation;
import io.quorate.ledger.quorum.QuorumResult;
import static io.quorate.cli.CliJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.text.Quoted;
import io.quorate.node.config.OperatorException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate vote}. */
@Command(
        name = "vote",
        header = "Cast an instance's vote on a decision.",
        description = "%nThe first vote opens the decision. The node signs with the key it made for the instance;"
                + " with --key you do.%n",
        sortOptions = false,
        footer = {"", "Example:", "  quorate vote --instance sensor-1 --decision upgrade-7 --value yes"})
final class VoteCommand extends ClientCommand {
    @Option(names = "--instance", required = true, paramLabel = "INSTANCE", description = "Who votes; registered.")
    private String instance = "";

    @Option(names = "--decision", required = true, paramLabel = "TOPIC", description = "What is decided.")
    private String decision = "";

    @Option(names = "--value", required = true, paramLabel = "VALUE", description = "What the instance votes for.")
    private String value = "";

    @Option(
            names = "--total-instances",
            paramLabel = "N",
            description = "How many may vote; the first vote fixes it, with 3 if not given.")
    private Optional<Integer> total = Optional.empty();

    @Mixin
    private final SigningOptions signing = new SigningOptions();

    VoteCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    JsonNode ask(RpcClient client, Terminal terminal) throws InterruptedException {
        Optional<AccountClient> account = signing.account(client, terminal);
        if (account.isPresent()) {
            return voted(account.get()
                    .perform(OperatorException.check(
                            "", () -> new QuorumOperation.CastVote(instance, decision, value, total))));
        }
        ObjectNode parameters = CliJson.object()
                .put("instanceId", instance)
                .put("decision", decision)
                .put("value", value);
        total.ifPresent(number -> parameters.put("totalInstances", number));
        JsonNode result = client.call("system.quorum.vote", parameters);
        if (!result.path("voted").asBoolean()) {
            throw OperatorException.failure(
                    "the vote was not cast: " + result.path("reason").asText("no reason given"));
        }
        return result;
    }

    /** The result in the format of {@code system.quorum.vote}. */
    private static JsonNode voted(AccountClient.Done done) {
        QuorumResult.Voted result = done.result(QuorumResult.Voted.class);
        ObjectNode answer = CliJson.object()
                .put("voted", true)
                .put("quorumReached", result.quorumReached())
                .put("voteCount", result.voteCount())
                .put("quorum", result.quorum())
                .put("height", done.height())
                .put("txId", done.id().toString());
        result.finalDecision().ifPresent(decided -> answer.put("finalDecision", decided));
        result.closedWithoutResult().ifPresent(status -> answer.put("closed", status.name()));
        return answer;
    }

    @Override
    void show(JsonNode answer, Terminal terminal) {
        terminal.show("voted in block " + text(answer, "height") + ": vote "
                + text(answer, "voteCount") + " on " + Quoted.of(decision) + "; "
                + (answer.hasNonNull("finalDecision")
                        ? "decided: " + Quoted.of(text(answer, "finalDecision"))
                        : answer.hasNonNull("closed")
                                ? "closed without a result: " + text(answer, "closed")
                                : "not decided yet"));
    }
}
