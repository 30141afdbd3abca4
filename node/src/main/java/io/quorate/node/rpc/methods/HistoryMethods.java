package io.quorate.node.rpc.methods;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.module.ModuleNames;
import io.quorate.api.receipt.CallDecoder;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.HistoryJson;
import io.quorate.api.rpc.HistoryJson.PendingPage;
import io.quorate.api.rpc.HistoryJson.PendingTransaction;
import io.quorate.api.rpc.HistoryJson.TransactionDetails;
import io.quorate.api.rpc.HistoryJson.TransactionPage;
import io.quorate.api.rpc.HistoryJson.TransactionSummary;
import io.quorate.api.text.Quoted;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Operation;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.runtime.NodeService;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The methods that show what transactions contain: {@code tx.inspect}, {@code tx.list} and {@code tx.pending}. */
final class HistoryMethods {

    private static final String MEMBER = "only those that a key of this member signed";
    private static final String MODULE = "only those that call this module";
    private static final String LIMIT = "how many to list, at most " + HistoryJson.MAX_LISTED;

    private final NodeService node;
    private final List<TransactionGate> gates;

    HistoryMethods(NodeService node, List<TransactionGate> gates) {
        this.node = node;
        this.gates = gates;
    }

    @RpcFunction(value = "tx.inspect", errors = ErrorCode.NOT_FOUND, scope = Scope.READ)
    @Doc("A final transaction with its sender, its decoded calls and their results. Nothing in it is proven.")
    TransactionDetails inspect(
            @Doc("the transaction's id") TransactionId id,
            @Doc("whether to include the signed bytes") @Values(fallback = "false") boolean signedBytes,
            @Doc(
                            "whether bytes that are text appear as text in the calls, and other bytes as an object with the member hex")
                    @Values(fallback = "false")
                    boolean text)
            throws RpcException {
        FinalTransaction found = node.find(id)
                .orElseThrow(() -> RpcError.of(
                                ErrorCode.NOT_FOUND,
                                "transaction " + id + " is in no final block from height " + node.oldestKept()
                                        + ": tx.get gives its status")
                        .with("txId", id.toString())
                        .asException());
        Transaction transaction = found.block().transactions().get(found.index());
        TransactionSummary summary = new TransactionSummaries(node).of(found);
        if (TransactionGate.withholds(gates, transaction, found.result())) {
            return new TransactionDetails(summary, List.of(), true, Optional.empty());
        }
        return new TransactionDetails(
                summary,
                new CallDecoder(node.chain().schemas(), text).decode(transaction, found.result()),
                false,
                signedBytes ? Optional.of(Bytes.of(transaction.bytes())) : Optional.empty());
    }

    @RpcFunction(value = "tx.list", errors = ErrorCode.NOT_FOUND, scope = Scope.READ)
    @Doc("The final transactions in a range of heights. One call reads at most " + TransactionScan.MAX_BLOCKS
            + " blocks, and fewer if they are large: repeat it with the cursor until it returns none.")
    TransactionPage list(
            @Doc("the lowest height; by default the oldest that the node has") @Values(min = 0)
                    Optional<Height> fromHeight,
            @Doc("the highest height; by default the newest") @Values(min = 0) Optional<Height> toHeight,
            @Doc(MEMBER) @Values(min = 1, max = 64) Optional<String> member,
            @Doc(MODULE) @Values(min = 1, max = 64) Optional<String> module,
            @Doc("whether to begin at the end of the range") @Values(fallback = "false") boolean newestFirst,
            @Doc("next of the previous call, which had the same range and order") @Values(max = 64)
                    Optional<String> cursor,
            @Doc(LIMIT) @Values(min = 1, max = HistoryJson.MAX_LISTED, fallback = "" + HistoryJson.MAX_LISTED)
                    int limit)
            throws RpcException {
        if (fromHeight.isPresent() && toHeight.isPresent() && fromHeight.get().isAfter(toHeight.get())) {
            throw Arguments.invalid("fromHeight", "must not be above \"toHeight\"");
        }
        Optional<TransactionScan.Cursor> given =
                Arguments.valid("cursor", () -> cursor.map(TransactionScan.Cursor::parse));
        long head = node.durable().number();
        long oldest = node.oldestKept().number();
        long to = Math.min(head, toHeight.map(Height::number).orElse(head));
        long from = fromHeight.map(Height::number).orElse(Math.min(oldest, to));
        TransactionScan.Cursor start = given.orElse(new TransactionScan.Cursor(newestFirst ? to : from, 0));
        if (fromHeight.isEmpty()) {
            // If pruning has overtaken the cursor, the caller must get an error and not the end of the list.
            from = Math.min(from, start.height());
        }
        if (given.isPresent() && (start.height() < from || start.height() > to)) {
            throw Arguments.invalid("cursor", "is outside the range, or above this node's newest block");
        }
        TransactionSummaries summaries = new TransactionSummaries(node);
        return new TransactionScan(node, summaries, filter(summaries, member, module), newestFirst)
                .page(start, newestFirst ? from : to, limit);
    }

    @RpcFunction(value = "tx.pending", scope = Scope.READ)
    @Doc("The transactions in this node's mempool, of which it searches the oldest 1,000. Their calls and lengths are"
            + " not shown, because they may disclose a secret early.")
    PendingPage pending(
            @Doc(MEMBER) @Values(min = 1, max = 64) Optional<String> member,
            @Doc(MODULE) @Values(min = 1, max = 64) Optional<String> module,
            @Doc(LIMIT) @Values(min = 1, max = HistoryJson.MAX_LISTED, fallback = "" + HistoryJson.MAX_LISTED)
                    int limit)
            throws RpcException {
        TransactionSummaries summaries = new TransactionSummaries(node);
        List<Transaction> oldest = node.pending();
        return new PendingPage(
                oldest.stream()
                        .filter(filter(summaries, member, module))
                        .limit(limit)
                        .map(transaction -> new PendingTransaction(
                                summaries.origin(transaction), node.chain().modulesCalledBy(transaction)))
                        .toList(),
                Math.max(oldest.size(), node.consensus().pendingTransactions()));
    }

    /** Refuses unknown names, since a search for a misspelt one would read the whole chain and find nothing. */
    private Predicate<Transaction> filter(
            TransactionSummaries summaries, Optional<String> member, Optional<String> module) throws RpcException {
        Predicate<Transaction> filter = transaction -> true;
        if (module.isPresent()) {
            String name = Arguments.valid(
                            "module", () -> ModuleNames.require(node.chain().schemas(), module.orElseThrow()))
                    .name();
            filter = transaction -> transaction.operations().stream().anyMatch(call -> Operation.isFor(name, call));
        }
        if (member.isPresent()) {
            if (node.blocks()
                    .read(state -> new Members(state).find(member.orElseThrow()))
                    .isEmpty()) {
                throw Arguments.invalid("member", "is invalid: the chain has no member " + Quoted.of(member.get()));
            }
            filter = filter.and(transaction -> summaries.member(transaction).equals(member));
        }
        return filter;
    }
}
