package io.quorate.benchmarks.system;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.time.Duration;

/**
 * What {@code quorate bench} measured, and what it cost the validators.
 *
 * @param rate finalized transactions per second
 * @param operations the same in operations
 * @param p50 latency in milliseconds
 * @param p99 latency in milliseconds
 * @param keys new keys in the state
 * @param finalized transactions that became final
 * @param measured those of them that became final after the warm-up and before the load ended
 * @param lost transactions that failed, were still pending at the end, or were due and never sent
 * @param micros CPU time of all validators per finalized transaction
 */
record Load(
        double rate,
        double operations,
        double p50,
        double p99,
        long keys,
        long finalized,
        long measured,
        long lost,
        double micros) {
    private static final JsonMapper MAPPER = new JsonMapper();

    /** Reads the JSON of {@code quorate bench}. */
    static Load of(String json, Duration cpu) {
        JsonNode result;
        try {
            result = MAPPER.readTree(json);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("quorate bench printed no JSON: " + json, e);
        }
        JsonNode transactions = result.path("transactions");
        long finalized = transactions.path("final").asLong();
        long written = finalized * result.at("/load/operations").asLong();
        return new Load(
                result.at("/throughput/transactionsPerSecond").asDouble(),
                result.at("/throughput/operationsPerSecond").asDouble(),
                result.at("/latencyMillis/p50").asDouble(),
                result.at("/latencyMillis/p99").asDouble(),
                Math.min(
                        written,
                        result.at("/load/senders").asLong()
                                * result.at("/load/keysPerSender").asLong()),
                finalized,
                transactions.path("finalWhileMeasured").asLong(),
                transactions.path("failed").asLong()
                        + transactions.path("pending").asLong()
                        + transactions.path("unsent").asLong(),
                cpu.toNanos() / 1e3 / finalized);
    }

    /**
     * The rate during the warm-up of a closed loop. The last transaction of each client becomes final after the load.
     */
    double warmupRate(Duration warmup, int clients) {
        return Math.max(0, finalized - measured - clients) / (double) warmup.toSeconds();
    }
}
