package io.quorate.apps.decisions.cli;

import io.quorate.api.json.Json;
import io.quorate.apps.decisions.client.DecisionAnswers.State;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.ConsistencyOptions;
import io.quorate.cli.rpc.NameHint;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.OperatorException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate decision show}. */
@Command(
        name = "show",
        header = "Show a decision's rules, votes, tally and result.",
        footer = {"", "Example:", "  quorate decision show upgrade-7"})
final class ShowDecisionCommand extends ClientCommand<State> {
    @Parameters(paramLabel = "TOPIC", description = "The decision's topic.")
    private String topic = "";

    @Option(
            names = "--offset",
            paramLabel = "N",
            defaultValue = "0",
            description = "Skip the first N votes, commitments and electors. At most 100 are listed at a time.")
    private int offset;

    @Mixin
    private final ConsistencyOptions consistency = new ConsistencyOptions();

    ShowDecisionCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected State execute(RpcClient client, Terminal terminal) throws InterruptedException {
        if (offset < 0) {
            throw OperatorException.usage("--offset " + offset + ": must not be negative");
        }
        State answer;
        try {
            answer = consistency
                    .forRead(client)
                    .call(
                            "system.get_state",
                            Json.object().put("decision", topic).put("offset", offset),
                            State.class);
        } catch (OperatorException e) {
            throw NameHint.isNotFound(e)
                    ? OperatorException.failure(e.getMessage() + NameHint.ofShared(client, topic), e)
                    : e;
        }
        ConsistencyOptions.warnIfStale(answer.asOf(), terminal);
        return answer;
    }

    @Override
    protected void show(State answer, Terminal terminal) {
        DecisionText.print(RpcClient.required(answer.decision()), terminal);
    }
}
