package io.quorate.node.rpc.methods;

import io.quorate.ledger.Failure;
import io.quorate.ledger.state.Bytes;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.Doc;
import io.quorate.node.rpc.ErrorCode;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.Values;
import io.quorate.node.runtime.NodeService;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.node.runtime.core.StrangerPace;
import io.quorate.node.transport.Origin;
import io.quorate.protocol.port.Application.Refusal;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The methods {@code tx.*}: submit transactions signed by clients, and query the status of any transaction. */
final class TransactionMethods {
    /** Maximum time that a call waits for a transaction to become final. */
    private static final long MAX_WAIT_MILLIS = 60_000;

    private static final String ID = "the transaction's id";

    private final NodeService node;
    private final TransactionSubmitter submitter;

    private final Duration timeout;
    private final RevealGate gate;
    private final Optional<SubmissionPace> pace;

    TransactionMethods(
            NodeService node,
            TransactionSubmitter submitter,
            Duration timeout,
            RevealGate gate,
            Optional<SubmissionPace> pace) {
        this.node = node;
        this.submitter = submitter;

        this.timeout = timeout;
        this.gate = gate;
        this.pace = pace;
    }

    private record Located(
            @Doc("the transaction's id") TransactionId id,
            @Doc("the block it is in") Height height,
            @Doc("that block's id") BlockId blockId,
            @Doc("its index in the block, from 0") int index,
            @Doc("the outcome") ReceiptView receipt) {
        static Located of(TransactionId id, FinalTransaction found) {
            return new Located(id, found.height(), found.block().id(), found.index(), ReceiptView.of(found.receipt()));
        }
    }

