package io.quorate.apps.abci.rpc;

import com.google.protobuf.ByteString;
import io.quorate.api.json.Json;
import io.quorate.apps.abci.core.AbciHandshake;
import io.quorate.apps.abci.core.AdapterStatus;
import io.quorate.apps.abci.core.BatchFormat;
import io.quorate.apps.abci.core.PoolContents;
import io.quorate.apps.abci.core.TxAdmission;
import io.quorate.apps.abci.proto.AbciProto.AbciRequest;
import io.quorate.apps.abci.proto.AbciProto.AbciResponse;
import io.quorate.apps.abci.proto.AbciProto.QueryRequest;
import io.quorate.apps.abci.proto.AbciProto.TxResult;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.rpc.CometWorkers.Ticket;
import io.quorate.apps.abci.runtime.AdapterService;
import io.quorate.apps.abci.store.ExecutedTx;
import io.quorate.apps.abci.store.TxPosition;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Lease;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** The methods that wait for the application or the pool. Their JSON is built on a worker. Thread-safe. */
final class ApplicationCalls implements AdapterService.Listener {
    private static final long HANDED_BYTES = 32L << 20;
    private static final int CALL_BYTES = 4_096;
    private static final String UNKNOWN = "the outcome is unknown, so look the transaction up by its hash";

    private record CommitWait(CompletableFuture<TxAdmission> admission, CompletableFuture<ExecutedTx> execution) {}

    private final AdapterService adapter;
    private final Duration timeout;

    /** Calls that the adapter has not answered, including those whose callers have timed out. */
    private final Capacity handed = CometWorkers.shared(HANDED_BYTES);

    // guarded by this
    private final Map<Hash, List<CommitWait>> waits = new HashMap<>();

    ApplicationCalls(AdapterService adapter, Duration timeout) {
        this.adapter = adapter;
        this.timeout = timeout;
    }

    CompletableFuture<JsonNode> info(Ticket ticket) {
        return ask(AbciHandshake.INFO, ticket, response -> AbciJson.info(response.getInfo()));
    }

    CompletableFuture<JsonNode> query(CometCall call, Ticket ticket) {
        QueryRequest.Builder query = QueryRequest.newBuilder()
                .setPath(call.text("path"))
                .setData(call.hex("data"))
                .setHeight(call.number("height", 0))
                .setProve(call.flag("prove"));
        return ask(
                AbciRequest.newBuilder().setQuery(query).build(),
                ticket,
                response -> AbciJson.query(response.getQuery()));
    }

    private CompletableFuture<JsonNode> ask(
            AbciRequest request, Ticket ticket, Function<AbciResponse, JsonNode> toJson) {
        CompletableFuture<AbciResponse> answer = hand(ticket, request.getSerializedSize(), () -> adapter.query(request))
                .thenApply(response -> {
                    ticket.hold(response.getSerializedSize()); // it may wait long for its caller's turn
                    return response;
                });
        return inTime(answer, "timed out waiting for the application: retry later")
                .thenApplyAsync(response -> Json.object().set("response", toJson.apply(response)), ticket);
    }

    CompletableFuture<JsonNode> pool(int limit, Ticket ticket) {
        return askPool(
                limit,
                ticket,
                pool -> unconfirmed(pool, pool.oldest().size())
                        .set("txs", CometWire.lazyArray(pool.oldest(), tx -> StringNode.valueOf(AbciJson.base64(tx)))));
    }

    CompletableFuture<JsonNode> poolSize(Ticket ticket) {
        return askPool(0, ticket, pool -> unconfirmed(pool, pool.count()).putNull("txs"));
    }

    private CompletableFuture<JsonNode> askPool(int limit, Ticket ticket, Function<PoolContents, JsonNode> toJson) {
        CompletableFuture<PoolContents> answer = hand(ticket, 0, () -> adapter.pool(limit))
                .thenApply(pool -> {
                    // The transactions may leave the pool while the answer waits for its caller's turn.
                    ticket.hold(
                            pool.oldest().stream().mapToInt(ByteString::size).sum());
                    return pool;
                });
        return inTime(answer, "timed out waiting for the pool: retry later").thenApplyAsync(toJson, ticket);
    }

    private static ObjectNode unconfirmed(PoolContents pool, int count) {
        return Json.object()
                .put("n_txs", Integer.toString(count))
                .put("total", Integer.toString(pool.count()))
                .put("total_bytes", Long.toString(pool.bytes()));
    }

    CompletableFuture<JsonNode> check(ByteString tx, Ticket ticket) {
        return inTime(submit(tx, false, ticket), "timed out waiting for CheckTx: retry later")
                .thenApplyAsync(admission -> AbciJson.result(checked(admission)), ticket);
    }

    CompletableFuture<JsonNode> broadcast(ByteString tx, Ticket ticket) {
        return inTime(submit(tx, true, ticket), "timed out waiting for CheckTx: " + UNKNOWN)
                .thenApplyAsync(admission -> receipt(tx, checked(admission)), ticket);
    }

    private static JsonNode receipt(ByteString tx, TxResult check) {
        return Json.object()
                .put("code", Integer.toUnsignedLong(check.getCode()))
                .put("data", AbciJson.hex(check.getData()))
                .put("log", check.getLog().toStringUtf8())
                .put("codespace", check.getCodespace().toStringUtf8())
                .put("hash", AbciJson.hex(BatchFormat.txHash(tx)));
    }

