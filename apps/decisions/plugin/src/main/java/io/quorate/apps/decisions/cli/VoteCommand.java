package io.quorate.apps.decisions.cli;

import io.quorate.api.json.Json;
import io.quorate.api.text.Quoted;
import io.quorate.apps.decisions.client.DecisionAnswers.Voted;
import io.quorate.cli.rpc.CallerNamespace;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.cli.transactions.SigningClient;
import io.quorate.cli.transactions.SigningOptions;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.decisions.execution.QuorumModule;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.node.errors.OperatorException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate vote}. */
@Command(
        name = "vote",
        header = "Cast an instance's vote on a decision.",
        description = "%nThe first vote opens the decision, if the instance may write its topic. An instance name"
                + " without a slash is completed with your member's name. The node signs with the key it"
                + " generated for the instance;"
                + " use --key-file to sign locally.%n",
        sortOptions = false,
        footer = {"", "Example:", "  quorate vote --instance sensor-1 --decision upgrade-7 --value yes"})
public final class VoteCommand extends ClientCommand<Voted> {
    @Option(
            names = "--instance",
            required = true,
            paramLabel = "INSTANCE",
            description = "The registered instance that votes.")
    private String instance = "";

    @Option(names = "--decision", required = true, paramLabel = "TOPIC", description = "The decision's topic.")
    private String decision = "";

    @Option(names = "--value", required = true, paramLabel = "VALUE", description = "The value to vote for.")
    private String value = "";

    @Option(
            names = "--total-instances",
            paramLabel = "N",
            description = "Size of the electorate, fixed by the first vote. Default: 3.")
    private Optional<Integer> total = Optional.empty();

    @Mixin
    private final SigningOptions signing = new SigningOptions();

    public VoteCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected Voted execute(RpcClient client, Terminal terminal) throws InterruptedException {
        Optional<SigningClient> local = signing.client(client, terminal);
        if (local.isPresent()) {
            CallerNamespace own = local.get().namespace();
            return voted(local.get()
                    .perform(OperatorException.check(
                            "",
                            () -> QuorumCalls.vote(
                                    own.complete(instance), own.completeShared(decision), value, total))));
        }
        ObjectNode parameters = Json.object()
                .put("instanceId", instance)
                .put("decision", decision)
                .put("value", value);
        total.ifPresent(number -> parameters.put("totalInstances", number));
        Voted result = client.call("system.quorum.vote", parameters, Voted.class);
        if (!result.voted()) {
            throw OperatorException.failure(
                    "the vote was not cast: " + result.reason().orElse("no reason given"));
        }
        return result;
    }

    /** The result in the format of {@code system.quorum.vote}. */
    private static Voted voted(SigningClient.Done done) {
        QuorumProto.Result result = done.result(
                QuorumModule.SCHEMA,
                found -> found.hasVoted() && found.getVoted().getStatus() != QuorumProto.Status.UNRECOGNIZED);
        return Voted.of(result.getVoted(), done.height(), done.id());
    }

    @Override
    protected void show(Voted answer, Terminal terminal) {
        terminal.show("voted in block " + RpcClient.required(answer.height()) + ": vote "
                + answer.voteCount() + " on " + Quoted.of(decision) + "; "
                + (answer.finalDecision().isPresent()
                        ? "decided: " + Quoted.of(answer.finalDecision().orElseThrow())
                        : answer.closed().isPresent()
                                ? "closed without a result: " + answer.closed().orElseThrow()
                                : "not decided yet"));
    }
}
