package io.quorate.cli.status;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.ConsensusAnswers.Health;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.config.OperatorException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code quorate diagnose}: explains why a network does not finalize. The node that answers may itself be stuck. */
@Command(
        name = "diagnose",
        header = "Tell why no block becomes final: what is waited for, who is missing, what to do.",
        description = {
            "",
            "Asks one node, which answers however stuck it is. The exit status is 0 only if new blocks become final, and"
                    + " else 1, also while the node catches up on old ones, has a damaged database, or is a validator that lacks its key or has fallen silent. If no quorum is connected, it waits some seconds to see whether blocks still come."
        },
        footer = {"", "Example:", "  quorate diagnose --rpc http://127.0.0.1:9945"})
public final class DiagnoseCommand implements Callable<Integer> {
    private static final long PAUSE_MILLIS = 250;
    /** Longer than a node takes to report that no block becomes final, unless the block interval is long. */
    private static final int MAX_PAUSES = 60;

    private final Terminal terminal;

    @Mixin
    private final ClientOptions node = new ClientOptions();

    public DiagnoseCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        RpcClient client = node.client();
        Diagnosis first = ask(client);
        Diagnosis diagnosis = first;
        for (int i = 0; i < MAX_PAUSES && diagnosis.isUnclearSince(first); i++) {
            Thread.sleep(PAUSE_MILLIS);
            diagnosis = ask(client);
        }
        if (diagnosis.finalizes() && diagnosis.isUnclearSince(first)) {
            throw OperatorException.failure("no quorum is connected to this node, and too few blocks came in "
                    + MAX_PAUSES * PAUSE_MILLIS / 1_000 + " s to tell whether the chain goes on: ask again after three"
                    + " block intervals; quorate status names who is missing");
        }
        ObjectNode all = Json.object();
        all.set("health", Json.of(diagnosis.health()));
        all.set("validators", Json.of(diagnosis.set()));
        all.put("finalizes", diagnosis.finalizes()).put("advice", diagnosis.advice());
        if (!node.printed(all, terminal)) {
            diagnosis.lines().forEach(terminal::show);
        }
        return diagnosis.isHealthy() ? 0 : 1;
    }

    private static Diagnosis ask(RpcClient client) throws InterruptedException {
        return new Diagnosis(
                client.call("consensus.health", Health.class), client.call("consensus.validators", Validators.class));
    }
}