    private record ReceiptView(
            @Doc("whether it succeeded") boolean ok,

            @Doc("if it succeeded: the result of each operation, in order")
            Optional<List<byte[]>> results,

            @Doc("if it failed: index of the failed operation, from 0")
            Optional<Integer> operation,

            @Doc("the ledger's code") Optional<String> code,

            @Doc("the case of the code and its values, encoded")
            Optional<byte[]> details,

            @Doc("the reason in words") Optional<String> message) {
        static ReceiptView of(Receipt receipt) {
            if (receipt instanceof Receipt.Ok ok) {
                return new ReceiptView(
                        true,
                        Optional.of(ok.results()),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
            }
            Receipt.Failed failed = (Receipt.Failed) receipt;
            return new ReceiptView(
                    false,
                    Optional.empty(),
                    Optional.of(failed.operation()),
                    Optional.of(failed.code()),
                    Optional.of(failed.details()),
                    Optional.of(Failure.messageOf(failed)));
        }
    }

    private record Submitted(
            @Doc("the transaction's id") TransactionId id,
            @Doc("the block it is in; if it is final") Optional<Height> height,
            @Doc("that block's id; if it is final") Optional<BlockId> blockId,

            @Doc("its index in the block, from 0; if it is final")
            Optional<Integer> index,

            @Doc("the outcome; if it is final") Optional<ReceiptView> receipt) {
        static Submitted of(TransactionId id, Optional<Located> found) {
            return new Submitted(
                    id,
                    found.map(Located::height),
                    found.map(Located::blockId),
                    found.map(Located::index),
                    found.map(Located::receipt));
        }
    }

    @RpcFunction(
            value = "tx.submit",
            errors = {ErrorCode.TRANSACTION_REFUSED, ErrorCode.NOT_FOUND, ErrorCode.TOO_EARLY})
    @Doc("Submits a signed transaction. Answers when it is pending or, with waitMillis, when it is final. If it is"
            + " not final in time, the answer has only its id.")
    CompletableFuture<RpcAnswer<Submitted>> submit(
            @Doc("the whole transaction's bytes, signature included") Bytes transaction,
            @Doc("how long to wait until it is final, at most " + MAX_WAIT_MILLIS)
                    @Values(min = 0, max = MAX_WAIT_MILLIS, fallback = "0")
                    long waitMillis,
            Arguments call)
            throws RpcException {
        Transaction signed;
        try {
            signed = Transaction.fromBytes(transaction.toBytes());
        } catch (IllegalArgumentException e) {
            throw Arguments.invalid("transaction", "cannot be read: " + e.getMessage());
        }
        gate.check(signed);
        TransactionId id = signed.id();
        Origin from = call.caller().from();
        Duration wait = Duration.ofMillis(waitMillis);
        if (waitMillis > 0 && node.blocks().locate(id).isPresent()) {
            // The block is read on this thread, whose time the caller is charged for.
            return submitter.await(from, id, wait).thenApply(ending -> submitted(id, ending));
        }
        if (pace.isPresent() && call.caller().distrust().isPresent()) {
            admitStranger(pace.get(), from, signed);
        }
        // All transactions of one body are submitted, and sent to peers, together.
        TransactionBatch batch = call.batch().shared(TransactionBatch.class, TransactionBatch::new, submitter::submit);
        return submitter.relay(from, signed, batch, wait).thenApply(ending -> submitted(id, ending));
    }

    private void admitStranger(SubmissionPace strangers, Origin from, Transaction transaction) throws RpcException {
        if (node.isDiskLow() && !from.equals(Origin.LOOPBACK)) {
            throw RpcError.of(
                            ErrorCode.OVERLOADED,
                            "this node's disk is nearly full, so it takes no transactions from other machines: use"
                                    + " another node, and tell the operator")
                    .asException();
        }
        ReplicaSnapshot now = node.consensus();
        if (!strangers.admit(
                from,
                StrangerPace.price(transaction),
                now.head().height(),
                now.epoch().set())) {
            throw RpcError.of(
                            ErrorCode.OVERLOADED,
                            "callers from other machines submit more than a node without --rpc-token-file takes:"
                                    + " send it again in some seconds")
                    .asException();
        }
    }

    /** An accepted transaction that is not final in time is reported as pending, not as an error. */
    private static RpcAnswer<Submitted> submitted(TransactionId id, TransactionSubmitter.Ending ending) {
        if (ending instanceof TransactionSubmitter.Ending.Refused refused) {
            return new RpcAnswer.Failure<>(refused(refused.refusal(), id));
        }
        Optional<Located> place = ending instanceof TransactionSubmitter.Ending.Final done
                ? Optional.of(Located.of(id, done.transaction()))
                : Optional.empty();
        return new RpcAnswer.Result<>(
                Submitted.of(id, place), Map.of("txId", id.toString(), "final", place.isPresent()));
    }

    @RpcFunction(value = "tx.wait", errors = ErrorCode.NOT_FINAL_IN_TIME)
    @Doc("Answers when a transaction is final, or with NOT_FINAL_IN_TIME.")
    CompletableFuture<RpcAnswer<Located>> await(
            @Doc(ID) TransactionId id,
            @Doc("how long to wait, at most " + MAX_WAIT_MILLIS)
                    @Values(min = 0, max = MAX_WAIT_MILLIS, fallback = "5000")
                    Optional<Long> timeoutMillis,
            Arguments call) {
        Duration limit = timeoutMillis.map(Duration::ofMillis).orElse(timeout);
        return submitter.await(call.caller().from(), id, limit).thenApply(ending -> {
            if (ending instanceof TransactionSubmitter.Ending.Final done) {
                return new RpcAnswer.Result<>(Located.of(id, done.transaction()));
            }
            return new RpcAnswer.Failure<>(
                    ending instanceof TransactionSubmitter.Ending.Overloaded ? overloaded() : late(id, limit));
        });
    }

    @RpcFunction(value = "tx.get", errors = ErrorCode.NOT_FOUND)
    @Doc("The block and the receipt of a final transaction.")
    Located get(@Doc(ID) TransactionId id) throws RpcException {
        return node.find(id)
                .map(found -> Located.of(id, found))
                .orElseThrow(() -> RpcError.of(
                                ErrorCode.NOT_FOUND, notFound(id, node.blocks().oldest()))
                        .with("txId", id.toString())
                        .asException());
    }

    /** What a node whose blocks begin at {@code oldest} can say of a transaction that it does not find. */
    static String notFound(TransactionId id, Height oldest) {
        return oldest.number() <= 1
                ? "no final transaction has the id " + id + "; it may be pending"
                : "this node has the blocks from height " + oldest + " on, and no transaction in them has the id " + id
                        + "; it may be pending, or in an older block: ask a node that keeps all blocks";
    }

    /** The error for a transaction that the mempool refused. */
    static RpcError refused(Refusal why, TransactionId id) {
        return RpcError.of(ErrorCode.TRANSACTION_REFUSED, why.message())
                .with("code", why.code())
                .with("txId", id.toString());
    }

    /** The error for a transaction that was not final in time. */
    static RpcError late(TransactionId id, Duration limit) {
        return RpcError.of(
                        ErrorCode.NOT_FINAL_IN_TIME,
                        "not final within " + limit.toMillis() + " ms; it may still become final: ask tx.wait")
                .with("txId", id.toString());
    }

    /** The error for a call that cannot wait because too many do. */
    static RpcError overloaded() {
        return RpcError.of(ErrorCode.OVERLOADED, "too many calls wait for finality: try again later");
    }
}
