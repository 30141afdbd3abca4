package io.quorate.system.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmarks.system.Metrics;
import io.quorate.node.cluster.Await;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** What must hold for honest nodes under any load and after any fault. */
public final class NodeChecks {
    private static final List<String> ACCUSATIONS =
            List.of("peer_faults_total", "byzantine_nodes_detected_total", "consensus_invalid_proposals_total");

    private NodeChecks() {}

    /** Fails unless all nodes reach the newest block of any, and returns its height. Its id commits to the whole chain. */
    public static long checkAgreement(List<NodeReader> nodes) throws InterruptedException {
        long height = 0;
        for (NodeReader node : nodes) {
            height = Math.max(height, node.height());
        }
        Map<String, String> blocks = new TreeMap<>();
        for (NodeReader node : nodes) {
            JsonNode block = node.read("chain.block", Map.of("height", height));
            blocks.put(node.name(), block.required("id") + " with the state " + block.required("stateRoot"));
        }
        assertThat(blocks.values().stream().distinct())
                .as("the blocks at height %d: %s", height, blocks)
                .hasSize(1);
        return height;
    }

    /** Fails if the node knows a penalty or evidence, or if its current process has counted a fault of another node. */
    public static void checkNobodyIsAccused(NodeReader node) throws InterruptedException {
        JsonNode evidence = node.read("consensus.evidence", Map.of());
        assertThat(evidence.required("penaltyCount").asLong()
                        + evidence.required("pending").size())
                .as("the evidence at %s: %s", node.name(), evidence)
                .isZero();
        // A node creates some series only when it first reads the validator set.
        Await.until(ACCUSATIONS + " at " + node.name(), node::toString, () -> {
            Metrics metrics = new Metrics(node.metrics());
            for (String counter : ACCUSATIONS) {
                assertThat(metrics.values(counter, "").sum())
                        .as("%s of %s", counter, node.name())
                        .isZero();
            }
            return ACCUSATIONS.stream()
                    .allMatch(counter -> metrics.values(counter, "").findAny().isPresent());
        });
    }
}
