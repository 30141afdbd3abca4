package io.quorate.node.rpc;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.chain.module.Operation;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.StorageBudget;
import io.quorate.protocol.types.Transaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What callers and operators see of the storage budget. The node belongs to member bob. */
class StorageBudgetRpcTest {
    private static final StorageBudget BUDGET = new StorageBudget(100_000, Duration.ofDays(1));
    private static final String LINEARIZABLE = "{'consistency':'linearizable'}";

    @TempDir
    Path directory;

    private long salt;

    private RpcHarness start(RpcConfig config) {
        return new RpcHarness(directory, config, new FakeNode().withBudget(BUDGET)).withLedger();
    }

    /** A transaction of bob that fails, and spends a little more than 60,000 bytes. */
    private Transaction junk(RpcHarness rpc) {
        Transaction.Draft draft = new Transaction.Draft(
                FakeNode.CHAIN,
                BOB.operator().publicKey(),
                new Transaction.Salt(0, salt++),
                new BlockTime(rpc.node.clock().millis() + 600_000),
                List.of(Operation.of("none", StringValue.of("x".repeat(60_000))).encode()));
        return draft.signed(BOB.operator().signer().sign(draft.signingBytes()));
    }

    private void spend(RpcHarness rpc) {
        assertThat(rpc.node.submit(junk(rpc)).join()).isEmpty();
    }

    @Test
    void aRefusalSaysWhenToRetry() {
        try (RpcHarness rpc = start(RpcHarness.defaults())) {
            spend(rpc);
            spend(rpc);

            JsonNode write = rpc.error(
                    "tx.submit", "['" + HexFormat.of().formatHex(junk(rpc).bytes()) + "']");
            JsonNode read = rpc.error("member.list", LINEARIZABLE);

            assertThat(write.at("/data/code").stringValue()).isEqualTo("BUDGET_EXHAUSTED");
            assertThat(read.get("code").intValue()).isEqualTo(ErrorCode.STALE.number());
            assertThat(read.at("/data/retryAfterMillis").longValue()).isPositive();
            assertThat(Duration.ofMillis(write.at("/data/retryAfterMillis").longValue()))
                    .as("the time in which an overshoot of about 23,000 bytes is repaid")
                    .isBetween(Duration.ofHours(5), Duration.ofHours(6));
        }
    }

    @Test
    void operatorsSeeBalancesAndWhoHasUsedUpOne() {
        try (RpcHarness rpc = start(RpcHarness.defaults())) {
            spend(rpc);
            assertThat(rpc.result("member.get", "['bob']")
                            .at("/member/storage/balance")
                            .longValue())
                    .isBetween(38_000L, 40_000L);
            assertThat(rpc.result("consensus.health", "[]").get("shortages").findValuesAsString("exhausted"))
                    .containsExactly("false");

            spend(rpc);

            assertThat(rpc.result("consensus.health", "[]").get("shortages"))
                    .singleElement()
                    .satisfies(shortage -> {
                        assertThat(shortage.get("exhausted").booleanValue()).isTrue();
                        assertThat(shortage.get("problem").stringValue()).contains("storage budget of member bob");
                    });
        }
    }

    @Test
    void linearizableReadsOfThePublicLeaveHalfOfTheBudgetOfTheNodesMember() {
        try (RpcHarness rpc = start(
                RpcHarness.defaults().withAccess(RpcHarness.requiring("secret").asPublic()))) {
            assertThat(rpc.result("member.list", LINEARIZABLE)
                            .at("/members/1/storage/balance")
                            .longValue())
                    .isLessThan(BUDGET.bytes());
            spend(rpc);

            assertThat(rpc.error("member.list", LINEARIZABLE).get("message").stringValue())
                    .contains("half of its storage budget");
        }
    }

    @Test
    void requestsOfOtherMembersLeaveHalfOfTheBudgetOfTheNodesMember() {
        try (RpcHarness rpc = start(RpcHarness.defaults())) {
            TestOwners owners = new TestOwners(rpc.node);
            var proposal = owners.proposal(TestOwners.setStake("charlie", 5));
            spend(rpc);

            assertThat(rpc.error("member.submit", owners.approval(ALICE, 1, proposal))
                            .get("message")
                            .stringValue())
                    .contains("carries no requests of other members");
            assertThat(rpc.result("member.submit", owners.approval(BOB, 1, proposal))
                            .get("member")
                            .stringValue())
                    .isEqualTo("bob");
        }
    }
}
