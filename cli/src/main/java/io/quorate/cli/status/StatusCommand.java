package io.quorate.cli.status;

import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.OperatorException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate status}: shows the state of a node and its chain. */
@Command(
        name = "status",
        header = "Show a node's status: height, view, peers and validators.",
        footer = {"", "Example:", "  quorate status --watch --rpc http://127.0.0.1:9945"})
public final class StatusCommand implements Callable<Integer> {
    private final Terminal terminal;
    private final List<LedgerSource> sources;

    @Mixin
    private final ClientOptions node = new ClientOptions();

    @Option(
            names = "--watch",
            description =
                    "Redraw every second, with the block rate, until Ctrl-C. If the output is not a terminal, print"
                            + " one line every ten seconds.")
    private boolean watch;

    public StatusCommand(Terminal terminal, List<LedgerSource> sources) {
        this.sources = sources;
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        RpcClient client = node.client();
        if (watch && node.isJson()) {
            throw OperatorException.usage("--watch cannot be combined with --json");
        }
        // Also with --watch, so that a wrong address is an error and is not retried for ever.
        StatusText status = client.typed("status", _ -> StatusText.of(client, sources));
        if (watch) {
            new LiveStatus(terminal, client, sources).run(() -> true);
        } else if (!node.printed(status.all(), terminal)) {
            status.lines().forEach(terminal::show);
        }
        return 0;
    }
}
