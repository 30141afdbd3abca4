package io.quorate.node.rpc;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.crypto.keystore.DevelopmentKeys.CHARLIE;
import static io.quorate.crypto.keystore.DevelopmentKeys.DAVE;
import static io.quorate.node.rpc.TestOwners.setStake;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.chain.governance.Governance;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** membership.md: the methods with which owners govern. Two of the three members are a quorum. */
class GovernanceRpcTest {
    private RpcHarness rpc;
    private TestOwners owners;

    @BeforeEach
    void start(@TempDir Path directory) {
        rpc = new RpcHarness(
                        directory,
                        RpcHarness.defaults().withCalls(RpcHarness.withFinalityTimeout(Duration.ofMinutes(1))))
                .withLedger();
        owners = new TestOwners(rpc.node);
    }

    @AfterEach
    void stop() {
        rpc.close();
    }

    private JsonNode stateOf(Proposal proposal) {
        return rpc.result("proposal.get", "['" + Proposals.id(proposal) + "']").get("proposal");
    }

    private void execute(Proposal proposal) {
        rpc.result("member.submit", owners.approval(ALICE, 1, proposal));
        rpc.result("member.submit", owners.approval(BOB, 1, proposal));
    }

    @Test
    void aProposalShowsWhoHasApprovedAndWhoIsMissing() {
        Proposal proposal = owners.proposal(setStake("charlie", 5));
        assertThat(rpc.error("proposal.get", "['" + Proposals.id(proposal) + "']")
                        .get("code")
                        .intValue())
                .isEqualTo(-32003);

        rpc.result("member.submit", owners.approval(ALICE, 1, proposal));

        JsonNode approvals = stateOf(proposal).get("approvals");
        assertThat(approvals.get("given").findValuesAsText("member")).containsExactly("alice");
        assertThat(approvals.get("missing").findValuesAsText("member")).containsExactly("bob", "charlie");
        assertThat(approvals.get("power").longValue()).isEqualTo(1);
        assertThat(approvals.get("quorumPower").longValue()).isEqualTo(2);
        assertThat(rpc.node.submitted())
                .extracting(Transaction::sender)
                .containsExactly(rpc.node.nodeKey().publicKey());

        rpc.result("member.submit", owners.approval(BOB, 1, proposal));

        assertThat(stateOf(proposal).get("status").textValue()).isEqualTo("executed");
        assertThat(rpc.result("member.get", "['charlie']").at("/member/stake").intValue())
                .isEqualTo(5);
    }

    @Test
    void aMemberCannotBlockAProposalBySigningFirst() {
        Proposal wanted = owners.proposal(setStake("alice", 5));
        Proposal rival =
                wanted.toBuilder().setActions(0, setStake("charlie", 5)).build();
        OwnerAction.Builder withdraw = OwnerAction.newBuilder();
        withdraw.getWithdrawBuilder().setProposal(Proposals.bytes(Proposals.id(wanted)));
        rpc.result("member.submit", owners.approval(CHARLIE, 1, rival));
        rpc.result("member.submit", owners.approval(CHARLIE, 2, wanted));
        rpc.result("member.submit", owners.request("charlie", CHARLIE, 3, withdraw.build()));

        execute(wanted);

        JsonNode listed = rpc.result("proposal.list", "[]").get("proposals");
        assertThat(listed.findValuesAsText("id"))
                .containsExactly(
                        Proposals.id(rival).toHex(), Proposals.id(wanted).toHex());
        assertThat(listed.findValuesAsText("status")).containsExactly("open", "executed");
        assertThat(rpc.result("member.list", "[]").findValuesAsText("stake")).containsExactly("5", "1", "1");
    }

    @Test
    void anApprovalByAReplacedOwnerKeyIsMissingAgain() {
        Proposal proposal = owners.proposal(setStake("charlie", 5));
        rpc.result("member.submit", owners.approval(ALICE, 1, proposal));
        Signer next = DAVE.operator().signer();
        OwnerAction.Builder replace = OwnerAction.newBuilder();
        replace.getReplaceOwnerBuilder().setKey(OwnerRequests.newKey(next, "alice", next.publicKey(), Role.OWNER));

        rpc.result("member.submit", owners.request("alice", ALICE, 2, replace.build()));

        assertThat(stateOf(proposal).at("/approvals/missing").findValuesAsText("member"))
                .contains("alice");
        assertThat(rpc.result("member.get", "{'key':'" + next.publicKey() + "'}")
                        .at("/member/account")
                        .textValue())
                .isEqualTo(ALICE.owner().publicKey().toHex());
        assertThat(rpc.error("member.get", "{'key':'" + ALICE.owner().publicKey() + "'}")
                        .get("message")
                        .textValue())
                .endsWith("of member alice was revoked");
    }

