package io.quorate.system.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.rpc.ErrorCode;
import io.quorate.simulator.check.KeyValueHistory;
import io.quorate.simulator.check.KeyValueHistory.Expected;
import io.quorate.simulator.check.KeyValueHistory.Request;
import io.quorate.simulator.check.KeyValueHistory.Response;
import io.quorate.system.support.Rpc;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * consistency.md, Shared transactions: the writes that one validator signs and the linearizable reads at another have a
 * linearizable history, although some writes make their shared transactions fail. The validators take turns.
 */
public final class SharedWriteLoad implements BurstLoad {
    private static final int CLIENTS_PER_KEY = 4;

    /** The outcomes after which a client does not know whether its write takes effect. */
    private static final List<String> UNKNOWN = List.of("NO_ANSWER", "NOT_FINAL_IN_TIME", "OVERLOADED", "STALE");

    private final TestNetwork network;
    private final int keys;
    private final int calls;
    private final AtomicLong clock = new AtomicLong();
    private final KeyValueHistory history = new KeyValueHistory();

    /** The number of successful writes in each transaction. */
    private final Map<String, Integer> writesByTransaction = new HashMap<>();

    private SharedWriteLoad(TestNetwork network, int keys, int calls) {
        this.network = network;
        this.keys = keys;
        this.calls = calls;
    }

    static Function<TestNetwork, BurstLoad> read(ManifestTable table) {
        int keys = table.number("keys", 16, 1, 100);
        int calls = table.number("calls", 15, 1, KeyValueHistory.MAX_CALLS_PER_KEY / CLIENTS_PER_KEY);
        return network -> new SharedWriteLoad(network, keys, calls);
    }

    @Override
    public void burst(int number, ConcurrentClients threads) {
        List<TestNode> validators = network.validators();
        TestNode writer = validators.get(number % validators.size());
        TestNode reader = validators.get((number + 1) % validators.size());
        Random seeds = new Random(network.manifest().seed() + number);
        for (int client = 0; client < keys * CLIENTS_PER_KEY; client++) {
            String key = writer.name() + "/shared-" + number + "-" + client % keys;
            Random random = new Random(seeds.nextLong());
            threads.start(() -> {
                // Each write without an answer doubles the orders that the check may have to try, so it ends its
                // client.
                int call = 0;
                while (call < calls && call(writer, reader, key, random)) {
                    call++;
                }
            });
        }
    }

    /** A logical time that is later than all before. */
    public long now() {
        return clock.incrementAndGet();
    }

    /** Makes a random call, and returns whether it was answered. */
    private boolean call(TestNode writer, TestNode reader, String key, Random random) throws InterruptedException {
        long start = now();
        String value = "v" + start;
        return switch (random.nextInt(20)) {
            case 0 -> {
                JsonNode answer = send(writer, "kv.put", Map.of("key", "nobody/foreign", "value", value));
                yield outcome(answer).equals("NOT_OWNER") || requireUnknown(answer);
            }
            case 1 ->
                recordWrite(
                        key,
                        new Request.Put(value, new Expected.Nothing()),
                        start,
                        send(writer, "kv.put", Map.of("key", key, "value", value, "ifAbsent", true)));
            case 2, 3 -> recordWrite(key, new Request.Delete(), start, send(writer, "kv.delete", Map.of("key", key)));
            case 4, 5, 6, 7 ->
                recordRead(key, start, send(reader, "kv.get", Map.of("key", key, "consistency", "linearizable")));
            default ->
                recordWrite(
                        key,
                        new Request.Put(value, new Expected.Anything()),
                        start,
                        send(writer, "kv.put", Map.of("key", key, "value", value)));
        };
    }

    /** The node's answer, or a missing node if there is none. */
    private static JsonNode send(TestNode node, String method, Map<String, ?> parameters) throws InterruptedException {
        try {
            Rpc.Answer answer = node.rpc().post(Rpc.body(method, parameters));
            return answer.status() == 200 ? answer.json() : Rpc.JSON.missingNode();
        } catch (IOException e) {
            return Rpc.JSON.missingNode();
        }
    }

    public synchronized boolean recordWrite(String key, Request request, long start, JsonNode answer) {
        KeyValueHistory.Call call = history.invoke(key, request, start);
        long end = now();
        switch (outcome(answer)) {
            case "OK" -> {
                call.answer(answer.at("/result/created").asBoolean() ? Response.CREATED : Response.DONE, end);
                writesByTransaction.merge(answer.requiredAt("/result/txId").asString(), 1, Integer::sum);
            }
            case "VALUE_MISMATCH" -> call.answer(Response.MISMATCH, end);
            case "NO_SUCH_KEY" -> call.answer(Response.NOT_FOUND, end);
            default -> {
                return requireUnknown(answer);
            }
        }
        return true;
    }

    public synchronized boolean recordRead(String key, long start, JsonNode answer) {
        long end = now();
        switch (outcome(answer)) {
            case "OK" ->
                history.recordRead(
                        key, Optional.of(answer.requiredAt("/result/value").asString()), start, end);
            case "NOT_FOUND" -> history.recordRead(key, Optional.empty(), start, end);
            default -> {
                assertThat(outcome(answer)).as("%s", answer).isIn("NO_ANSWER", "STALE", "OVERLOADED");
                return false;
            }
        }
        return true;
    }

    private static boolean requireUnknown(JsonNode answer) {
        assertThat(outcome(answer)).as("%s", answer).isIn(UNKNOWN);
        return false;
    }

    /** OK, NO_ANSWER, the code of the transaction's failure, or the name of the error. */
    private static String outcome(JsonNode answer) {
        if (!answer.has("error")) {
            return answer.has("result") ? "OK" : "NO_ANSWER";
        }
        return Stream.of(ErrorCode.values())
                .filter(code -> code.number() == answer.at("/error/code").asInt())
                .map(code -> answer.at("/error/data/code").asString(code.name()))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public synchronized String check(List<NodeReader> nodes, long height) {
        history.check();
        int shared = writesByTransaction.values().stream()
                .filter(writes -> writes > 1)
                .mapToInt(Integer::intValue)
                .sum();
        return "The history of " + history.answers() + " answered calls is linearizable. " + shared
                + " of its writes shared a transaction.";
    }
}
