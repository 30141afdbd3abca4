package io.quorate.node.daemon;

import static io.quorate.modules.proto.ApprovalsProto.Choice.APPROVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apps.approvals.node.TestPolicy;
import io.quorate.apps.approvals.node.notify.TestReceiver;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestKeyCost;
import io.quorate.node.config.KeySource;
import io.quorate.node.config.NodeConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** Pinned policies and webhooks change while the node runs (notifications.md, Setting up). */
@Tag("full")
class ApprovalReloadTest {
    @TempDir
    Path directory;

    @Test
    void reloadedSettingsAnnounceNoHistoryAndOutlastARestartFromASnapshotWithoutTheirFile() throws Exception {
        try (TestReceiver chat = new TestReceiver();
                InProcessCluster cluster = InProcessCluster.in(directory)
                        .shortIntervals()
                        .validators("acme")
                        .prepare()) {
            Path file = TestReceiver.file(directory, chat.section("old", "slack"));
            NodeConfig first = config(cluster, "acme/audits", file, "https://old.example");
            Servers servers = Servers.start(first, KeySource.of(first, Map.of(), TestKeyCost.CHEAP));
            TestPolicy audits = policy(cluster, "acme/audits");
            TestPolicy releases = policy(cluster, "acme/releases");
            try (servers) {
                awaitBlock(cluster, servers);
                call(servers, "approvals.send", audits.publish());
                call(servers, "approvals.send", releases.publish());
                assertThat(nextMessage(servers, audits, "audit-1", chat)).contains("audit-1", "old.example");
                Opening history = releases.request("v1");
                call(servers, "approvals.relay", releases.open(history));
                call(servers, "approvals.relay", releases.vote("ann", APPROVE, history, 1));
                call(servers, "approvals.relay", releases.vote("ben", APPROVE, history, 1));
                assertThat(nextMessage(servers, audits, "audit-2", chat)).contains("audit-2");

                TestReceiver.file(directory, chat.section("new", "slack"));
                reload(servers, config(cluster, "acme/releases", file, "https://new.example"));

                assertThat(nextMessage(servers, releases, "v2", chat)).contains("v2", "new.example");
                cluster.await(
                        "the delivery",
                        () -> servers.node().scrape().contains("webhook_queued_messages{receiver=\"new\"} 0"));
                assertThat(servers.node().scrape()).doesNotContain("receiver=\"old\"");
                assertThat(chat.unread()).isEmpty();
            }

            Files.delete(file);
            try (Servers restarted = servers.restart(first)) {
                awaitBlock(cluster, restarted);
                assertThat(nextMessage(restarted, releases, "v3", chat)).contains("v3", "new.example");

                chat.answerWith(410);
                String refused = nextMessage(restarted, releases, "v4", chat);
                cluster.await(
                        "the finding", () -> restarted.node().scrape().contains("webhook_failing{receiver=\"new\"} 1"));
                chat.answerWith(200);
                TestReceiver.file(directory, chat.section("new", "slack"));
                reload(restarted, config(cluster, "acme/releases", file, "https://new.example"));
                assertThat(chat.next().body())
                        .as("a reload that changes nothing enables it")
                        .isEqualTo(refused);

                reload(restarted, cluster.config("acme", Map.of()));
                cluster.await("no webhook", () -> !restarted.node().scrape().contains("receiver="));
            }
        }
    }

    private static NodeConfig config(InProcessCluster cluster, String policy, Path webhooks, String dashboard) {
        return cluster.config(
                "acme", Map.of("policies", policy, "webhooks-file", webhooks.toString(), "dashboard-url", dashboard));
    }

    private static TestPolicy policy(InProcessCluster cluster, String name) {
        return new TestPolicy(cluster.genesis().chain(), name, List.of("acme", "acme", "acme"), Instant.now());
    }

    private static void reload(Servers servers, NodeConfig config) {
        servers.plugins().forEach(plugin -> plugin.prepareReload(config).run());
    }

    private static void awaitBlock(InProcessCluster cluster, Servers servers) throws InterruptedException {
        var before = servers.node().durable();
        cluster.await("a block", () -> !servers.node().durable().equals(before));
    }

    /** Opens a request, and returns the next message. */
    private static String nextMessage(Servers servers, TestPolicy policy, String request, TestReceiver chat)
            throws Exception {
        call(servers, "approvals.relay", policy.open(policy.request(request)));
        return chat.next().body();
    }

    private static void call(Servers servers, String method, Object parameters) throws Exception {
        RpcClient.at(Servers.url(servers.rpcAddress()))
                .connection()
                .call(method, new ObjectMapper().valueToTree(parameters), Duration.ofMinutes(1));
    }
}
