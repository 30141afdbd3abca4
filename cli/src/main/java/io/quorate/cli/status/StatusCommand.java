package io.quorate.cli.status;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.BuiltInAnswers.State;
import io.quorate.api.rpc.ConsensusAnswers.ConsensusReport;
import io.quorate.api.rpc.ConsensusAnswers.Health;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.api.rpc.GovernanceAnswers.Upgrades;
import io.quorate.api.rpc.NodeAnswers.Peers;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.Consistency;
import io.quorate.client.RpcErrorException;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code quorate status}: shows the state of a node and its chain. */
@Command(
        name = "status",
        header = "Show a node's status: height, view, peers and validators.",
        footer = {"", "Example:", "  quorate status --rpc http://127.0.0.1:9945"})
public final class StatusCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private final ClientOptions node = new ClientOptions();

    public StatusCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        RpcClient client = node.client();
        StatusText.Answers all = new StatusText.Answers(
                client.call("consensus.state", ConsensusReport.class),
                client.call("consensus.health", Health.class),
                client.call("consensus.validators", Validators.class),
                client.call("net.peers", Peers.class),
                read(client, "system.get_state", Json.object().put("limit", 5), State.class)
                        .flatMap(State::summary),
                read(client, "chain.upgrade", Json.object(), Upgrades.class).flatMap(Upgrades::upgrade));
        if (!node.printed(all, terminal)) {
            new StatusText(client.shown(), all).lines().forEach(terminal::show);
        }
        return 0;
    }

    /** Empty if the node cannot read its state, as when its disk hangs. The rest of the status is needed most then. */
    private static <T extends Record> Optional<T> read(
            RpcClient client, String method, ObjectNode parameters, Class<T> type) throws InterruptedException {
        try {
            return Optional.of(client.with(Consistency.STALE).tryCall(method, parameters, type));
        } catch (RpcErrorException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw client.unreachable(e);
        }
    }
}
