package io.quorate.apps.approvals.node;

import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.node.rpc.FakeNode;
import io.quorate.node.rpc.RpcConfig;
import io.quorate.node.rpc.RpcHarness;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * A node of the member alice that has pinned and published a {@link TestPolicy}, with people of alice, bob and charlie.
 */
public abstract class ApprovalFixture {
    public static final List<String> MEMBERS = List.of("alice", "bob", "charlie");

    final TestPolicy policy = new TestPolicy(FakeNode.CHAIN, "alice/releases", MEMBERS, Instant.now());
    RpcHarness rpc;

    @TempDir
    Path directory;

    void start(FakeNode node) {
        RpcConfig config = RpcHarness.withSettings(
                        Map.of("policies", policy.pin() + "," + policy.name() + ",bob/absent"))
                .withCalls(RpcHarness.withFinalityTimeout(Duration.ofMinutes(1)));
        rpc = new RpcHarness(directory, config, node).withLedger();
        send(policy.publish());
    }

    @AfterEach
    void stop() {
        rpc.close();
    }

    public static String json(Map<String, ?> parameters) {
        return RpcHarness.JSON.valueToTree(new TreeMap<>(parameters)).toString();
    }

    JsonNode send(Map<String, ?> parameters) {
        return rpc.result("approvals.send", json(parameters));
    }

    JsonNode relay(Map<String, ?> parameters) {
        return rpc.result("approvals.relay", json(parameters));
    }

    /** Opens an attempt, and has these people approve it. */
    Opening open(Opening opening, String... approving) {
        relay(policy.open(opening));
        for (String person : approving) {
            relay(policy.vote(person, Choice.APPROVE, opening, 1));
        }
        return opening;
    }

    static String status(JsonNode sent) {
        return sent.at("/result/verdict/status").stringValue();
    }
}
