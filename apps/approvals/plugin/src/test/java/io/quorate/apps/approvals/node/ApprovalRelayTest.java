package io.quorate.apps.approvals.node;

import static io.quorate.modules.proto.ApprovalsProto.Choice.APPROVE;
import static io.quorate.modules.proto.ApprovalsProto.Choice.REJECT;
import static io.quorate.modules.proto.ApprovalsProto.Choice.WITHDRAW;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.TokenAnswers.Token;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signer;
import io.quorate.crypto.ssh.SshSignature;
import io.quorate.modules.approvals.PolicyKeys;
import io.quorate.modules.approvals.PolicyStatements;
import io.quorate.modules.approvals.StatementCalls;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Lift;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.node.rpc.FakeNode;
import io.quorate.node.rpc.RpcConfig;
import io.quorate.node.rpc.RpcHarness;
import io.quorate.node.rpc.TestSocket;
import io.quorate.node.rpc.access.Tokens;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.StorageBudget;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * The methods {@code approvals.statement}, {@code approvals.relay} and {@code approvals.send} (approvals.md, Relaying).
 */
@Tag("full")
class ApprovalRelayTest extends ApprovalFixture {
    private JsonNode refusal(Map<String, ?> parameters) {
        return rpc.error("approvals.relay", json(parameters));
    }

    private String refusal(Map<String, Object> call, Object signature) {
        return refusal(Map.of("call", call.get("call"), "signature", signature))
                .get("message")
                .stringValue();
    }

    private static String code(JsonNode error) {
        return error.at("/data/code").stringValue();
    }

    /** Signs the statement that the node gives for a call, as ssh-keygen would. */
    private String signature(Map<String, Object> call, Signer key, String namespace) {
        String statement = rpc.result("approvals.statement", json(Map.of("call", call.get("call"))))
                .get("statement")
                .stringValue();
        return SshSignature.sign(key, namespace, statement.getBytes(StandardCharsets.UTF_8))
                .toText();
    }

    private int sent() {
        return rpc.node.submitted().size();
    }

    @Test
    void aStatementThatWouldFailGetsOneLineAndIsNotSent() {
        start(new FakeNode());
        Opening request = open(policy.request("v1"));
        Map<String, Object> vote = policy.vote("ann", APPROVE, request, 1);
        String valid = signature(vote, TestPolicy.signer("ann"), "quorate-vote");
        int before = sent();

        assertThat(refusal(vote, policy.vote("ann", REJECT, request, 1).get("signature")))
                .contains("not valid for this statement");
        assertThat(refusal(vote, signature(vote, TestPolicy.signer("ben"), "quorate-vote")))
                .contains(TestPolicy.key("ben").fingerprint());
        assertThat(refusal(vote, signature(vote, TestPolicy.signer("ann"), "git")))
                .contains("-n quorate-vote");
        assertThat(refusal(vote, valid.replace("U1NI", "")))
                .contains("malformed")
                .hasLineCount(1);
        assertThat(refusal(vote, valid.replace("-----END SSH SIGNATURE-----", "")))
                .contains("give both lines");
        assertThat(refusal(policy.publish(), valid)).contains("only the calls open, approve");
        assertThat(code(refusal(policy.vote("ann", APPROVE, request, 2)))).isEqualTo("WRONG_NUMBER");
        assertThat(code(refusal(policy.open(policy.request("ben", "v2", 1))))).isEqualTo("KEY_NOT_LISTED");
        assertThat(code(rpc.error("approvals.send", json(policy.revoke("ben", true)))))
                .as("the key is not one of this node's member")
                .isEqualTo("KEY_NOT_LISTED");
        assertThat(sent()).isEqualTo(before);

        relay(Map.of("call", vote.get("call"), "signature", valid));
        assertThat(code(refusal(vote))).as("a replay").isEqualTo("WRONG_NUMBER");
        assertThat(sent()).isEqualTo(before + 1);
    }

    @Test
    void aStatementThatWasSignedWithCrLfIsRefusedForItsLineEnds() {
        start(new FakeNode());
        Opening request = policy.request("v1");
        String changed =
                PolicyStatements.opening(FakeNode.CHAIN, request).text().replace("\n", "\r\n");

        JsonNode error = refusal(TestPolicy.signed(StatementCalls.open(request), "ci", () -> changed));

        assertThat(code(error)).isEqualTo("INVALID_SIGNATURE");
        assertThat(error.get("message").stringValue()).contains("save it with LF line ends");
    }

