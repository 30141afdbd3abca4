package io.quorate.system.nightly.applications;

import static io.quorate.modules.proto.ApprovalsProto.Choice.APPROVE;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.quorate.apps.approvals.node.TestPolicy;
import io.quorate.apps.approvals.node.notify.TestReceiver;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.chain.proto.GovernanceProto.SetStake;
import io.quorate.cli.CommandResult;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.network.LogCapture;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.Cli;
import io.quorate.system.support.Rpc;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What real nodes post to their webhooks (notifications.md). */
class NotificationsTest {
    @TempDir
    Path directory;

    @Test
    void aMemberIsToldOfRequestsAndProposalsAndADeadReceiverGetsAllAfterARestart() throws Exception {
        try (TestReceiver tickets = new TestReceiver();
                TestReceiver chat = new TestReceiver();
                LogCapture log = new LogCapture("quorate.webhooks", Level.INFO);
                InProcessCluster cluster = InProcessCluster.in(directory)
                        .validators("acme", "bank")
                        .setting("policies", "bank/releases")
                        .start()) {
            Rpc bank = new Rpc(cluster.node("bank"));
            TestPolicy policy = publish(cluster, "bank/releases");
            TestPolicy bait = publish(cluster, "bank/bait");
            Opening old = policy.request("v1");
            Opening request = policy.request("v2");
            bank.result("approvals.relay", bait.open(bait.request("bait")));
            bank.result("approvals.relay", policy.open(old));
            approve(bank, policy, old, "ben", "cat");
            bank.result("approvals.relay", policy.open(request));
            cluster.awaitBlocks(1);

            // At its first start with webhooks, the node announces only what waits, and only of the pinned policy.
            chat.answerWith(503);
            Path file = TestReceiver.file(
                    directory, tickets.section("tickets", "standard") + chat.section("chat", "slack"));
            cluster.stop("acme");
            ClusterNode acme = cluster.start(
                    "acme", Map.of("webhooks-file", file.toString(), "dashboard-url", "https://acme.example"));
            JsonNode waiting = next(tickets, "request.waiting");
            assertThat(waiting.get("awaited")).hasToString("[\"ann\",\"ben\",\"cat\"]");
            assertThat(waiting.get("url").stringValue())
                    .isEqualTo("https://acme.example/#requests/bank/releases/request/v2?attempt=1");

            approve(bank, policy, request, "ann", "ben");
            assertThat(next(tickets, "request.status").get("status").stringValue())
                    .isEqualTo("APPROVED");

            new Rpc(acme).result("approvals.send", policy.revoke("cat", true));
            JsonNode again = next(tickets, "request.waiting");
            assertThat(again.get("name").stringValue()).isEqualTo("v1");
            assertThat(again.get("previousStatus").stringValue()).isEqualTo("APPROVED");

            propose(cluster, "acme", 101);
            String proposal = propose(cluster, "bank", 102);
            assertThat(next(tickets, "proposal.waiting").get("id").stringValue())
                    .isEqualTo(proposal);

            cluster.await(
                    "only the chat is behind",
                    () -> acme.node().scrape().contains("webhook_delivered_total{receiver=\"tickets\"} 4.0"));
            cluster.await("the chat fails", () -> acme.metric("webhook_failing").orElseThrow() == 1);
            String diagnosis = Cli.run("diagnose --rpc " + acme.rpcUrl()).out();
            assertThat(diagnosis)
                    .containsPattern("webhook +chat has been failing for \\d+ s, with 4 undelivered: .* status 503")
                    .doesNotContain("tickets");
            assertThat(acme.node().scrape())
                    .contains(
                            "webhook_queued_messages{receiver=\"chat\"} 4",
                            "webhook_delivered_total{receiver=\"tickets\"} 4");
            assertThat(Cli.run("diagnose --json --rpc " + acme.rpcUrl()).out())
                    .containsPattern("\"failingWebhooks\"\\W+receiver\\W+chat");
            cluster.await(
                    "the finding is counted",
                    () -> acme.node().scrape().contains("health_findings{code=\"webhook\",level=\"warning\"} 1"));
            assertThat(diagnosis + acme.node().scrape() + log.lines())
                    .contains("cannot deliver to webhook chat")
                    .doesNotContain(TestReceiver.PATH, TestReceiver.SECRET);

            cluster.restart("acme");
            chat.answerWith(200);
            assertThat(chat.nextAccepted().body()
                            + chat.nextAccepted().body()
                            + chat.nextAccepted().body()
                            + chat.nextAccepted().body())
                    .containsSubsequence("v2", "waits for", "is now APPROVED", "v1", "It was APPROVED")
                    .contains(proposal);

            // Had the restart repeated anything, it would come before this request.
            bank.result("approvals.relay", policy.open(policy.request("v3")));
            assertThat(next(tickets, "request.waiting").get("name").stringValue())
                    .isEqualTo("v3");
        }
    }

    @Test
    void theTestCommandReportsEachReceiver() throws Exception {
        try (TestReceiver tickets = new TestReceiver();
                TestReceiver chat = new TestReceiver()) {
            TestReceiver.file(directory, chat.section("chat", "slack") + tickets.section("tickets", "standard"));
            chat.answerWith(404);

            CommandResult result = Cli.run(directory, "webhook test DIR/webhooks.toml");

            assertThat(result.status()).isEqualTo(1);
            assertThat(result.out()).contains("webhook tickets accepted");
            assertThat(result.err())
                    .contains("webhook chat did not accept the test message: it answered with HTTP status 404")
                    .doesNotContain(TestReceiver.PATH);
            next(tickets, "test");
            Cli.succeed(directory, "webhook test DIR/webhooks.toml --receiver tickets");
            assertThat(Cli.run(directory, "webhook test DIR/webhooks.toml --receiver other")
                            .err())
                    .contains("choose one of [chat, tickets]");
        }
    }

    /** The data of the next event, which must have this type. */
    private static JsonNode next(TestReceiver receiver, String type) throws IOException, InterruptedException {
        JsonNode event = Rpc.JSON.readTree(receiver.next().body());
        assertThat(event.get("type").stringValue()).as("%s", event).isEqualTo(type);
        return event.get("data");
    }

    private static TestPolicy publish(InProcessCluster cluster, String name) throws InterruptedException {
        TestPolicy policy =
                new TestPolicy(cluster.genesis().chain(), name, List.of("acme", "acme", "acme"), Instant.now());
        new Rpc(cluster.node("bank")).result("approvals.send", policy.publish());
        return policy;
    }

    private static void approve(Rpc node, TestPolicy policy, Opening request, String... people)
            throws InterruptedException {
        for (String person : people) {
            node.result("approvals.relay", policy.vote(person, APPROVE, request, 1));
        }
    }

    /** Has a member open a proposal, and returns its id. */
    private static String propose(InProcessCluster cluster, String member, long stake) throws InterruptedException {
        Proposal proposal = cluster.proposal(Action.newBuilder()
                .setSetStake(SetStake.newBuilder().setMember(member).setStake(stake))
                .build());
        cluster.request(member, OwnerAction.newBuilder().setApprove(proposal).build());
        return Proposals.id(proposal).toString();
    }
}
