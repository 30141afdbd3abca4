package io.quorate.node.rpc;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.crypto.keystore.DevelopmentKeys.CHARLIE;
import static io.quorate.crypto.keystore.DevelopmentKeys.DAVE;
import static io.quorate.node.rpc.TestOwners.forced;
import static io.quorate.node.rpc.TestOwners.setStake;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.api.governance.SettingsBase;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.GovernanceAnswers.ChainParameters;
import io.quorate.api.rpc.GovernanceAnswers.Objections;
import io.quorate.api.rpc.GovernanceAnswers.ProposalCheck;
import io.quorate.chain.governance.Governance;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.proto.KvProto;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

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
        assertThat(approvals.get("given").findValuesAsString("member")).containsExactly("alice");
        assertThat(approvals.get("missing").findValuesAsString("member")).containsExactly("bob", "charlie");
        assertThat(approvals.get("power").longValue()).isEqualTo(1);
        assertThat(approvals.get("quorumPower").longValue()).isEqualTo(2);
        assertThat(rpc.node.submitted())
                .extracting(Transaction::sender)
                .containsExactly(rpc.node.nodeKey().publicKey());

        rpc.result("member.submit", owners.approval(BOB, 1, proposal));

        assertThat(stateOf(proposal).get("status").stringValue()).isEqualTo("executed");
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
        assertThat(listed.findValuesAsString("id"))
                .containsExactly(
                        Proposals.id(rival).toHex(), Proposals.id(wanted).toHex());
        assertThat(listed.findValuesAsString("status")).containsExactly("open", "executed");
        assertThat(rpc.result("member.list", "[]").findValuesAsString("stake")).containsExactly("5", "1", "1");
    }

    @Test
    void anApprovalByAReplacedOwnerKeyIsMissingAgain() {
        Proposal proposal = owners.proposal(setStake("charlie", 5));
        rpc.result("member.submit", owners.approval(ALICE, 1, proposal));
        Signer next = DAVE.operator().signer();
        OwnerAction.Builder replace = OwnerAction.newBuilder();
        replace.getReplaceOwnerBuilder().setKey(OwnerRequests.newKey(next, "alice", next.publicKey(), Role.OWNER));

        rpc.result("member.submit", owners.request("alice", ALICE, 2, replace.build()));

        assertThat(stateOf(proposal).at("/approvals/missing").findValuesAsString("member"))
                .contains("alice");
        assertThat(rpc.result("member.get", "{'key':'" + next.publicKey() + "'}")
                        .at("/member/account")
                        .stringValue())
                .isEqualTo(ALICE.owner().publicKey().toHex());
        assertThat(rpc.error("member.get", "{'key':'" + ALICE.owner().publicKey() + "'}")
                        .get("message")
                        .stringValue())
                .endsWith("of member alice was revoked");
    }

    @Test
    void aFailedProposalSaysWhichActionFailed() {
        Proposal proposal = owners.proposal(setStake("alice", 5), setStake("nobody", 5));

        rpc.result("member.submit", forced(owners.approval(ALICE, 1, proposal)));
        rpc.result("member.submit", forced(owners.approval(BOB, 1, proposal)));

        assertThat(stateOf(proposal).get("failure").stringValue())
                .startsWith("action 2 failed with UNKNOWN_MEMBER: the chain has no member");
    }

    private static Action upgrade(String name) {
        Action.Builder action = Action.newBuilder();
        action.getScheduleUpgradeBuilder().setName(name).setProtocolVersion(2);
        return action.build();
    }

    private static Action interval(int millis) {
        Action.Builder action = Action.newBuilder();
        action.getSetParametersBuilder().getParametersBuilder().setBlockIntervalMillis(millis);
        return action.build();
    }

    private static ByteString quota(long maxKeys) {
        return KvProto.Settings.newBuilder().setMaxKeys(maxKeys).build().toByteString();
    }

    private static Action settings(long maxKeys) {
        Action.Builder action = Action.newBuilder();
        action.getSetParametersBuilder().addSettingsBuilder().setModule("kv").setSettings(quota(maxKeys));
        return action.build();
    }

    private static Action upgradeWithSettings() {
        Action.Builder action = upgrade("kv-9").toBuilder();
        action.getScheduleUpgradeBuilder()
                .addModulesBuilder()
                .setName("kv")
                .setVersion(9)
                .setSettings(quota(9));
        return action.build();
    }

    /** A proposal that is built on the settings of now. */
    private Proposal drafted(Action action) {
        return SettingsBase.of(Json.parse(rpc.result("chain.parameters", "[]"), ChainParameters.class))
                .stamp(owners.proposal(action));
    }

    /** Why the node refuses an approval, which {@code proposal.check} must have said beforehand. */
    private String objection(DevelopmentKeys owner, long sequence, Proposal proposal) {
        Objections checked = Json.parse(rpc.result("proposal.check", TestOwners.content(proposal)), ProposalCheck.class)
                .objections();
        int carried = rpc.node.submitted().size();
        JsonNode error = rpc.error("member.submit", owners.approval(owner, sequence, proposal));
        assertThat(error.at("/data/code").stringValue()).isEqualTo("PROPOSAL_REFUSED");
        assertThat(error.get("message").stringValue()).isEqualTo(String.join("; also, ", checked.all()));
        assertThat(rpc.node.submitted()).hasSize(carried);
        return error.get("message").stringValue();
    }

    static Stream<Arguments> failingActions() {
        Action.Builder cancel = Action.newBuilder();
        cancel.getCancelUpgradeBuilder().setName("other");
        Action.Builder unknown = settings(1).toBuilder();
        unknown.getSetParametersBuilder().getSettingsBuilder(0).setModule("none");
        return Stream.of(
                Arguments.of(upgrade("second"), "UPGRADE_PENDING: the upgrade first is scheduled"),
                Arguments.of(cancel.build(), "NO_SUCH_UPGRADE"),
                Arguments.of(unknown.build(), "INVALID_SETTINGS"),
                Arguments.of(setStake("nobody", 5), "UNKNOWN_MEMBER"));
    }

    @ParameterizedTest
    @MethodSource("failingActions")
    void aProposalThatWouldFailIsRefusedAtItsFirstApproval(Action action, String reason) {
        execute(owners.proposal(upgrade("first")));

        assertThat(objection(CHARLIE, 1, owners.proposal(setStake("alice", 5), action)))
                .startsWith("action 2 would fail with " + reason);
        assertThat(rpc.result("member.get", "['alice']").at("/member/stake").intValue())
                .isOne();
    }

    static Stream<Arguments> conflicts() {
        return Stream.of(
                Arguments.of(settings(1), settings(2), "also sets the settings of module kv"),
                Arguments.of(settings(1), upgradeWithSettings(), "also sets the settings of module kv"),
                Arguments.of(interval(500), interval(600), "also sets block-interval"),
                Arguments.of(setStake("bob", 2), setStake("bob", 3), "also sets the stake of bob"),
                Arguments.of(upgrade("first"), upgrade("second"), "would fail with UPGRADE_PENDING"));
    }

    @ParameterizedTest
    @MethodSource("conflicts")
    void ofTwoProposalsThatConflictOnlyOneGainsApprovals(Action first, Action second, String reason) {
        Proposal earlier = drafted(first);
        rpc.result("member.submit", owners.approval(ALICE, 1, earlier));
        rpc.node.pass(Duration.ofSeconds(1));
        Proposal later = drafted(second);

        assertThat(objection(BOB, 1, later)).contains(Proposals.id(earlier).toHex(), reason);

        rpc.result("member.submit", forced(owners.approval(BOB, 1, later)));
        assertThat(objection(CHARLIE, 1, earlier)).contains(Proposals.id(later).toHex());
        rpc.result("member.submit", owners.approval(CHARLIE, 1, later));
        assertThat(stateOf(later).get("status").stringValue()).isEqualTo("executed");
    }

    @Test
    void anApprovalIsRefusedIfTheSettingsHaveChangedSinceTheProposalWasDrafted() {
        List<Proposal> late = List.of(drafted(settings(2)), drafted(upgradeWithSettings()));

        execute(drafted(settings(1)));

        assertThat(late)
                .allSatisfy(
                        proposal -> assertThat(objection(CHARLIE, 1, proposal)).contains("may undo"));
    }

    @Test
    void settingsThatAScheduledUpgradeWillReplaceAreRefused() {
        execute(drafted(upgradeWithSettings()));

        assertThat(objection(CHARLIE, 1, drafted(settings(1))))
                .contains("upgrade kv-9 will replace the settings of module kv");
    }

    @Test
    void aProposalThatCannotPassIsInNobodysWay() {
        Proposal failing = owners.proposal(setStake("bob", 2), setStake("nobody", 2));
        rpc.result("member.submit", forced(owners.approval(CHARLIE, 1, failing)));
        rpc.result("member.submit", forced(owners.approval(CHARLIE, 2, owners.proposal(settings(1)))));

        rpc.result("member.submit", owners.approval(ALICE, 1, owners.proposal(setStake("bob", 3))));
        rpc.result("member.submit", owners.approval(ALICE, 2, drafted(settings(2))));

        assertThat(rpc.result("proposal.list", "[]").get("total").intValue()).isEqualTo(4);
    }

    @Test
    void onlyAWellFormedProposalIsChecked() {
        assertThat(List.of("['ff']", TestOwners.content(owners.proposal(Action.getDefaultInstance()))))
                .allSatisfy(content -> assertThat(rpc.error("proposal.check", content)
                                .at("/data/parameter")
                                .stringValue())
                        .isEqualTo("content"));
    }

    @Test
    void aProposalIsShownAsExpiredBeforeItIsDeleted() {
        Proposal proposal = owners.proposal(setStake("alice", 5));
        rpc.result("member.submit", owners.approval(ALICE, 1, proposal));

        rpc.node.pass(Duration.ofMinutes(61));

        assertThat(stateOf(proposal).get("status").stringValue()).isEqualTo("expired");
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
        return rpc.error("member.submit", request).at("/data/code").stringValue();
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

        assertThat(rpc.error("member.submit", request).get("message").stringValue())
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
        assertThat(plan.at("/ready/given").findValuesAsString("member")).containsExactly("bob");
        assertThat(plan.at("/ready/missing").findValuesAsString("member")).containsExactly("alice", "charlie");
        assertThat(plan.get("lacks").stringValue()).contains("protocol version 2");
    }
}
