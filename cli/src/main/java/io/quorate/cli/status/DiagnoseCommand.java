package io.quorate.cli.status;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ConsensusAnswers.Health;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.OperatorException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate diagnose}: shows a node's findings. The node that answers may itself be stuck. */
@Command(
        name = "diagnose",
        header = "Show what is wrong with a node or its chain, and what to do.",
        description = {
            "",
            "Queries one node, which responds even if consensus has stalled. The exit status is 0 only"
                    + " if new blocks are being finalized. It is 1 otherwise, and also if the node is catching up,"
                    + " has a damaged database or an owner key beside it, or is a validator that is jailed, lacks its key, runs without"
                    + " --validator or has suspended signing. docs/reference/findings.md explains the codes. If"
                    + " no quorum is connected, the command waits several seconds for new blocks."
        },
        footer = {"", "Example:", "  quorate diagnose --rpc http://127.0.0.1:9945"})
public final class DiagnoseCommand implements Callable<Integer> {
    private static final long POLL_INTERVAL_MILLIS = 250;
    /** Longer than a node takes to report that no block becomes final, unless the block interval is long. */
    private static final int MAX_POLLS = 60;

    private final Terminal terminal;

    @Mixin
    private final ClientOptions node = new ClientOptions();

    public DiagnoseCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        RpcClient client = node.client();
        Diagnosis first = diagnose(client);
        Diagnosis diagnosis = first;
        for (int i = 0; i < MAX_POLLS && diagnosis.isUnclearSince(first); i++) {
            Thread.sleep(POLL_INTERVAL_MILLIS);
            diagnosis = diagnose(client);
        }
        if (diagnosis.finalizes() && diagnosis.isUnclearSince(first)) {
            throw OperatorException.failure("no quorum is connected to this node, and too few blocks arrived in "
                    + MAX_POLLS * POLL_INTERVAL_MILLIS / 1_000
                    + " s to tell whether the chain is live: retry after three block intervals; quorate status"
                    + " lists the missing validators");
        }
        ObjectNode all = Json.object();
        all.set("health", Json.of(diagnosis.health()));
        all.set("validators", Json.of(client.call("consensus.validators", Validators.class)));
        all.put("finalizes", diagnosis.finalizes()).put("advice", diagnosis.advice());
        if (!node.printed(all, terminal)) {
            diagnosis.lines().forEach(terminal::show);
        }
        return diagnosis.isHealthy() ? 0 : 1;
    }

    private static Diagnosis diagnose(RpcClient client) throws InterruptedException {
        return new Diagnosis(client.call("consensus.health", Health.class));
    }
}
