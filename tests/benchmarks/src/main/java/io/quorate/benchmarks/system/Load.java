package io.quorate.benchmarks.system;

import java.io.IOException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What {@code quorate bench} measured.
 *
 * @param p50 latency in milliseconds
 * @param p99 latency in milliseconds
 */
record Load(double p50, double p99) {
    /** Reads the JSON of {@code quorate bench}, and fails unless every transaction has succeeded. */
    static Load of(String json) throws IOException {
        JsonNode result = new JsonMapper().readTree(json);
        JsonNode transactions = result.required("transactions");
        long lost = transactions.path("failed").asLong()
                + transactions.path("pending").asLong()
                + transactions.path("unsent").asLong();
        if (lost > 0) {
            throw new IOException(lost + " transactions failed");
        }
        return new Load(
                result.requiredAt("/latencyMillis/p50").asDouble(),
                result.requiredAt("/latencyMillis/p99").asDouble());
    }
}
