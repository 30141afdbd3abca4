package io.quorate.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
        header = "Show a node on one screen: height, view, peers, validators.",
        footer = {"", "Example:", "  quorate status --rpc http://127.0.0.1:9945"})
final class StatusCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private final ClientOptions node = new ClientOptions();

    StatusCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        RpcClient client = node.client();
        ObjectNode all = CliJson.object();
        all.set("consensus", client.call("consensus.state"));
        all.set("health", client.call("consensus.health"));
        all.set("validators", client.call("consensus.validators"));
        all.set("network", client.call("net.peers"));
        summary(client).ifPresent(summary -> all.set("summary", summary));
        if (!node.printed(all, terminal)) {
            new StatusText(client.shown(), all).lines().forEach(terminal::show);
        }
        return 0;
    }

    /** Empty if the node cannot read its state, as when its disk hangs. The rest of the status is needed most then. */
    private static Optional<JsonNode> summary(RpcClient client) throws InterruptedException {
        try {
            return Optional.of(client.with(Consistency.STALE)
                    .tryCall("system.get_state", CliJson.object().put("limit", 5))
                    .path("summary"));
        } catch (RpcErrorException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw client.unreachable(e);
        }
    }
}