    @Test
    void malformedCallsAreInvalidParameters() {
        start(new FakeNode());
        Object signature = policy.open(policy.request("v1")).get("signature");
        int before = sent();

        for (String call : List.of(
                "{}",
                "[]",
                "7",
                "{'nothing':{}}",
                "{'open':{}}",
                "{'approve':{}}",
                "{'oppose':{'vote':{'choice':9}}}",
                "{'cancel':{}}",
                "{'lift':{}}",
                "{'revoke':{}}",
                "{'publish':{}}",
                "{'prune':{}}")) {
            Map<String, Object> unsigned = Map.of("call", RpcHarness.parse(call.replace('\'', '"')));
            assertThat(List.of(
                            rpc.error("approvals.statement", json(unsigned)),
                            rpc.error("approvals.send", json(unsigned)),
                            refusal(Map.of("call", unsigned.get("call"), "signature", signature))))
                    .as(call)
                    .allMatch(error -> error.get("code").intValue() == ErrorCode.INVALID_PARAMS.number());
        }
        assertThat(sent()).isEqualTo(before);
    }

    @Test
    void aReplayedOpeningSendsNoTransaction() {
        start(new FakeNode());
        Opening request = policy.request("v1");
        assertThat(relay(policy.open(request)).has("txId")).isTrue();
        int before = sent();

        JsonNode waiting = relay(policy.open(request));
        open(request, "ann", "ben");
        JsonNode approved = relay(policy.open(request));

        assertThat(List.of(status(waiting), status(approved))).containsExactly("WAITING", "APPROVED");
        assertThat(List.of(waiting, approved)).noneMatch(answer -> answer.has("txId"));
        assertThat(sent()).as("only the two votes").isEqualTo(before + 2);
    }

    @Test
    void aCancelledRequestCannotBeOpenedOrCancelledAgainByAReplay() {
        start(new FakeNode());
        Opening request = open(policy.request("v1"));
        assertThat(status(relay(policy.cancel(request)))).isEqualTo("CANCELLED");
        int before = sent();

        assertThat(code(refusal(policy.open(request)))).isEqualTo("WRONG_NUMBER");
        assertThat(code(refusal(policy.cancel(request)))).isEqualTo("ATTEMPT_CLOSED");
        assertThat(sent()).isEqualTo(before);
    }

    /** Holds the transaction of a call back until a second call has arrived, and returns both answers. */
    private List<JsonNode> atOnce(Map<String, ?> first, Map<String, ?> second) throws Exception {
        FakeNode.Behaviour ledger = rpc.node.behaviour();
        CompletableFuture<Transaction> held = new CompletableFuture<>();
        rpc.node.behave(
                transaction -> held.complete(transaction) ? new FakeNode.Fate.Silence() : ledger.of(transaction));
        CompletableFuture<JsonNode> one = callAside(first);
        Transaction transaction = held.get();
        CompletableFuture<Void> tried = new CompletableFuture<>();
        rpc.node.onSnapshot(() -> tried.complete(null));
        CompletableFuture<JsonNode> other = callAside(second);
        tried.get();
        synchronized (rpc.node) {
            TransactionResult result = ((FakeNode.Fate.Sealed) ledger.of(transaction)).result();
            rpc.node.seal(List.of(transaction), List.of(result));
        }
        return List.of(one.get(), other.get());
    }

    private CompletableFuture<JsonNode> callAside(Map<String, ?> parameters) {
        return CompletableFuture.supplyAsync(
                () -> rpc.call("approvals.relay", json(parameters)), task -> new Thread(task).start());
    }

    @Test
    void twoIdenticalOpeningsAtOnceBothSucceedWithOneTransaction() throws Exception {
        start(new FakeNode());
        Map<String, Object> opening = policy.open(policy.request("v1"));
        int before = sent();

        assertThat(atOnce(opening, opening))
                .extracting(answer -> status(answer.path("result")))
                .containsExactly("WAITING", "WAITING");
        assertThat(sent()).isEqualTo(before + 1);
    }

