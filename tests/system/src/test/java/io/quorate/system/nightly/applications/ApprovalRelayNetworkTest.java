package io.quorate.system.nightly.applications;

import static io.quorate.modules.proto.ApprovalsProto.Choice.APPROVE;
import static io.quorate.modules.proto.ApprovalsProto.Choice.REJECT;
import static io.quorate.modules.proto.ApprovalsProto.Choice.WITHDRAW;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apps.approvals.client.ApprovalQuery;
import io.quorate.apps.approvals.client.ApprovalReceipts;
import io.quorate.apps.approvals.client.ApprovalResult;
import io.quorate.apps.approvals.node.TestPolicy;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.Rpc;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Relaying through real mempools and blocks, which check the budget for themselves (approvals.md, Costs). */
class ApprovalRelayNetworkTest {
    @Test
    void aNodeWithoutBudgetRelaysAllThatStopsARequestAndAnotherNodeRelaysTheApprovals(@TempDir Path directory)
            throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("acme", "bank")
                .genesis(genesis -> genesis.putObject("storageBudget")
                        .put("bytes", 1_000_000)
                        .put("period", "24h"))
                .start()) {
            Rpc acme = new Rpc(cluster.node("acme"));
            Rpc bank = new Rpc(cluster.node("bank"));
            TestPolicy policy = new TestPolicy(
                    cluster.genesis().chain(), "bank/releases", List.of("acme", "acme", "acme"), Instant.now());
            bank.result("approvals.send", policy.publish());
            List<Opening> requests = new ArrayList<>();
            // These fit into the three quarters of its budget that a node spends on relayed openings.
            for (int number = 0; number < 8; number++) {
                requests.add(policy.request("v" + number));
                bank.result("approvals.relay", policy.open(requests.get(number)));
            }
            Opening first = requests.get(0);
            cluster.assertSameChain();
            JsonNode write;
            do {
                write = acme.answer("kv.put", Map.of("key", "junk", "value", "x".repeat(16_000)));
            } while (write.has("result"));
            assertThat(write.at("/error/data/code").stringValue()).isEqualTo("BUDGET_EXHAUSTED");

            assertThat(acme.answer("approvals.relay", policy.vote("ann", APPROVE, first, 1))
                            .at("/error/message")
                            .stringValue())
                    .contains("another member's node");
            bank.result("approvals.relay", policy.vote("ann", APPROVE, first, 1));
            bank.result("approvals.relay", policy.vote("ben", APPROVE, first, 1));
            assertThat(verify(cluster, bank, policy, first).isApproved()).isTrue();
            cluster.assertSameChain();

            for (Opening request : requests) {
                acme.result("approvals.relay", policy.vote("cat", REJECT, request, 1));
            }
            acme.result("approvals.relay", policy.vote("ben", WITHDRAW, first, 2));
            acme.result("approvals.relay", policy.cancel(requests.get(1)));
            acme.result("approvals.send", policy.revoke("ben", true));
            assertThat(acme.answer("kv.put", Map.of("key", "junk", "value", "x"))
                            .at("/error/data/code")
                            .stringValue())
                    .as("the budget was used up all the time")
                    .isEqualTo("BUDGET_EXHAUSTED");
            assertThat(verify(cluster, acme, policy, first))
                    .isInstanceOfSatisfying(
                            ApprovalResult.Judged.class,
                            judged -> assertThat(judged.verdict().getStatus().name())
                                    .isEqualTo("REJECTED"));
        }
    }

    private static ApprovalResult verify(InProcessCluster cluster, Rpc node, TestPolicy policy, Opening request)
            throws InterruptedException {
        String name = request.getId().getName().getName();
        JsonNode receipt = node.result("chain.receipt", Map.of("policy", policy.pin(), "request", name));
        return new ApprovalReceipts(cluster.genesis(), Optional.empty())
                .verify(
                        HexFormat.of().parseHex(receipt.get("receipt").stringValue()),
                        ApprovalQuery.of(
                                Hash.of(HexFormat.of().parseHex(policy.pin())),
                                name,
                                request.getRequest().getSubjectsList(),
                                Instant.now()));
    }
}
