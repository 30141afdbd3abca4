package io.quorate.apps.approvals.node;

import static io.quorate.modules.proto.ApprovalsProto.Choice.APPROVE;
import static io.quorate.modules.proto.ApprovalsProto.Choice.REJECT;
import static io.quorate.modules.proto.ApprovalsProto.Choice.WITHDRAW;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.module.ProtoJson;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.apps.approvals.client.PolicyReference;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.approvals.ApprovalsModule;
import io.quorate.modules.approvals.StatementCalls;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.node.rpc.FakeNode;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The methods that read policies and attempts. {@code GoldenAnswersTest} has their whole answers. */
@Tag("full")
class PolicyMethodsTest extends ApprovalFixture {
    private volatile Duration ahead = Duration.ZERO;

    @BeforeEach
    void start() {
        start(new FakeNode().withClock(() -> Instant.now().plus(ahead)));
    }

    private void pass(Duration time) {
        ahead = time;
        rpc.node.seal(List.of(), List.of());
    }

    private List<String> waiting(String filter) {
        return rpc.result("approvals.waiting", "{" + filter + "}")
                .get("attempts")
                .findValuesAsString("name");
    }

    /** Those of ann, ben and cat for whose keys anything waits. */
    private List<String> awaited() {
        return List.of("ann", "ben", "cat").stream()
                .filter(person -> !waiting("'key':'" + TestPolicy.key(person).fingerprint() + "'")
                        .isEmpty())
                .toList();
    }

    private JsonNode get(String parameters) {
        return rpc.result("approvals.get", "{'policy':'alice/releases'," + parameters + "}");
    }

    private WaitingRequests reported(String... pinned) {
        return new PinnedRequests(
                        rpc.node,
                        DevelopmentKeys.ALICE.operator().publicKey(),
                        List.of(pinned).stream().map(PolicyReference::new).toList())
                .read();
    }

    @Test
    void aRequestWaitsForThoseWhoHaveNeitherApprovedNorRejectedIt() {
        Opening request = open(policy.request("v1"));
        assertThat(awaited()).containsExactly("ann", "ben", "cat");

        relay(policy.vote("ann", APPROVE, request, 1));
        relay(policy.vote("ben", REJECT, request, 1));

        assertThat(awaited()).containsExactly("cat");
        assertThat(waiting("'member':'charlie'")).containsExactly("v1");
        assertThat(waiting("'member':'bob'")).isEmpty();
        assertThat(waiting("'person':'cat'")).containsExactly("v1");
        assertThat(waiting("'person':'ann'")).isEmpty();
        pass(Duration.ofDays(1));
        assertThat(waiting("")).isEmpty();
    }

    @Test
    void anApprovalThatLosesAVoteByAWithdrawalWaitsAgain() {
        Opening request = open(policy.request("v1"), "ann", "ben");
        assertThat(awaited()).isEmpty();

        relay(policy.vote("ann", WITHDRAW, request, 2));

        assertThat(awaited()).containsExactly("ann", "cat");
    }

    @Test
    void anApprovalThatLosesAVoteByATheftWaitsForThoseWhoCanSign() {
        open(policy.request("v1"), "ann", "ben");

        send(policy.revoke("ann", true));

        assertThat(awaited()).containsExactly("cat");
        JsonNode attempt = get("'name':'v1'").get("attempt");
        assertThat(attempt.at("/summary/status").stringValue()).isEqualTo("WAITING");
        assertThat(attempt.get("votes").findValuesAsString("standing")).containsExactly("STOLEN", "STANDS");
    }

    @Test
    void aPolicyThatIsNotPinnedAppearsOnlyWhenItIsAskedFor() {
        TestPolicy other = new TestPolicy(FakeNode.CHAIN, "alice/bait", MEMBERS, Instant.now());
        send(other.publish());
        relay(other.open(other.request("bait")));
        open(policy.request("v1"));

        JsonNode answer = rpc.result("approvals.waiting", "{}");

        assertThat(answer.toString()).doesNotContain("bait");
        assertThat(answer.get("policies")).extracting(JsonNode::stringValue).containsExactly("alice/releases");
        assertThat(answer.get("unknownPins")).extracting(JsonNode::stringValue).containsExactly("bob/absent");
        assertThat(waiting("")).as("pinned twice, and listed once").containsExactly("v1");
        assertThat(waiting("'policy':'" + other.pin() + "'")).containsExactly("bait");
        assertThat(reported().requests()).isEmpty();
        assertThat(reported(policy.pin()).requests()).singleElement().satisfies(request -> {
            assertThat(request.attempt().name()).isEqualTo("v1");
            assertThat(request.people()).containsExactly("ann");
        });
    }

