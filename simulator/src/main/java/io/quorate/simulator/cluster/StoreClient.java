package io.quorate.simulator.cluster;

import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.values.KvCalls;
import io.quorate.modules.values.KvFailures;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.KeyValueHistory;
import io.quorate.simulator.check.KeyValueHistory.Expected;
import io.quorate.simulator.check.KeyValueHistory.Request;
import io.quorate.simulator.check.KeyValueHistory.Response;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.scheme.MemberKeys;
import io.quorate.simulator.time.SeededRandom;
import java.util.List;
import java.util.Optional;

/** A client of the key-value store. Sends one request at a time to a random node, and gives up after a timeout. */
final class StoreClient {
    private static final long TIMEOUT_MICROS = 5_000_000;
    private static final int VALUES = 4;
    private static final int CONCURRENT_KEYS = 2;

    private final World world;
    private final Clients clients;
    private final MemberKeys member;
    private final KeyValueHistory history;
    private final SeededRandom random;
    private final int number;
    private long requests;
    private Optional<Pending> pending = Optional.empty();

    private record Pending(long requestId, TransactionId transaction, SimulatedNode at, KeyValueHistory.Call call) {}

    StoreClient(
            World world, Clients clients, MemberKeys member, KeyValueHistory history, SeededRandom random, int number) {
        this.world = world;
        this.clients = clients;
        this.member = member;
        this.history = history;
        this.random = random;
        this.number = number;
    }

    void start() {
        scheduleNext();
    }

    private void scheduleNext() {
        clients.afterPause(random.below(400_000), this::sendRequest);
    }

    private void sendRequest() {
        if (!clients.isBusy()) {
            return;
        }
        SimulatedNode at = world.machine(random.below(world.scenario().allNodes()));
        if (!at.isRunning() || !at.isHonest()) {
            scheduleNext();
            return;
        }
        String key = key();
        Request request = request();
        Transaction transaction = clients.transaction(member.operator(), operation(key, request));
        long requestId = ++requests;
        pending = Optional.of(new Pending(
                requestId,
                transaction.id(),
                at,
                history.invoke(key, request, world.queue().now())));
        world.queue().after(TIMEOUT_MICROS, () -> onTimeout(requestId));
        clients.submit(transaction, at);
    }

    private String key() {
        int base = 0;
        while (true) {
            String key = member.name("key " + (base + random.below(CONCURRENT_KEYS)));
            if (history.count(key) < KeyValueHistory.MAX_CALLS_PER_KEY) {
                return key;
            }
            base += 1;
        }
    }

    private Request request() {
        String value = number + "." + requests;
        return switch (random.below(6)) {
            case 0 -> new Request.Delete();
            case 1 -> new Request.Put(value, new Expected.Nothing());
            case 2, 3 ->
                new Request.Put(
                        value,
                        new Expected.Value(random.below(VALUES) + "." + Math.max(0, requests - random.below(VALUES))));
            default -> new Request.Put(value, new Expected.Anything());
        };
    }

    private static Operation operation(String key, Request request) {
        if (request instanceof Request.Put put) {
            if (put.expected() instanceof Expected.Value value) {
                return KvCalls.putIfEqual(key, bytes(put.value()), bytes(value.value()));
            }
            return put.expected() instanceof Expected.Nothing
                    ? KvCalls.putIfAbsent(key, bytes(put.value()))
                    : KvCalls.put(key, bytes(put.value()));
        }
        return KvCalls.delete(key);
    }

    private static Bytes bytes(String text) {
        return Bytes.ofText(text);
    }

    private void onTimeout(long requestId) {
        if (pending.filter(one -> one.requestId() == requestId).isPresent()) {
            pending = Optional.empty();
            sendRequest();
        }
    }

    void finalized(SimulatedNode node, List<TransactionResult> results) {
        if (pending.isEmpty() || pending.get().at() != node) {
            return;
        }
        for (TransactionResult executed : results) {
            if (executed.transaction().equals(pending.get().transaction())) {
                pending.get().call().answer(response(executed), world.queue().now());
                pending = Optional.empty();
                scheduleNext();
                return;
            }
        }
    }

    private static Response response(TransactionResult executed) {
        if (executed instanceof TransactionResult.Ok ok) {
            KvProto.Result result = Result.decode(
                    KvProto.Result.getDefaultInstance(), ok.results().getFirst());
            return result.hasCreated() ? Response.CREATED : Response.DONE;
        }
        String code = ((TransactionResult.Failed) executed).code();
        if (code.equals(KvFailures.OTHER_VALUE.code())) {
            return Response.MISMATCH;
        }
        if (code.equals(KvFailures.NO_SUCH_KEY.code())) {
            return Response.NOT_FOUND;
        }
        throw new Violation(Invariant.LINEARIZABLE, "a client of the store was answered " + code);
    }

    /** The node refused the transaction. No other node has it, so it will never be executed. */
    void refused(SimulatedNode node, TransactionId transaction) {
        if (pending.filter(one -> one.at() == node && one.transaction().equals(transaction))
                .isPresent()) {
            pending = Optional.empty();
            scheduleNext();
        }
    }
}