    @Test
    void aCopyOfAVoteThatIsUnderWayIsNotSent() throws Exception {
        start(new FakeNode());
        Map<String, Object> vote = policy.vote("ann", APPROVE, open(policy.request("v1")), 1);
        int before = sent();

        List<JsonNode> answers = atOnce(vote, vote);

        assertThat(status(answers.get(0).path("result"))).isEqualTo("WAITING");
        assertThat(code(answers.get(1).path("error"))).isEqualTo("WRONG_NUMBER");
        assertThat(sent()).isEqualTo(before + 1);
    }

    @Test
    void aWithdrawalThatArrivesWhileTheApprovalIsUnderWayFollowsIt() throws Exception {
        start(new FakeNode());
        Opening request = open(policy.request("v1"), "ben");

        assertThat(atOnce(policy.vote("ann", APPROVE, request, 1), policy.vote("ann", WITHDRAW, request, 1)))
                .extracting(answer -> status(answer.path("result")))
                .containsExactly("APPROVED", "WAITING");
    }

    @Test
    void aStatementCanBeSentAgainAfterItsTransactionWasRefused() {
        start(new FakeNode());
        Map<String, Object> opening = policy.open(policy.request("v1"));
        FakeNode.Behaviour ledger = rpc.node.behaviour();
        rpc.node.behave(transaction -> new FakeNode.Fate.Rejected(new Rejection("MEMPOOL_FULL", "no room")));
        assertThat(code(refusal(opening))).isEqualTo("MEMPOOL_FULL");

        rpc.node.behave(ledger);

        assertThat(status(relay(opening))).isEqualTo("WAITING");
    }

    @Test
    void aStaleNodeSendsNothing() {
        start(new FakeNode());
        int before = sent();
        rpc.node.becomeUnhealthy("no block finalized for 30 s");

        assertThat(refusal(policy.open(policy.request("v1"))).get("code").intValue())
                .isEqualTo(ErrorCode.STALE.number());
        assertThat(sent()).isEqualTo(before);
    }

    @Test
    void theNodeRelaysTheVotesOfOtherMembersPeopleWithItsOwnOperatorKey() {
        start(new FakeNode());
        Opening request = open(policy.request("v1"), "ben");

        assertThat(status(relay(policy.vote("cat", APPROVE, request, 1)))).isEqualTo("APPROVED");
        assertThat(rpc.node.submitted())
                .extracting(Transaction::sender)
                .containsOnly(DevelopmentKeys.ALICE.operator().publicKey());
    }

    @Test
    void theOwnerLiftsARevocationBySigningTheStatementThatTheNodeGives() {
        start(new FakeNode());
        Map<String, Object> vote = policy.vote("ann", APPROVE, open(policy.request("v1")), 1);
        Map<String, Object> lift = TestPolicy.unsigned(Call.newBuilder()
                .setLift(Lift.newBuilder()
                        .setPolicy(policy.name())
                        .setMember("alice")
                        .setKey(PolicyKeys.encode(TestPolicy.key("ann")))));
        assertThat(rpc.error("approvals.statement", json(lift)).get("message").stringValue())
                .contains("is not revoked");
        send(policy.revoke("ann", false));
        assertThat(code(refusal(vote))).isEqualTo("SIGNER_REVOKED");

        String signature = signature(lift, DevelopmentKeys.ALICE.owner().signer(), "quorate-vote");
        relay(Map.of("call", lift.get("call"), "signature", signature));

        assertThat(status(relay(vote))).isEqualTo("WAITING");
    }

