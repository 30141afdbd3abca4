package io.quorate.benchmarks.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The writes that nodes have acknowledged, and the check that a node has all of them. Thread-safe. */
final class AcknowledgedWrites {
    static final String LOG = "@endurance";

    private static final int DATA_BYTES = 100;

    /** The reads of one node. */
    interface Source {
        JsonNode read(String method, ObjectNode parameters) throws IOException, InterruptedException;
    }

    private final Map<String, Long> heightsByKey = new ConcurrentHashMap<>();
    private final Map<String, Long> indexesById = new ConcurrentHashMap<>();

    /** The value that is written for a key, and the data that is appended with an id. */
    static String data(String name) {
        return (name + " ").repeat(DATA_BYTES).substring(0, DATA_BYTES);
    }

    void put(String key, long height) {
        heightsByKey.put(key, height);
    }

    void appended(String id, long index) {
        indexesById.put(id, index);
    }

    /** Fails unless the node has each value from the acknowledged height, and each entry only at its index. */
    void check(Source node, String name, long minHeight) throws IOException, InterruptedException {
        compare(name, "height", heightsByKey, readValues(node, name, minHeight));
        compare(name, "index", indexesById, readEntries(node, name, minHeight));
    }

    private static Map<String, Long> readValues(Source node, String name, long minHeight)
            throws IOException, InterruptedException {
        Map<String, Long> heights = new HashMap<>();
        ObjectNode query = Json.object().put("minHeight", minHeight);
        while (true) {
            JsonNode page = node.read("kv.list", query);
            for (JsonNode entry : page.required("entries")) {
                String key = entry.required("key").asText();
                if (!entry.path("value").asText().equals(data(key))) {
                    throw new IOException(name + " has a value that nobody wrote: " + entry);
                }
                heights.put(key, entry.required("height").asLong());
            }
            if (!page.hasNonNull("next")) {
                return heights;
            }
            query.set("after", page.get("next"));
        }
    }

    private static Map<String, Long> readEntries(Source node, String name, long minHeight)
            throws IOException, InterruptedException {
        Map<String, Long> indexes = new HashMap<>();
        ObjectNode query = Json.object().put("log", LOG).put("minHeight", minHeight);
        while (true) {
            JsonNode entries =
                    node.read("log.read", query.put("from", indexes.size() + 1)).required("entries");
            if (entries.isEmpty()) {
                return indexes;
            }
            for (JsonNode entry : entries) {
                String id = entry.path("id").asText();
                if (!entry.path("data").asText().equals(data(id))) {
                    throw new IOException(name + " has an entry that nobody appended: " + entry);
                }
                if (indexes.put(id, entry.required("index").asLong()) != null) {
                    throw new IOException(name + " has an entry twice: " + entry);
                }
            }
        }
    }

    private static void compare(String node, String place, Map<String, Long> acknowledged, Map<String, Long> stored)
            throws IOException {
        for (Map.Entry<String, Long> write : acknowledged.entrySet()) {
            Long found = stored.get(write.getKey());
            if (!write.getValue().equals(found)) {
                throw new IOException(write.getKey() + " was acknowledged at " + place + " " + write.getValue()
                        + ", but " + node + (found == null ? " lacks it" : " has it at " + found));
            }
        }
    }

    @Override
    public String toString() {
        return heightsByKey.size() + " values and " + indexesById.size() + " entries";
    }
}