    @Test
    void aFailedProposalSaysWhichActionFailed() {
        Proposal proposal = owners.proposal(setStake("alice", 5), setStake("nobody", 5));

        execute(proposal);

        assertThat(stateOf(proposal).get("failure").textValue())
                .startsWith("action 2 failed with UNKNOWN_MEMBER: the chain has no member");
    }

    @Test
    void aProposalIsShownAsExpiredBeforeItIsDeleted() {
        Proposal proposal = owners.proposal(setStake("alice", 5));
        rpc.result("member.submit", owners.approval(ALICE, 1, proposal));

        rpc.node.pass(Duration.ofMinutes(61));

        assertThat(stateOf(proposal).get("status").textValue()).isEqualTo("expired");
    }

    @Test
    void theNodeSignsNothingForARequestThatIsNotAuthentic() {
        OwnerAction approve = OwnerAction.newBuilder()
                .setApprove(owners.proposal(setStake("alice", 5)))
                .build();

        assertThat(refusal(owners.request("alice", BOB, 1, approve))).isEqualTo("WRONG_OWNER_KEY");
        assertThat(refusal(owners.request("alice", ALICE, 2, approve))).isEqualTo("WRONG_SEQUENCE");
        assertThat(refusal(owners.request("dave", DAVE, 1, approve))).isEqualTo("UNKNOWN_MEMBER");
        assertThat(rpc.error("member.submit", "['ff','00','00']").get("code").intValue())
                .isEqualTo(-32602);
        String late = owners.request("alice", ALICE, 1, approve);
        rpc.node.pass(Duration.ofMinutes(60).minusSeconds(5));
        assertThat(refusal(late)).as("it could expire on its way").isEqualTo("REQUEST_EXPIRED");
        rpc.node.pass(Duration.ofMinutes(1));
        assertThat(refusal(late)).isEqualTo("REQUEST_EXPIRED");

        assertThat(rpc.node.submitted()).isEmpty();
    }

    private String refusal(String request) {
        return rpc.error("member.submit", request).at("/data/code").textValue();
    }

    @Test
    void copiesOfAPendingRequestAreNotCarried() throws Exception {
        String request = owners.approval(ALICE, 1, owners.proposal(setStake("alice", 5)));
        FakeNode.Behaviour ledger = rpc.node.behaviour();
        CompletableFuture<Transaction> carried = new CompletableFuture<>();
        rpc.node.behave(transaction -> {
            carried.complete(transaction);
            return new FakeNode.Fate.Silence();
        });
        CompletableFuture<JsonNode> first = CompletableFuture.supplyAsync(() -> rpc.call("member.submit", request));
        Transaction pending = carried.get(1, TimeUnit.MINUTES);

        assertThat(rpc.error("member.submit", request).get("message").textValue())
                .contains("is being submitted");

        assertThat(rpc.node.submitted()).containsExactly(pending);
        rpc.node.behave(ledger);
        rpc.node.submit(pending).join();
        first.get(1, TimeUnit.MINUTES);
        assertThat(refusal(request)).isEqualTo("WRONG_SEQUENCE");
    }

    @Test
    void changedParametersAreShownAsThoseOfTheNextEpoch() {
        assertThat(rpc.result("chain.parameters", "[]").has("next")).isFalse();
        Action.Builder faster = Action.newBuilder();
        faster.getSetParametersBuilder().getParametersBuilder().setBlockIntervalMillis(500);

        execute(owners.proposal(faster.build()));

        JsonNode parameters = rpc.result("chain.parameters", "[]");
        assertThat(parameters.at("/current/blockIntervalMillis").intValue()).isEqualTo(1_000);
        assertThat(parameters.at("/next/blockIntervalMillis").intValue()).isEqualTo(500);
    }

    @Test
    void anUpgradeShowsWhoIsReadyAndWhatThisNodeLacks() {
        Action.Builder upgrade = Action.newBuilder();
        upgrade.getScheduleUpgradeBuilder().setName("two").setProtocolVersion(2);
        Proposal proposal = owners.proposal(upgrade.build());
        execute(proposal);

        rpc.node
                .submit(new TransactionBuilder(
                                FakeNode.CHAIN, new BlockTime(rpc.node.clock().millis()).plus(Duration.ofMinutes(5)))
                        .add(Governance.declareReady(Proposals.id(proposal)))
                        .sign(BOB.operator().signer()))
                .join();

        JsonNode plan = rpc.result("chain.upgrade", "[]").get("upgrade");
        assertThat(plan.at("/ready/given").findValuesAsText("member")).containsExactly("bob");
        assertThat(plan.at("/ready/missing").findValuesAsText("member")).containsExactly("alice", "charlie");
        assertThat(plan.get("lacks").textValue()).contains("protocol version 2");
    }
}