    @Test
    void aMemberWithoutBudgetStillRelaysWhatStopsARequest() {
        start(new FakeNode()
                .withClock(InstantSource.fixed(Instant.now()))
                .withBudget(new StorageBudget(2_000_000, Duration.ofDays(1))));
        List<Opening> requests = IntStream.range(0, 10)
                .mapToObj(number -> open(policy.request("v" + number), "ben"))
                .toList();
        JsonNode write;
        do {
            write = rpc.call("kv.put", "['junk','" + "x".repeat(16_000) + "']");
        } while (write.has("result"));
        assertThat(code(write.get("error"))).isEqualTo("BUDGET_EXHAUSTED");

        JsonNode approval = refusal(policy.vote("cat", APPROVE, requests.get(0), 1));

        assertThat(code(approval)).isEqualTo("BUDGET_EXHAUSTED");
        assertThat(approval.get("message").stringValue()).contains("member alice", "another member's node");
        assertThat(approval.at("/data/retryAfterMillis").longValue()).isPositive();
        for (Opening request : requests) {
            assertThat(status(relay(policy.vote("cat", REJECT, request, 1)))).isEqualTo("WAITING");
            assertThat(status(relay(policy.vote("ben", WITHDRAW, request, 2)))).isEqualTo("WAITING");
        }
        assertThat(status(relay(policy.cancel(requests.get(0))))).isEqualTo("CANCELLED");
        assertThat(status(send(policy.cancelAsOperator(requests.get(1))))).isEqualTo("CANCELLED");
        assertThat(send(policy.revoke("ann", false)).has("txId")).isTrue();
        assertThat(send(policy.revoke("ann", true)).has("txId")).isTrue();
    }

    @Test
    void openingsLeaveAQuarterOfTheBudgetToVotesAndOtherWrites() {
        start(new FakeNode()
                .withClock(InstantSource.fixed(Instant.now()))
                .withBudget(new StorageBudget(1_000_000, Duration.ofDays(1))));
        Opening honest = open(policy.request("v1"));
        JsonNode answer;
        int number = 0;
        do {
            answer = rpc.call("approvals.relay", json(policy.open(policy.request("bot", "spam-" + number++, 1))));
        } while (answer.has("result"));

        assertThat(answer.at("/error/message").stringValue()).contains("less than a quarter", "another member's node");
        assertThat(status(relay(policy.vote("ann", APPROVE, honest, 1)))).isEqualTo("WAITING");
        assertThat(rpc.call("kv.put", "['colour','blue']").has("result")).isTrue();
    }

    @Test
    void aRevocationDoesNotWaitForRelayedStatements() throws Exception {
        start(new FakeNode());
        Opening request = open(policy.request("v1"));
        FakeNode.Behaviour ledger = rpc.node.behaviour();
        CompletableFuture<Transaction> held = new CompletableFuture<>();
        rpc.node.behave(
                transaction -> held.complete(transaction) ? new FakeNode.Fate.Silence() : ledger.of(transaction));
        CompletableFuture<JsonNode> vote = callAside(policy.vote("ann", REJECT, request, 1));
        held.get();

        assertThat(send(policy.revoke("ann", true)).has("txId")).isTrue();

        assertThat(vote).isNotDone();
    }

    @Test
    void withoutATokenOnlyTheOpeningsOfPinnedPoliciesAreRelayed() throws Exception {
        start(new FakeNode());
        TestPolicy other = new TestPolicy(FakeNode.CHAIN, "alice/other", MEMBERS, Instant.now());
        send(other.publish());
        Opening known = other.request("v1");
        relay(other.open(known));
        RpcConfig open = RpcHarness.withSettings(Map.of("policies", policy.pin()))
                .withAccess(RpcHarness.requiring("secret").asPublic());

        try (RpcHarness stranger = new RpcHarness(directory.resolve("public"), open, rpc.node)) {
            assertThat(stranger.error("approvals.relay", json(other.open(other.request("v2"))))
                            .get("message")
                            .stringValue())
                    .contains("only for the policies that its operator has pinned");
            open.access()
                    .tokens()
                    .create(
                            new Token(
                                    "approver",
                                    List.of("relay"),
                                    0,
                                    "operator",
                                    Optional.empty(),
                                    Optional.empty(),
                                    Optional.empty()),
                            Tokens.hash("of-approver"),
                            Optional.empty());
            try (TestSocket approver =
                    new TestSocket(stranger.server.address(), Map.of("Authorization", "Bearer of-approver"))) {
                assertThat(approver.call("approvals.relay", json(other.open(other.request("v2"))))
                                .toString())
                        .contains("only for the policies that its operator has pinned");
            }
            assertThat(status(stranger.result("approvals.relay", json(other.vote("ann", REJECT, known, 1)))))
                    .isEqualTo("WAITING");
            assertThat(status(stranger.result("approvals.relay", json(policy.open(policy.request("v2"))))))
                    .isEqualTo("WAITING");
        }
    }
}
