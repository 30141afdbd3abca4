package io.quorate.cli.transactions;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.KvAnswers;
import io.quorate.api.rpc.KvAnswers.KeyPage;
import io.quorate.api.text.Quoted;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.ConsistencyOptions;
import io.quorate.cli.rpc.NameHint;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.DataStreams;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.Consistency;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate kv list}. */
@Command(
        name = "list",
        header = "List the keys that begin with a prefix.",
        description = "%nPrints one key on each line, and on a terminal also its value. With --json, each line is a"
                + " page with the values and its height. The list is not proven: the node could alter or omit keys.%n",
        sortOptions = false,
        footer = {"", "Examples:", "  quorate kv list acme/", "  quorate kv list acme/ --limit 20 --after acme/colour"})
final class KvListCommand implements Callable<Integer> {
    static final String PREFIX = "MEMBER/TEXT, or TEXT for the node's member. Default: the keys of all members.";

    private final Terminal terminal;

    @Parameters(arity = "0..1", paramLabel = "PREFIX", description = PREFIX)
    private String prefix = "";

    @Option(names = "--limit", paramLabel = "N", description = "Stop after this many keys. Default: list all.")
    private long limit = Long.MAX_VALUE;

    @Option(names = "--after", paramLabel = "KEY", description = "Begin after this full key.")
    private Optional<String> after = Optional.empty();

    @Mixin
    private final ClientOptions node = new ClientOptions();

    @Mixin
    private final ConsistencyOptions consistency = new ConsistencyOptions();

    KvListCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (limit < 1) {
            throw OperatorException.usage("--limit " + limit + ": must be positive");
        }
        RpcClient client = consistency.forRead(node.client());
        KeyPage page = printPage(client, prefix, after, limit);
        Height first = page.asOf().height();
        long count = page.entries().size();
        // The connection remembers the first page's height, so one linearizable read is enough.
        RpcClient rest = consistency.level() == Consistency.STALE ? client : client.with(Consistency.BOUNDED);
        while (page.next().isPresent() && !page.entries().isEmpty() && count < limit) {
            // After a failover, a short prefix would mean another member's keys.
            page = printPage(rest, page.prefix(), page.next(), limit - count);
            first = first.isAfter(page.asOf().height()) ? page.asOf().height() : first;
            count += page.entries().size();
        }
        Height last = page.asOf().height();
        ConsistencyOptions.warnIfStale(page.asOf(), terminal);
        if (count == 0 && !prefix.isEmpty() && after.isEmpty()) {
            terminal.messages().show("no key begins with " + Quoted.of(page.prefix()) + NameHint.of(client, prefix));
        }
        terminal.messages()
                .show("listed " + Quoted.of(page.prefix()) + " as of "
                        + (first.equals(last) ? "block " : "blocks " + first + " to ") + last
                        + ", not proven; for later changes, use kv watch --from " + first.next());
        page.next().ifPresent(key -> terminal.messages().show("continue with --after " + Quoted.whole(key)));
        return 0;
    }

    private KeyPage printPage(RpcClient client, String of, Optional<String> cursor, long most)
            throws InterruptedException {
        ObjectNode parameters = Json.object().put("prefix", of).put("limit", Math.min(most, KvAnswers.MAX_PAGE));
        cursor.ifPresent(key -> parameters.put("after", key));
        KeyPage page = client.call("kv.list", parameters, KeyPage.class);
        if (node.isJson()) {
            terminal.print(Json.printable(Json.of(page)));
        } else {
            terminal.print(
                    page.entries().stream().map(entry -> line(entry.key(), Optional.of(entry.valueHex()), terminal)));
        }
        return page;
    }

    /** A value may have line breaks, so only a terminal, where it is escaped, gets it beside its key. */
    static String line(String key, Optional<Bytes> value, Terminal terminal) {
        if (key.chars().anyMatch(Character::isISOControl)) {
            throw OperatorException.failure("the node sent the invalid key " + Quoted.of(key) + ": try another node");
        }
        return terminal.interactive()
                ? DataStreams.escaped(Bytes.ofText(key))
                        + value.map(bytes -> "\t" + DataStreams.escaped(bytes)).orElse("")
                : key;
    }
}