    @Test
    void anOldPinFollowsThePolicyThroughItsAmendments() {
        open(policy.request("v1"));
        Opening amendment = open(
                policy.amendment("add-dan", next -> next.getGroupsBuilder(2).addPeople(TestPolicy.person("dan"))));
        assertThat(waiting("'key':'" + TestPolicy.key("dan").fingerprint() + "'"))
                .containsExactly("add-dan");

        open(amendment, "ann", "ben");

        JsonNode found = rpc.result("approvals.policy", "['" + policy.pin() + "']");
        assertThat(found.at("/policy/number").intValue()).isEqualTo(2);
        assertThat(waiting("")).isEmpty();
        assertThat(get("'name':'v1'").at("/attempt/summary/lapse").stringValue())
                .isEqualTo("POLICY_AMENDED");
    }

    @Test
    void aSignerWhoOpensAndCancelsWithoutEndHidesNoRequestOfAnother() {
        open(policy.request("v1"));
        List<Operation> flood = new ArrayList<>();
        for (int number = 0; number < 100; number++) {
            Opening opening = policy.request("bot", "spam-" + number, 1);
            flood.add(operation(policy.open(opening)));
            flood.add(operation(policy.cancelAsOperator(opening)));
            if (flood.size() == 40) {
                execute(flood);
                flood.clear();
            }
        }
        open(policy.request("v2"));

        JsonNode answer = rpc.result("approvals.waiting", "{}");

        assertThat(answer.get("attempts").findValuesAsString("name")).containsExactlyInAnyOrder("v1", "v2");
        assertThat(answer.get("complete").booleanValue()).isTrue();
    }

    @Test
    void aSignerWithMoreApprovedRequestsThanItsShareHidesNoRequestOfAnother() {
        open(policy.request("v1"));
        // Two signers share the 4,000 attempts that one call examines.
        List<Operation> flood = new ArrayList<>();
        for (int number = 0; number < 2_001; number++) {
            Opening opening = policy.request("bot", "build-" + number, 1);
            flood.add(operation(policy.open(opening)));
            flood.add(operation(policy.vote("ann", APPROVE, opening, 1)));
            flood.add(operation(policy.vote("ben", APPROVE, opening, 1)));
            if (flood.size() == 30 || number == 2_000) {
                execute(flood);
                flood.clear();
            }
        }

        JsonNode answer = rpc.result("approvals.waiting", "{}");

        assertThat(answer.get("attempts").findValuesAsString("name")).containsExactly("v1");
        assertThat(answer.get("complete").booleanValue()).isFalse();
        assertThat(reported(policy.name()).complete()).isFalse();
    }

    private static Operation operation(Map<String, Object> parameters) {
        Call call = (Call) ProtoJson.parse(Call.getDefaultInstance(), (JsonNode) parameters.get("call"));
        return ApprovalsModule.operation(
                parameters.get("signature") instanceof String text
                        ? StatementCalls.signed(call, VoteSignature.parse(text))
                        : call);
    }

    private void execute(List<Operation> operations) {
        Signer operator = DevelopmentKeys.ALICE.operator().signer();
        Transaction.Draft draft = new Transaction.Draft(
                FakeNode.CHAIN,
                operator.publicKey(),
                new Transaction.Salt(0, 0),
                new BlockTime(rpc.node.clock().millis() + 600_000),
                operations.stream().map(Operation::encode).toList());
        Transaction transaction = draft.signed(operator.sign(draft.signingBytes()));
        assertThat(rpc.node.submit(transaction).join()).isEmpty();
        assertThat(rpc.node.find(transaction.id()).orElseThrow().result()).isInstanceOf(TransactionResult.Ok.class);
    }

    @Test
    void listsContinueWhereTheyStoppedAndKeepRequestsAndAmendmentsApart() {
        List<String> names = List.of("a", "a b", "a/1", "ab", "b", "b1", "c");
        names.forEach(name -> open(policy.request(name)));
        open(policy.amendment("a", next -> next.setRequesterVotes(true)));

        for (int limit : List.of(1, 3, 7, 100)) {
            assertThat(all("'limit':" + limit)).isEqualTo(names);
        }
        assertThat(all("'limit':2,'prefix':'a'")).containsExactly("a", "a b", "a/1", "ab");
        assertThat(all("'limit':1,'prefix':'b'")).containsExactly("b", "b1");
        assertThat(all("'prefix':'d'")).isEmpty();
        assertThat(all("'amendments':true")).containsExactly("a");
        assertThat(rpc.result("approvals.list", "{'policy':'alice/releases','prefix':'a','after':'b'}")
                        .get("attempts"))
                .isEmpty();
    }

