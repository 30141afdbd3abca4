package io.quorate.cli.blocks;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.HistoryJson;
import io.quorate.api.rpc.HistoryJson.PendingPage;
import io.quorate.api.rpc.HistoryJson.TransactionPage;
import io.quorate.api.rpc.HistoryJson.TransactionSummary;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.OperatorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate tx list}: the final transactions in a range of heights, or the pending ones. */
@Command(
        name = "list",
        header = "List final or pending transactions, as the node reports them.",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate tx list",
            "  quorate tx list --from 100 --to 200 --member alice --module kv",
            "  quorate tx list --pending"
        })
public final class ListTransactionsCommand implements Callable<Integer> {

    /** After this many calls the command prints its cursor, so that a search of a long chain ends. */
    private static final int MAX_CALLS = 200;

    private final Terminal terminal;

    @Option(
            names = "--from",
            paramLabel = "HEIGHT",
            description = "The lowest height. With it the oldest transaction comes first, and without it the newest.")
    private Optional<Long> from = Optional.empty();

    @Option(names = "--to", paramLabel = "HEIGHT", description = "The highest height. Default: the newest.")
    private Optional<Long> to = Optional.empty();

    @Option(names = "--member", paramLabel = "NAME", description = "Only those that a key of this member signed.")
    private Optional<String> member = Optional.empty();

    @Option(names = "--module", paramLabel = "NAME", description = "Only those that call this module.")
    private Optional<String> module = Optional.empty();

    @Option(names = "--limit", paramLabel = "N", description = "How many to list. Default: 20.")
    private int limit = 20;

    @Option(names = "--cursor", paramLabel = "CURSOR", description = "Continue where the same command has stopped.")
    private Optional<String> cursor = Optional.empty();

    @Option(names = "--pending", description = "List up to 100 transactions of the node's mempool, oldest first.")
    private boolean pending;

    @Mixin
    private final ClientOptions node = new ClientOptions();

    public ListTransactionsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (limit < 1) {
            throw OperatorException.usage("--limit " + limit + ": must be at least 1");
        }
        if (pending && (from.isPresent() || to.isPresent() || cursor.isPresent())) {
            throw OperatorException.usage("pending transactions have no height: omit --from, --to and --cursor");
        }
        if (from.isPresent() && to.isPresent() && from.get() > to.get()) {
            throw OperatorException.usage("--from " + from.get() + ": must not be above --to");
        }
        if (pending) {
            PendingPage page = node.client().call("tx.pending", filter(limit), PendingPage.class);
            if (!node.printed(page, terminal)) {
                show(page);
            }
        } else {
            TransactionPage page = search(node.client());
            if (!node.printed(page, terminal)) {
                show(page);
            }
        }
        return 0;
    }

    private ObjectNode filter(int wanted) {
        ObjectNode parameters = Json.object().put("limit", Math.min(wanted, HistoryJson.MAX_LISTED));
        member.ifPresent(name -> parameters.put("member", name));
        module.ifPresent(name -> parameters.put("module", name));
        return parameters;
    }

    private TransactionPage search(RpcClient client) throws InterruptedException {
        List<TransactionSummary> found = new ArrayList<>();
        Optional<String> next = cursor;
        for (int calls = 1; ; calls++) {
            ObjectNode parameters = filter(limit - found.size()).put("newestFirst", from.isEmpty());
            from.ifPresent(number -> parameters.put(
                    "fromHeight", BlockCommand.height("--from", number).number()));
            to.ifPresent(number -> parameters.put(
                    "toHeight", BlockCommand.height("--to", number).number()));
            next.ifPresent(text -> parameters.put("cursor", text));
            TransactionPage page = client.call("tx.list", parameters, TransactionPage.class);
            found.addAll(page.transactions());
            next = page.next();
            if (next.isEmpty() || found.size() >= limit || calls == MAX_CALLS) {
                return new TransactionPage(found, next, page.oldestHeight());
            }
        }
    }

    private void show(TransactionPage page) {
        for (TransactionSummary transaction : page.transactions()) {
            terminal.print("block " + transaction.height() + "  " + TransactionText.row(transaction));
            transaction.slashed().forEach(penalty -> terminal.print("  slashed " + TransactionText.penalty(penalty)));
        }
        if (page.transactions().isEmpty()) {
            terminal.print("no transactions found");
        }
        if (page.next().isPresent()) {
            terminal.show("the range goes on: repeat the command with --cursor "
                    + page.next().get());
        } else if (from.isEmpty() && page.oldestHeight().number() > 1) {
            terminal.print("the blocks below " + page.oldestHeight() + " were pruned: an archive node has them");
        }
    }

    private void show(PendingPage page) {
        page.transactions().forEach(one -> terminal.print(TransactionText.row(one.origin(), one.modules())));
        terminal.print(
                page.total() == 0
                        ? "no transactions are pending at this node"
                        : "listed " + page.transactions().size() + " of " + page.total() + " pending at this node");
    }
}
