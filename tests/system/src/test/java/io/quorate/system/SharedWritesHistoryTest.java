package io.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.simulator.check.KeyValueHistory;
import io.quorate.simulator.check.KeyValueHistory.Expected;
import io.quorate.simulator.check.KeyValueHistory.Request;
import io.quorate.simulator.check.KeyValueHistory.Response;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * consistency.md, Shared transactions: the writes that one validator signs and the linearizable reads at another have a
 * linearizable history, although some writes make their shared transactions fail.
 */
@Timeout(300)
class SharedWritesHistoryTest {
    private static final int KEYS = 16;
    private static final int CLIENTS_PER_KEY = 4;
    private static final int CALLS_PER_CLIENT = KeyValueHistory.MAX_CALLS_PER_KEY / CLIENTS_PER_KEY;

    @TempDir
    private Path directory = Path.of("");

    private final AtomicLong clock = new AtomicLong();
    private final KeyValueHistory history = new KeyValueHistory();

    /** The transaction of each write that succeeded. */
    private final List<String> transactions = new ArrayList<>();

    @Test
    void writesThatShareTransactionsAreLinearizable() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).validators("alice", "bob").start()) {
            cluster.write("alice", "first");
            Rpc writer = new Rpc(cluster.node("alice"));
            Rpc reader = new Rpc(cluster.node("bob"));
            List<Future<?>> clients = new ArrayList<>();
            for (int client = 0; client < KEYS * CLIENTS_PER_KEY; client++) {
                String key = "alice/k" + client % KEYS;
                Random random = new Random(client);
                clients.add(threads.submit(() -> {
                    runClient(writer, reader, key, random);
                    return null;
                }));
            }
            for (Future<?> client : clients) {
                client.get();
            }
        } finally {
            threads.shutdownNow();
        }

        history.check();
        assertThat(transactions.stream()
                        .filter(id -> Collections.frequency(transactions, id) > 1)
                        .count())
                .as("the writes that shared a transaction, of %d", transactions.size())
                .isGreaterThan(20);
    }

    private void runClient(Rpc writer, Rpc reader, String key, Random random) throws IOException, InterruptedException {
        for (int call = 0; call < CALLS_PER_CLIENT; call++) {
            long start = clock.incrementAndGet();
            String value = "v" + start;
            switch (random.nextInt(20)) {
                case 0 ->
                    assertThat(outcome(writer.answer("kv.put", Map.of("key", "bob/foreign", "value", value))))
                            .isIn("NOT_OWNER", "NOT_FINAL_IN_TIME");
                case 1 ->
                    recordWrite(
                            key,
                            new Request.Put(value, new Expected.Nothing()),
                            start,
                            writer.answer("kv.put", Map.of("key", key, "value", value, "ifAbsent", true)));
                case 2, 3 ->
                    recordWrite(key, new Request.Delete(), start, writer.answer("kv.delete", Map.of("key", key)));
                case 4, 5, 6, 7 ->
                    recordRead(key, start, reader.answer("kv.get", Map.of("key", key, "consistency", "linearizable")));
                default ->
                    recordWrite(
                            key,
                            new Request.Put(value, new Expected.Anything()),
                            start,
                            writer.answer("kv.put", Map.of("key", key, "value", value)));
            }
        }
    }

    private synchronized void recordWrite(String key, Request request, long start, JsonNode answer) {
        KeyValueHistory.Call call = history.invoke(key, request, start);
        long end = clock.incrementAndGet();
        switch (outcome(answer)) {
            case "OK" -> {
                call.answer(answer.at("/result/created").asBoolean() ? Response.CREATED : Response.DONE, end);
                transactions.add(answer.requiredAt("/result/txId").asText());
            }
            case "VALUE_MISMATCH" -> call.answer(Response.MISMATCH, end);
            case "NO_SUCH_KEY" -> call.answer(Response.NOT_FOUND, end);
            default -> assertThat(outcome(answer)).as("%s", answer).isEqualTo("NOT_FINAL_IN_TIME");
        }
    }

    private synchronized void recordRead(String key, long start, JsonNode answer) {
        long end = clock.incrementAndGet();
        switch (outcome(answer)) {
            case "OK" ->
                history.recordRead(
                        key, Optional.of(answer.requiredAt("/result/value").asText()), start, end);
            case "NOT_FOUND" -> history.recordRead(key, Optional.empty(), start, end);
            default -> assertThat(outcome(answer)).as("%s", answer).isEqualTo("STALE");
        }
    }

    /** OK, the code of the transaction's failure, or the name of the error. */
    private static String outcome(JsonNode answer) {
        return Stream.of(ErrorCode.values())
                .filter(code -> code.number() == answer.at("/error/code").asInt())
                .map(code -> answer.at("/error/data/code").asText(code.name()))
                .findFirst()
                .orElse("OK");
    }
}
