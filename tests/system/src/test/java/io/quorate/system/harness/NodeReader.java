package io.quorate.system.harness;

import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** What a check reads from one node. Except for {@link #readAll}, each method waits until the node has a result. */
public interface NodeReader {
    String name();

    /** The result of an RPC method that changes nothing. */
    JsonNode read(String method, Map<String, ?> parameters) throws InterruptedException;

    /** The results of many calls of one method, in order. */
    List<JsonNode> readAll(String method, List<? extends Map<String, ?>> parameters) throws InterruptedException;

    /** The node's metrics, in the text format of Prometheus. */
    String metrics() throws InterruptedException;

    /** The height of the node's newest final block. */
    default long height() throws InterruptedException {
        return read("chain.head", Map.of()).required("height").asLong();
    }

    /** The height of the oldest block that the node keeps. */
    default long oldestHeight() throws InterruptedException {
        return read("chain.head", Map.of()).required("oldestHeight").asLong();
    }

    /** A node that has every block of the chain. */
    static NodeReader archive(List<NodeReader> nodes) throws InterruptedException {
        for (NodeReader node : nodes) {
            if (node.oldestHeight() <= 1) {
                return node;
            }
        }
        throw new AssertionError(
                "a check needs all blocks: let one node be an archive node that never loses its database");
    }
}
