package io.quorate.cli.transactions;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.KvAnswers;
import io.quorate.api.rpc.KvAnswers.ChangePage;
import io.quorate.api.text.Quoted;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.Following;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.RpcErrorException;
import io.quorate.node.errors.OperatorException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate kv watch}. */
@Command(
        name = "watch",
        header = "Print the changes of the keys that begin with a prefix, in order.",
        description = "%nEach line has the height, put or delete, and the key. A terminal and --json also get the"
                + " value. After an outage, the command continues where it was. The changes are not proven: the node"
                + " could alter or omit them.%n",
        sortOptions = false,
        footer = {"", "Examples:", "  quorate kv watch acme/", "  quorate kv watch acme/ --from 120 --json"})
final class KvWatchCommand implements Callable<Integer> {
    /** The node waits for blocks. This only keeps one that does not from causing a busy loop. */
    private static final Duration PAUSE = Duration.ofMillis(10);

    private final Terminal terminal;

    @Parameters(arity = "0..1", paramLabel = "PREFIX", description = KvListCommand.PREFIX)
    private String prefix = "";

    @Option(
            names = "--from",
            paramLabel = "HEIGHT",
            description = "The first block, as kv list names it. Default: the next one.")
    private Optional<Long> from = Optional.empty();

    @Option(names = "--limit", paramLabel = "N", description = "Stop after this many changes. Default: never stop.")
    private long left = Long.MAX_VALUE;

    @Mixin
    private final ClientOptions node = new ClientOptions();

    KvWatchCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (left < 1 || from.orElse(1L) < 1) {
            throw OperatorException.usage((left < 1 ? "--limit" : "--from") + " must be positive");
        }
        RpcClient client = node.client();
        // Fixes the member of a short prefix, which another node would complete differently.
        ChangePage now = client.call("kv.watch", Json.object().put("prefix", prefix), ChangePage.class);
        long first = from.orElse(now.nextHeight().number());
        terminal.messages().show("watching " + Quoted.of(now.prefix()) + " from block " + first + ", not proven");
        ObjectNode position = Json.object().put("prefix", now.prefix()).put("fromHeight", first);
        Following.run(client, terminal, PAUSE, () -> left <= 0, () -> advance(client, position));
        return 0;
    }

    private void advance(RpcClient client, ObjectNode position)
            throws RpcErrorException, IOException, InterruptedException {
        ChangePage page;
        try {
            page = client.tryCall(
                    "kv.watch", position.put("limit", Math.min(left, KvAnswers.MAX_PAGE)), ChangePage.class);
        } catch (RpcErrorException e) {
            if (e.code() == ErrorCode.NOT_FOUND.number()) {
                throw OperatorException.failure("kv.watch: " + e.getMessage() + "; or start again with kv list", e);
            }
            var _ = client.reasonToRetry(e); // ends the command if waiting cannot help
            throw e;
        }
        terminal.print(page.changes().stream()
                .map(change -> node.isJson()
                        ? Json.printable(Json.of(change))
                        : change.height()
                                + (change.deleted() ? " delete " : " put ")
                                + KvListCommand.line(change.key(), change.valueHex(), terminal)));
        left -= page.changes().size();
        position.put("fromHeight", page.nextHeight().number()).put("fromIndex", page.nextIndex());
    }
}