    private List<String> all(String filter) {
        List<String> names = new ArrayList<>();
        String after = "";
        while (true) {
            JsonNode page = rpc.result("approvals.list", "{'policy':'alice/releases'," + filter + after + "}");
            names.addAll(page.get("attempts").findValuesAsString("name"));
            if (!page.has("next")) {
                return names;
            }
            after = ",'after':'" + page.get("next").stringValue() + "'";
        }
    }

    @Test
    void aPrunedRequestIsLeftOutAndDoesNotEndAList() {
        Opening pruned = open(policy.request("a"));
        open(policy.request("b"));
        pass(Duration.ofDays(32));

        send(TestPolicy.unsigned(Call.newBuilder().setPrune(pruned.getId())));

        assertThat(all("'limit':1")).containsExactly("b");
        assertThat(rpc.error("approvals.get", "['alice/releases','a']")
                        .get("message")
                        .stringValue())
                .contains("was pruned");
    }

    @Test
    void anAttemptComesWithTheTenBeforeItAndTheLastApprovedOne() {
        Opening first = open(policy.request("v1"), "ann", "ben");
        relay(policy.vote("ann", REJECT, first, 2));
        relay(policy.cancel(first));
        IntStream.rangeClosed(2, 13).forEach(number -> relay(policy.cancel(open(policy.request("ci", "v1", number)))));

        JsonNode earlier = get("'name':'v1'").get("earlier");

        assertThat(earlier)
                .extracting(attempt -> attempt.at("/summary/attempt").intValue())
                .containsExactly(12, 11, 10, 9, 8, 7, 6, 5, 4, 3, 1);
        assertThat(earlier.at("/10/objections").findValuesAsString("signer")).containsExactly("ann");
        assertThat(get("'name':'v1','attempt':2").get("earlier")).hasSize(1);
    }

    @Test
    void whatDoesNotExistIsNotFoundAndMalformedNamesAreNoInternalErrors() {
        open(policy.request("v1"));
        for (String method : List.of("approvals.policy", "approvals.waiting", "approvals.list")) {
            assertFails(method, "['alice/none']", ErrorCode.NOT_FOUND);
            assertFails(method, "['" + "00".repeat(32) + "']", ErrorCode.NOT_FOUND);
            assertFails(method, "['releases']", ErrorCode.INVALID_PARAMS);
        }
        for (String rest : List.of("'v2'", "'v1',true", "'v1',false,2", "'v1/1'", "'" + "\u20ac".repeat(128) + "'")) {
            assertFails("approvals.get", "['alice/releases'," + rest + "]", ErrorCode.NOT_FOUND);
        }
        for (String text : List.of("\\ud800", "\\u0000", "\ud83d\ude00".repeat(128))) {
            for (JsonNode answer : List.of(
                    raw("approvals.get", "'policy':'alice/releases','name':'" + text + "'"),
                    raw("approvals.list", "'policy':'alice/releases','prefix':'" + text + "'"),
                    raw("approvals.list", "'policy':'alice/releases','after':'" + text + "'"),
                    raw("approvals.policy", "'policy':'alice/" + text + "'"),
                    raw("chain.receipt", "'policy':'" + policy.pin() + "','request':'" + text + "'"))) {
                assertThat(answer.at("/error/code").intValue(0))
                        .as("%s", answer)
                        .isNotEqualTo(ErrorCode.INTERNAL_ERROR.number());
                assertThat(answer.toString()).doesNotContain("later pin");
            }
        }
        assertFails("approvals.list", "{'policy':'alice/releases','limit':101}", ErrorCode.INVALID_PARAMS);
        assertFails("chain.receipt", "{'key':'k','request':'v1'}", ErrorCode.INVALID_PARAMS);
        assertFails("chain.receipt", "{'key':'k','policy':'" + policy.pin() + "'}", ErrorCode.INVALID_PARAMS);
        assertFails(
                "chain.receipt",
                "{'policy':'" + policy.pin() + "','request':'a','amendment':'b'}",
                ErrorCode.INVALID_PARAMS);
    }

    private JsonNode raw(String method, String parameters) {
        return rpc.answer(("{'jsonrpc':'2.0','id':1,'method':'" + method + "','params':{" + parameters + "}}")
                .replace('\'', '"'));
    }

    private void assertFails(String method, String parameters, ErrorCode code) {
        JsonNode error = rpc.error(method, parameters);
        assertThat(error.get("code").intValue())
                .as("%s %s: %s", method, parameters, error)
                .isEqualTo(code.number());
    }
}