    CompletableFuture<JsonNode> commit(ByteString tx, Ticket ticket) {
        Hash hash = BatchFormat.txHash(tx);
        CommitWait wait = begin(hash, tx, ticket);
        ExecutedTx never = new ExecutedTx(new TxPosition(0, 0), tx, TxResult.getDefaultInstance());
        CompletableFuture<ExecutedTx> outcome = wait.admission()
                .thenCompose(admission -> checked(admission).getCode() == 0
                        ? wait.execution()
                        : CompletableFuture.completedFuture(never));
        return inTime(outcome, "timed out waiting for tx to be included in a block: " + UNKNOWN)
                .whenComplete((executed, failure) -> end(hash, wait))
                .thenApplyAsync(
                        executed -> outcome(hash, checked(wait.admission().join()), executed), ticket);
    }

    private static JsonNode outcome(Hash hash, TxResult check, ExecutedTx executed) {
        ObjectNode json = Json.object();
        json.set("check_tx", AbciJson.result(check));
        json.set("tx_result", AbciJson.result(executed.result()));
        return json.put("hash", AbciJson.hex(hash))
                .put("height", Long.toString(executed.position().height()));
    }

    /** The listener needs this lock too, so no block can pass between the submission and the wait. */
    private synchronized CommitWait begin(Hash hash, ByteString tx, Ticket ticket) {
        CommitWait wait = new CommitWait(submit(tx, true, ticket), new CompletableFuture<>());
        waits.computeIfAbsent(hash, first -> new ArrayList<>()).add(wait);
        return wait;
    }

    private synchronized void end(Hash hash, CommitWait wait) {
        waits.computeIfPresent(hash, (same, all) -> all.remove(wait) && all.isEmpty() ? null : all);
    }

    /** What happens before a transaction's admission concerns an earlier attempt. */
    private synchronized List<CommitWait> admitted(Hash hash) {
        return waits.getOrDefault(hash, List.of()).stream()
                .filter(wait -> wait.admission().isDone())
                .toList();
    }

    private synchronized List<Hash> awaited() {
        return List.copyOf(waits.keySet());
    }

    @Override
    public void committed(AbciBlock block) {
        if (awaited().isEmpty()) {
            return;
        }
        // If a block has a transaction twice, a success counts, as it does in the store.
        for (boolean success : List.of(true, false)) {
            for (int index = 0; index < block.getTxsCount(); index++) {
                ExecutedTx executed = ExecutedTx.of(block, index);
                if ((executed.result().getCode() == 0) == success) {
                    admitted(BatchFormat.txHash(executed.tx()))
                            .forEach(wait -> wait.execution().complete(executed));
                }
            }
        }
    }

    @Override
    public void changed(AdapterStatus status) {
        status.refusal().ifPresent(refusal -> {
            CometException error =
                    CometException.unavailable(refusal.code().label() + ": " + refusal.text() + "; " + UNKNOWN);
            for (Hash hash : awaited()) {
                admitted(hash).forEach(wait -> wait.execution().completeExceptionally(error));
            }
        });
    }

    private CompletableFuture<TxAdmission> submit(ByteString tx, boolean execute, Ticket ticket) {
        return hand(ticket, tx.size(), () -> adapter.submit(tx, execute));
    }

    private <T> CompletableFuture<T> hand(Ticket ticket, int bytes, Supplier<CompletableFuture<T>> call) {
        Lease lease = handed.reserve(ticket.scope(), (long) CALL_BYTES + bytes).orElseThrow(CometException::busy);
        CompletableFuture<T> answer = call.get();
        var _ = answer.whenComplete((value, failure) -> lease.close());
        return answer;
    }

    private <T> CompletableFuture<T> inTime(CompletableFuture<T> answer, String ifLate) {
        // The timeout must not complete the adapter's own future, which holds the call's lease.
        return answer.handle((value, failure) -> true)
                .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .thenCompose(done -> done ? answer : CompletableFuture.<T>failedFuture(CometException.failed(ifLate)))
                .exceptionally(failure -> {
                    throw failure.getCause() instanceof IOException forUsers
                            ? CometException.unavailable(String.valueOf(forUsers.getMessage()))
                            : CometException.of(failure);
                });
    }

    /** The Cosmos SDK recognises a duplicate, a long transaction and a full pool by the first words of these texts. */
    private static TxResult checked(TxAdmission admission) {
        return switch (admission) {
            case TxAdmission.Checked checked -> checked.result();
            case TxAdmission.Duplicate _ -> throw CometException.failed("tx already exists in cache");
            case TxAdmission.TooLarge limit ->
                throw CometException.failed("tx too large: the limit is " + limit.maxBytes() + " bytes");
            case TxAdmission.TooMuchGas limit ->
                throw CometException.failed("tx wants too much gas: the limit of a block is " + limit.maxGas());
            case TxAdmission.Unavailable unavailable -> throw CometException.unavailable(unavailable.reason());
            case TxAdmission.PoolFull _ ->
                throw CometException.unavailable("mempool is full: retry later, or use another member's adapter");
        };
    }
}
