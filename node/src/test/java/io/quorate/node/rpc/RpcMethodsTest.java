package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.apps.approvals.node.ApprovalFixture;
import io.quorate.apps.approvals.node.TestPolicy;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.approvals.StatementCalls;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.values.KvCalls;
import io.quorate.network.transport.Clocks;
import io.quorate.node.rpc.access.Rights;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.mempool.Isolation.Isolated;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls every method on a node with the real ledger. */
class RpcMethodsTest {
    @TempDir
    Path directory;

    private RpcHarness rpc;

    @BeforeEach
    void start() {
        rpc = new RpcHarness(directory).withLedger();
    }

    @AfterEach
    void stop() {
        rpc.close();
    }

    private static Transaction transaction(String key) {
        return signed(KvCalls.put("alice/" + key, Bytes.ofText("v")));
    }

    private static Transaction signed(Operation... operations) {
        return signedBy(DevelopmentKeys.ALICE, operations);
    }

    private static Transaction signedBy(DevelopmentKeys keys, Operation... operations) {
        Signer signer = keys.operator().signer();
        Transaction.Draft draft = new Transaction.Draft(
                FakeNode.CHAIN,
                signer.publicKey(),
                new Transaction.Salt(1, 2),
                new BlockTime(System.currentTimeMillis() + 1_800_000),
                Stream.of(operations).map(Operation::encode).toList());
        return draft.signed(signer.sign(draft.signingBytes()));
    }

    private static String hex(Transaction transaction) {
        return HexFormat.of().formatHex(transaction.bytes());
    }

    @Test
    void twoOfThreeVotesMakeADecision() {
        for (String instance : List.of("a", "b", "c")) {
            JsonNode registered = rpc.result("system.register", "{'instanceId':'" + instance + "'}");
            assertThat(registered.get("registered").booleanValue()).isTrue();
            assertThat(registered.get("publicKey").textValue()).hasSize(64);
        }
        JsonNode first = rpc.result("system.quorum.vote", "['a', 'lunch', 'soup', 3]");
        assertThat(first.get("voted").booleanValue()).isTrue();
        assertThat(first.get("quorumReached").booleanValue()).isFalse();
        assertThat(first.has("finalDecision")).isFalse();
        assertThat(first.get("voteCount").intValue()).isEqualTo(1);

        JsonNode again = rpc.error("system.quorum.vote", "['a', 'lunch', 'soup']");
        assertThat(again.get("code").intValue()).isEqualTo(-32000);
        assertThat(again.at("/data/code").textValue()).isEqualTo("ALREADY_VOTED");
        assertThat(again.at("/data/txId").textValue()).hasSize(64);

        JsonNode mismatch = rpc.error("system.quorum.vote", "['b', 'lunch', 'soup', 5]");
        assertThat(mismatch.at("/data/code").textValue()).isEqualTo("RULES_MISMATCH");

        JsonNode second = rpc.result("system.quorum.vote", "['b', 'lunch', 'soup']");
        assertThat(second.get("quorumReached").booleanValue()).isTrue();
        assertThat(second.get("finalDecision").textValue()).isEqualTo("soup");
        assertThat(second.get("voteCount").intValue()).isEqualTo(2);
        assertThat(rpc.result("tx.get", "['" + second.get("txId").textValue() + "']")
                        .get("height"))
                .isEqualTo(second.get("height"));

        JsonNode late = rpc.error("system.quorum.vote", "['c', 'lunch', 'salad']");
        assertThat(late.at("/data/code").textValue()).isEqualTo("DECISION_CLOSED");

        JsonNode state = rpc.result("system.get_state", "{'decision':'lunch','instanceId':'b'}");
        assertThat(state.at("/decision/status").textValue()).isEqualTo("DECIDED");
        assertThat(state.at("/decision/result").textValue()).isEqualTo("soup");
        assertThat(state.at("/decision/votes")).hasSize(2);
        assertThat(state.at("/decision/tally/0/weight").intValue()).isEqualTo(2);
        assertThat(state.at("/instance/vote/value").textValue()).isEqualTo("soup");
        JsonNode whole = rpc.result("system.get_state", "{}").get("summary");
        assertThat(whole.get("instances").intValue()).isEqualTo(3);
        assertThat(whole.at("/latestDecisions/0/topic").textValue()).isEqualTo("lunch");
    }

    /** limits.md, HTTP: page sizes are bounded. */
    @Test
    void pagesAreLimitedAndContiguous() {
        for (String instance : List.of("a", "b", "c")) {
            rpc.result("system.register", "['" + instance + "']");
            rpc.result("system.quorum.vote", "['" + instance + "', 'pages', 'x', 5]");
        }
        List<String> voters = new ArrayList<>();
        for (int offset = 0; offset < 4; offset += 2) {
            JsonNode page = rpc.result("system.get_state", "{'decision':'pages','offset':" + offset + ",'limit':2}");
            JsonNode votes = page.at("/decision/votes");
            assertThat(votes).hasSizeLessThanOrEqualTo(2);
            assertThat(page.at("/decision/tally/0/weight").intValue())
                    .as("whatever the page")
                    .isEqualTo(3);
            assertThat(page.at("/decision/tallyCount").intValue()).isEqualTo(1);
            assertThat(page.at("/decision/nextOffset").asInt(-1)).isEqualTo(offset == 0 ? 2 : -1);
            voters.addAll(votes.findValuesAsText("instanceId"));
        }
        assertThat(voters).containsExactly("alice/a", "alice/b", "alice/c");
        for (String tooLong : List.of(
                "system.get_state {'decision':'pages','limit':101}",
                "system.get_state {'limit':101}",
                "chain.block {'height':1,'limit':1001}",
                "consensus.evidence {'limit':1001}")) {
            String[] call = tooLong.split(" ", 2);
            JsonNode error = rpc.error(call[0], call[1]);
            assertThat(error.get("code").intValue()).as(tooLong).isEqualTo(-32602);
            assertThat(error.at("/data/parameter").textValue()).as(tooLong).isEqualTo("limit");
        }
    }

    @Test
    void registeringAgainChangesNothing() {
        JsonNode first = rpc.result("system.register", "['a']");
        int transactions = rpc.node.submitted().size();
        assertThat(rpc.result("system.register", "['a']").get("publicKey")).isEqualTo(first.get("publicKey"));
        assertThat(rpc.node.submitted()).hasSize(transactions);
    }

    @Test
    void anInstanceRegisteredByAnotherKeyIsRefused() {
        Operation register = KeyPossession.registerInstance(
                "alice/theirs",
                DevelopmentKeys.DAVE.operator().signer(),
                DevelopmentKeys.ALICE.owner().publicKey(),
                List.of());
        rpc.result("tx.submit", "['" + hex(signed(register)) + "']");
        JsonNode taken = rpc.error("system.register", "['theirs']");
        assertThat(taken.get("code").intValue()).isEqualTo(-32001);
        assertThat(taken.at("/data/code").textValue()).isEqualTo("INSTANCE_TAKEN");
        JsonNode foreign = rpc.error("system.quorum.vote", "['theirs', 'lunch', 'soup']");
        assertThat(foreign.get("code").intValue()).isEqualTo(-32006);
        assertThat(foreign.at("/data/code").textValue()).isEqualTo("NOT_OWNER");
    }

    @Test
    void theErrorForAnUnknownInstanceSuggestsToRegister() {
        JsonNode error = rpc.error("system.quorum.vote", "['nobody', 'lunch', 'soup']");
        assertThat(error.get("code").intValue()).isEqualTo(-32006);
        assertThat(error.at("/data/code").textValue()).isEqualTo("NOT_REGISTERED");
        assertThat(error.get("message").textValue()).contains("system.register");
    }

    @Test
    void theErrorForAnInvalidVoteNamesTheParameter() {
        assertNamed("['no spaces', 'lunch', 'soup']", "instanceId");
        assertNamed("['', 'lunch', 'soup']", "instanceId");
        assertNamed("['a', '', 'soup']", "decision");
        assertNamed("['a', '" + "t".repeat(129) + "', 'soup']", "decision");
        assertNamed("['a', 'lunch', '" + "v".repeat(5_000) + "']", "value");
        assertNamed("['a', 'lunch', 'soup', 0]", "totalInstances");
        assertNamed("['a', 'lunch', 'soup', 1001]", "totalInstances");
        assertNamed("['a', 'lunch', 'soup', '3']", "totalInstances");
        assertNamed("{'instanceId':'a','decision':'lunch','value':'soup','weight':7}", "weight");
    }

    private void assertNamed(String params, String parameter) {
        JsonNode error = rpc.error("system.quorum.vote", params);
        assertThat(error.get("code").intValue()).isEqualTo(-32602);
        assertThat(error.at("/data/parameter").textValue()).isEqualTo(parameter);
    }

    @Test
    void aValueCanBeWrittenReadAndReplaced() {
        JsonNode put = rpc.result("kv.put", "{'key':'k','value':'gr\u00fc\u00df'}");
        assertThat(put.get("created").booleanValue()).isTrue();
        JsonNode got = rpc.result("kv.get", "['k']");
        assertThat(got.get("value").textValue()).isEqualTo("gr\u00fc\u00df");
        assertThat(got.get("height")).isEqualTo(put.get("height"));
        assertThat(got.get("owner").textValue())
                .isEqualTo(DevelopmentKeys.ALICE.operator().publicKey().toHex());
        assertThat(rpc.result("kv.put", "['k','2']").get("created").booleanValue())
                .isFalse();
        assertThat(rpc.error("kv.get", "['other']").get("code").intValue()).isEqualTo(-32003);
    }

    @Test
    void aTransactionSignedByTheClientBecomesFinal() {
        Transaction transaction = transaction("mine");
        String id = transaction.id().toString();
        assertThat(rpc.result("tx.wait", "['" + id + "', 1]").get("status").textValue())
                .isEqualTo("UNKNOWN");
        assertThat(rpc.result("tx.submit", "['" + hex(transaction) + "']")
                        .get("id")
                        .textValue())
                .isEqualTo(id);
        JsonNode waited = rpc.result("tx.wait", "['" + id + "']");
        assertThat(waited.at("/receipt/ok").booleanValue()).isTrue();
        assertThat(rpc.result("tx.get", "['" + id + "']")).isEqualTo(waited);
        for (int i = 0; i < 200; i++) {
            assertThat(rpc.result("tx.wait", "['" + id + "', 0]"))
                    .as("a final transaction is returned even with timeout 0")
                    .isEqualTo(waited);
        }
        assertThat(rpc.result("tx.submit", "['" + hex(transaction) + "']")).isEqualTo(waited);
    }

    @Test
    void aSubmissionThatWaitsReturnsTheReceipt() {
        Transaction transaction = transaction("mine");
        String id = transaction.id().toString();
        JsonNode done = rpc.result("tx.submit", "['" + hex(transaction) + "', 10000]");
        assertThat(done.at("/receipt/ok").booleanValue()).isTrue();
        assertThat(done).isEqualTo(rpc.result("tx.get", "['" + id + "']"));
        assertThat(rpc.result("tx.submit", "['" + hex(transaction) + "', 10000]"))
                .isEqualTo(done);
    }

    @Test
    void aSubmissionThatIsNotFinalInTimeIsReportedAsPending() {
        rpc.node.behave(transaction -> new FakeNode.Fate.Silence());
        Transaction transaction = transaction("mine");
        JsonNode pending = rpc.result("tx.submit", "{'transaction': '" + hex(transaction) + "', 'waitMillis': 1}");
        assertThat(pending.get("status").textValue()).isEqualTo("PENDING");
        assertThat(rpc.result("tx.get", "['" + transaction.id() + "']")
                        .get("status")
                        .textValue())
                .as("the node remembers its expiry")
                .isEqualTo("PENDING");
    }

    @Test
    void theTransactionsOfOneBodyAreSubmittedTogether() {
        List<Transaction> both = List.of(transaction("one"), transaction("other"));
        String calls = both.stream()
                .map(transaction -> "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"tx.submit\",\"params\":[\""
                        + hex(transaction) + "\"]}")
                .collect(Collectors.joining(",", "[", ",5]"));

        assertThat(rpc.answer(calls)).hasSize(3);
        assertThat(rpc.node.batches()).containsExactly(both);
    }

    @Test
    void anExceptionDuringSubmissionBecomesAnInternalError() {
        rpc.node.behave(transaction -> {
            throw new IllegalStateException("on purpose");
        });
        assertThat(rpc.error("tx.submit", "['" + hex(transaction("mine")) + "']")
                        .get("code")
                        .intValue())
                .isEqualTo(-32603);
    }

    @Test
    void theWaitOfASubmissionIsLimited() {
        JsonNode error = rpc.error("tx.submit", "['" + hex(transaction("mine")) + "', 60001]");
        assertThat(error.at("/data/parameter").textValue()).isEqualTo("waitMillis");
    }

    /** Lengths are counted in code points, as in the ledger. */
    @Test
    void lengthsAreCountedInCodePoints() {
        String topic = "\ud83d\uddf3".repeat(128);
        assertThat(rpc.error("system.get_state", "{'decision':'" + topic + "'}")
                        .get("code")
                        .intValue())
                .as("valid, but there is no such decision")
                .isEqualTo(-32003);
        assertThat(rpc.error("system.get_state", "{'decision':'" + topic + "x'}")
                        .at("/data/parameter")
                        .textValue())
                .isEqualTo("decision");
    }

    /** rpc-access.md, Scopes. */
    @Test
    void thePublicMayNeitherUseTheNodesKeysNorChangeIt() {
        Workers workers = new Workers(1, 1, new LimitTree(Clocks.system()));
        JsonRpc calls = MethodsFixture.jsonRpc(rpc.node, directory, workers);
        for (String method : List.of(
                "system.register",
                "system.quorum.vote",
                "system.quorum.open",
                "system.quorum.commit",
                "system.quorum.reveal",
                "system.batch.process",
                "kv.put",
                "net.addPeer",
                "net.ban",
                "net.unban",
                "node.prune")) {
            assertThat(code(calls, method, false)).as(method).isEqualTo(-32007);
            assertThat(code(calls, method, true)).as(method).isEqualTo(-32602);
        }
        assertThat(code(calls, "node.snapshot", false)).isEqualTo(-32007);
        assertThat(code(calls, "node.snapshots", false)).isEqualTo(-32007);
        for (String method : List.of("kv.get", "tx.submit", "tx.wait", "tx.get", "chain.block", "chain.certificate")) {
            assertThat(code(calls, method, false)).as(method).isEqualTo(-32602);
        }
        workers.close();
    }

    private static int code(JsonRpc calls, String method, boolean trusted) {
        String body = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"" + method + "\"}";
        byte[] answer = calls.answer(
                        body.getBytes(StandardCharsets.UTF_8),
                        Caller.overHttp(
                                ResourceScope.LOCAL,
                                trusted ? Rights.DEVELOPER : Rights.PUBLIC,
                                new Capacity(Limit.NONE).open(ResourceScope.LOCAL, 0)))
                .join()
                .orElseThrow();
        return RpcHarness.parse(new String(answer, StandardCharsets.UTF_8))
                .at("/error/code")
                .intValue();
    }

    @Test
    void malformedTransactionsAreRefused() {
        for (String bad : List.of("", "00", "0x00", "zz", "0", "00".repeat(300))) {
            JsonNode error = rpc.error("tx.submit", "['" + bad + "']");
            assertThat(error.get("code").intValue()).as(bad).isEqualTo(-32602);
            assertThat(error.at("/data/parameter").textValue()).isEqualTo("transaction");
        }
        assertThat(rpc.error("tx.get", "['00']").at("/data/parameter").textValue())
                .isEqualTo("id");
    }

    /** limits.md, HTTP: small requests must be cheap. */
    @Test
    void aBlockWithoutListedTransactionsIsReadByItsHeaderOnly() {
        JsonNode whole = rpc.result("chain.block", "{'height':0}");
        rpc.node.onRead(() -> {
            throw new IllegalStateException("a block body was read");
        });
        assertThat(rpc.result("chain.block", "{'height':0,'limit':0}")).isEqualTo(whole);
    }

    @Test
    void aBlockIsFoundByHeightOrId() {
        rpc.result("kv.put", "['k','v']");
        JsonNode head = rpc.result("chain.head", "[]");
        assertThat(head.get("height").intValue()).isEqualTo(1);
        JsonNode block = rpc.result("chain.block", "{'height':1}");
        assertThat(block.get("id")).isEqualTo(head.get("id"));
        assertThat(block.at("/transactions/0/ok").booleanValue()).isTrue();
        assertThat(rpc.result("chain.block", "{'id':'" + head.get("id").textValue() + "'}"))
                .isEqualTo(block);
        assertThat(rpc.result("chain.block", "{'height':1,'offset':1}").get("transactions"))
                .isEmpty();
        assertThat(rpc.error("chain.block", "[2]").get("code").intValue()).isEqualTo(-32003);
        assertThat(rpc.error("chain.block", "[-1]").get("code").intValue()).isEqualTo(-32602);
        assertThat(rpc.error("chain.block", "[]").get("code").intValue()).isEqualTo(-32602);
        assertThat(rpc.error("chain.block", "{'height':1,'id':'00'}")
                        .get("code")
                        .intValue())
                .isEqualTo(-32602);
    }

    @Test
    void aBlockWithoutACertificateIsProvenByThatOfADescendant() {
        rpc.result("kv.put", "['k','1']");
        assertThat(rpc.error("chain.certificate", "[1]").get("code").intValue()).isEqualTo(-32003);
        rpc.result("kv.put", "['k','2']");
        JsonNode certificate = rpc.result("chain.certificate", "[1]");
        assertThat(certificate.get("certifiedHeight").intValue()).isEqualTo(2);
        assertThat(certificate.get("signers")).isEqualTo(RpcHarness.parse("[0, 2]"));
        assertThat(certificate.get("signatures")).hasSize(2);
        assertThat(rpc.error("chain.certificate", "[3]").get("code").intValue()).isEqualTo(-32003);
        String first = rpc.result("chain.block", "[1]").get("id").textValue();
        assertThat(rpc.result("chain.certificate", "{'id':'" + first + "'}")).isEqualTo(certificate);
    }

    @Test
    void anEpochIsReturnedWithItsFirstHeightAndValidatorSet() {
        JsonNode epoch = rpc.result("chain.epoch", "[1]");
        assertThat(epoch.get("height").intValue()).isZero();
        byte[] set = HexFormat.of().parseHex(epoch.get("validators").textValue());
        assertThat(StoredForms.validatorSet(set)).isEqualTo(rpc.node.genesis().validators());
        assertThat(epoch.get("validatorsHash").textValue())
                .isEqualTo(rpc.node.genesis().validators().hash().toHex());
        assertThat(rpc.error("chain.epoch", "[2]").get("code").intValue()).isEqualTo(-32003);
        assertThat(rpc.result("chain.head", "[]").get("oldestHeight").intValue())
                .isZero();
    }

    @Test
    void theCurrentRoundIsShownWithValidatorNames() {
        JsonNode state = rpc.result("consensus.state", "[]");
        assertThat(state.at("/leader/name").textValue()).isEqualTo("charlie");
        assertThat(state.at("/self/name").textValue()).isEqualTo("bob");
        assertThat(state.get("phase").textValue()).isEqualTo("VOTING");
        assertThat(state.get("waitingFor").textValue()).isEqualTo("notarize votes of alice (1 of 2 power)");
        assertThat(state.at("/views/0/votes/0/voters/0/name").textValue()).isEqualTo("charlie");
        assertThat(state.get("missing").findValuesAsText("name")).containsExactly("alice", "bob");
        JsonNode set = rpc.result("consensus.validators", "[]");
        assertThat(set.get("validators").findValuesAsText("name")).containsExactly("alice", "bob", "charlie");
        assertThat(set.get("quorumPower").intValue()).isEqualTo(2);
        assertThat(set.get("toleratedPower").intValue()).isZero();
        JsonNode peers = rpc.result("net.peers", "[]");
        assertThat(peers.at("/peers/0/direction").textValue()).isEqualTo("inbound");
        assertThat(peers.at("/peers/0/validator").textValue()).isEqualTo("bob");
        assertThat(peers.at("/peers/0/consensusKey")).isEqualTo(set.at("/validators/1/publicKey"));
        assertThat(peers.at("/peers/0/penaltyScore").intValue()).isEqualTo(60);
    }

    /** Bob's last vote was in another epoch, in which his index may have belonged to another validator. */
    @Test
    void onlyLastVotesOfTheCurrentEpochAreShown() {
        JsonNode validators = rpc.result("consensus.validators", "[]").get("validators");
        assertThat(validators.at("/0").has("lastVote")).isFalse();
        assertThat(validators.at("/1").has("lastVote")).isFalse();
        JsonNode vote = validators.at("/2/lastVote");
        assertThat(vote.get("kind").textValue()).isEqualTo("notarize");
        assertThat(vote.get("view"))
                .isEqualTo(rpc.result("consensus.state", "[]").get("view"));
        assertThat(vote.get("agoMillis").intValue()).isEqualTo(7);
    }

    @Test
    void recentBlocksAndRoundsAreReturnedWithTheirTimes() {
        rpc.node.seal(List.of(), List.of());
        JsonNode recent = rpc.result("consensus.recent", "[]");
        assertThat(recent.at("/blocks/0").has("latencyMicros")).isFalse();
        assertThat(recent.at("/blocks/1/latencyMicros").intValue()).isEqualTo(21_000);
        assertThat(recent.at("/blocks/1/finalMillis").intValue()).isEqualTo(2_000);
        assertThat(recent.at("/rounds/0/leader").intValue()).isEqualTo(2);
        assertThat(recent.at("/rounds/0/proposedMicros").intValue()).isEqualTo(-1_000);
        assertThat(recent.at("/rounds/0/votes/0/index").intValue()).isEqualTo(2);
        assertThat(recent.at("/rounds/0/votes/0/afterMicros").intValue()).isEqualTo(5_000);
        assertThat(recent.at("/rounds/0/votes")).hasSize(1);
        assertThat(recent.at("/rounds/0/certificates/0/kind").textValue()).isEqualTo("notarize");
        assertThat(recent.at("/rounds/0/certificates/0/afterMicros").intValue()).isEqualTo(6_500);
        long height = recent.at("/blocks/1/height").longValue();
        JsonNode less = rpc.result("consensus.recent", "{'fromHeight':" + height + ",'rounds':0}");
        assertThat(less.get("blocks").findValuesAsText("height")).containsExactly("" + height);
        assertThat(less.get("rounds")).isEmpty();
    }

    @Test
    void evidenceIsShownWithItsProof() {
        JsonNode evidence = rpc.result("consensus.evidence", "[]");
        JsonNode one = evidence.at("/pending/0");
        assertThat(one.at("/validators/0/name").textValue()).isEqualTo("bob");
        assertThat(one.get("reason").textValue()).isEqualTo("Equivocation");
        assertThat(one.get("view").intValue()).isEqualTo(1);
        assertThat(StoredForms.evidence(HexFormat.of().parseHex(one.get("bytes").textValue())))
                .isEqualTo(FakeNode.EVIDENCE);
        assertThat(evidence.get("penaltyCount").intValue()).isZero();
        assertThat(evidence.get("penalties")).isEmpty();
    }

    /** ledger.md, Weights. */
    @Test
    void theQuorumCalculatorHandlesAnyNumberOfNodes() {
        assertThat(rpc.result("consensus.quorum", "[]").get("activeNodes").intValue())
                .isEqualTo(3);
        int[][] rows = {
            {1, 1, 1, 1, 0, 0}, {3, 2, 3, 2, 1, 0}, {4, 3, 4, 3, 1, 1}, {7, 4, 6, 5, 2, 2}, {10, 6, 8, 7, 3, 3}
        };
        for (int[] row : rows) {
            JsonNode answer = rpc.result("consensus.quorum", "[" + row[0] + "]");
            assertThat(answer.get("minimum").intValue()).isEqualTo(row[1]);
            assertThat(answer.get("optimal").intValue()).isEqualTo(row[2]);
            assertThat(answer.get("finality").intValue()).isEqualTo(row[3]);
            assertThat(answer.get("toleratedCrashes").intValue()).isEqualTo(row[4]);
            assertThat(answer.get("toleratedByzantine").intValue()).isEqualTo(row[5]);
            // consensus.md, Timers: 3 Delta, with Delta = 250 ms
            assertThat(answer.get("expectedTimeoutMillis").intValue()).isEqualTo(750);
        }
    }

    @Test
    void healthListsValidatorsThatAreNotConnected() {
        JsonNode healthy = rpc.result("consensus.health", "[]");
        assertThat(healthy.get("healthy").booleanValue()).isTrue();
        assertThat(healthy.get("connectedPower").intValue()).isEqualTo(1);
        assertThat(healthy.get("quorumConnected").booleanValue()).isFalse();
        assertThat(healthy.get("notConnected").findValuesAsText("name")).containsExactly("alice", "charlie");
        rpc.node.becomeUnhealthy("no block finalized for 30 s");
        JsonNode unhealthy = rpc.result("consensus.health", "[]");
        assertThat(unhealthy.get("healthy").booleanValue()).isFalse();
        assertThat(unhealthy.get("reason").textValue()).isEqualTo("no block finalized for 30 s");
        assertThat(unhealthy.get("waitingFor").textValue()).isEqualTo("notarize votes of alice (1 of 2 power)");
    }

    @Test
    void healthNamesIsolatedMembersAndTheirModules() {
        rpc.node.isolated = List.of(new Isolated("acme", List.of("dice")));

        assertThat(rpc.result("consensus.health", "[]").get("isolated"))
                .hasToString("[{\"member\":\"acme\",\"modules\":[\"dice\"]}]");
    }

    /** Bob is connected. Another validator is not, so its silence says nothing more. */
    @Test
    void healthNamesConnectedValidatorsThatDoNotVoteAndWrongClocks() {
        PublicKey alice = DevelopmentKeys.ALICE.consensus().publicKey();
        PublicKey bob = DevelopmentKeys.BOB.consensus().publicKey();
        rpc.node.silence(alice, Duration.ofSeconds(40));
        rpc.node.silence(bob, Duration.ofSeconds(42));
        rpc.node.measure(
                Duration.ofMillis(-30),
                new TreeMap<>(Map.of(alice, Duration.ofMillis(900), bob, Duration.ofMillis(-5_000))));
        JsonNode health = rpc.result("consensus.health", "[]");

        assertThat(health.get("notVoting").findValuesAsText("name")).containsExactly("bob");
        assertThat(health.at("/notVoting/0/silentMillis").intValue()).isEqualTo(42_000);
        assertThat(health.get("wrongClocks").findValuesAsText("name")).containsExactly("bob");
        assertThat(health.at("/wrongClocks/0/aheadMillis").intValue()).isEqualTo(-5_000);
        assertThat(health.get("clockAheadMillis").intValue()).isEqualTo(-30);
        assertThat(health.get("finalizing").booleanValue()).isTrue();
    }

    @Test
    void eachVoteOfABatchSucceedsOrFailsOnItsOwn() {
        rpc.result("system.register", "['a']");
        rpc.result("system.register", "['b']");
        JsonNode results = rpc.result(
                        "system.batch.process",
                        "{'votes':[{'instanceId':'a','decision':'d','value':'x'},"
                                + "{'instanceId':'nobody','decision':'d','value':'x'},"
                                + "{'instanceId':'a','decision':'d','value':'y'},"
                                + "{'instanceId':'b','decision':'d','value':'x','totalInstances':3}]}")
                .get("results");
        assertThat(results).hasSize(4);
        assertThat(results.at("/0/voted").booleanValue()).isTrue();
        assertThat(results.at("/1/voted").booleanValue()).isFalse();
        assertThat(results.at("/1/error/code").intValue()).isEqualTo(-32006);
        assertThat(results.at("/2/error/data/code").textValue()).isEqualTo("ALREADY_VOTED");
        assertThat(results.at("/3/finalDecision").textValue()).isEqualTo("x");
        assertThat(rpc.node.batches().get(2)).as("votes submitted together").hasSize(3);
        JsonNode empty = rpc.error("system.batch.process", "[[]]");
        assertThat(empty.at("/data/parameter").textValue()).isEqualTo("votes");
        JsonNode unknown =
                rpc.error("system.batch.process", "[[{'instanceId':'a','decision':'d','value':'x','colour':'red'}]]");
        assertThat(unknown.get("message").textValue()).contains("[0]").contains("colour");
    }

    @Test
    void theOperatorCanAddAndBanPeers() {
        String peer = "12D3KooWEyoppNCUx8Yx66oV9fJnriXwCcXwDDUA2kj6vnc6iDEp";
        String address = "['/ip4/127.0.0.1/tcp/30333/p2p/" + peer + "']";
        assertThat(rpc.result("net.addPeer", address).get("added").booleanValue())
                .isTrue();
        rpc.result("net.ban", "{'target':'" + peer + "','seconds':60}");
        assertThat(rpc.node.operatorCalls())
                .containsExactly("dial /ip4/127.0.0.1/tcp/30333/p2p/" + peer, "ban " + peer + " 60");
        assertThat(rpc.result("net.addPeer", address).get("added").booleanValue())
                .as("a second time")
                .isFalse();
        for (String bad : List.of("/ip4/127.0.0.1/tcp/30333", "127.0.0.1:30333", "/ip4/1/tcp/x/p2p/y")) {
            assertThat(rpc.error("net.addPeer", "['" + bad + "']")
                            .at("/data/parameter")
                            .textValue())
                    .isEqualTo("address");
        }
        assertThat(rpc.error("net.ban", "['nobody']").at("/data/parameter").textValue())
                .isEqualTo("target");
    }

    @Test
    void theOperatorCanTakeSnapshotsAndPrune() {
        JsonNode taken = rpc.result("node.snapshot", "[]");
        assertThat(taken.get("path").textValue())
                .isEqualTo("/base/snapshots/" + taken.get("height").longValue());
        assertThat(taken.get("blockId"))
                .isEqualTo(rpc.result("chain.head", "[]").get("id"));

        JsonNode removed = rpc.result("node.prune", "{'keep':1000}");
        assertThat(rpc.node.operatorCalls()).containsExactly("keep 1000");
        assertThat(removed.toString()).isEqualTo("{\"oldest\":5,\"removed\":4,\"more\":true}");

        assertThat(rpc.error("node.prune", "[999]").at("/data/parameter").textValue())
                .isEqualTo("keep");
        JsonNode full = rpc.error("node.prune", "[7777]");
        assertThat(full.get("code").intValue()).isEqualTo(-32011);
        assertThat(full.get("message").textValue()).isEqualTo("the disk is full: free space");
        assertThat(rpc.error("node.prune", "[8888]").get("code").intValue()).isEqualTo(-32005);
    }

    /** Parameters that open a secret ballot, with deadlines in milliseconds from now. */
    private static String secret(String decision, long commits, long reveals) {
        long now = System.currentTimeMillis();
        return "{'decision':'" + decision + "','ballot':'secret','totalInstances':2,'commitDeadlineMillis':"
                + (now + commits) + ",'revealDeadlineMillis':" + (now + reveals) + "}";
    }

    private static String nonce(int fill) {
        return HexFormat.of().toHexDigits((byte) fill).repeat(Commitment.NONCE_BYTES);
    }

    private static String commitment(String decision, String instance, String value, String nonce) {
        return Commitment.of(
                        FakeNode.CHAIN,
                        decision,
                        "alice/" + instance,
                        value,
                        Bytes.of(HexFormat.of().parseHex(nonce)))
                .toHex();
    }

    /** ledger.md, Secret ballots. */
    @Test
    void aSecretBallotIsCommittedAndThenRevealed() {
        rpc.result("system.register", "['a']");
        rpc.result("system.register", "['b']");
        JsonNode opened = rpc.result("system.quorum.open", secret("hidden", 60_000, 120_000));
        assertThat(opened.at("/decision/status").textValue()).isEqualTo("COMMITTING");
        assertThat(opened.at("/decision/rules/ballot").textValue()).isEqualTo("secret");
        assertThat(opened.get("txId").textValue()).hasSize(64);
        for (String instance : List.of("a", "b")) {
            String made = commitment("hidden", instance, "red", nonce(7));
            JsonNode committed = rpc.result("system.quorum.commit", "['" + instance + "','hidden','" + made + "']");
            assertThat(committed.at("/decision/voteCount").intValue()).isZero();
        }
        int submitted = rpc.node.submitted().size();
        JsonNode early = rpc.error("system.quorum.reveal", "['a','hidden','red','" + nonce(7) + "']");
        assertThat(early.get("code").intValue()).isEqualTo(-32008);
        assertThat(early.at("/data/waitMillis").longValue()).isBetween(1L, 60_000L);
        Operation reveal = QuorumCalls.reveal(
                "alice/a", "hidden", "red", Bytes.of(HexFormat.of().parseHex(nonce(7))));
        JsonNode own = rpc.error("tx.submit", "['" + hex(signed(StakingCalls.leave(), reveal)) + "']");
        assertThat(own.get("code").intValue()).as("signed by the client").isEqualTo(-32008);
        assertThat(rpc.node.submitted()).as("nothing was sent").hasSize(submitted);

        rpc.node.pass(Duration.ofSeconds(61));
        rpc.result("tx.submit", "['" + hex(signed(reveal)) + "']");
        assertThat(rpc.error("system.quorum.reveal", "['a','hidden','blue','" + nonce(7) + "']")
                        .at("/data/code")
                        .textValue())
                .isEqualTo("INVALID_REVEAL");
        JsonNode revealed = rpc.result("system.quorum.reveal", "['a','hidden','red','" + nonce(7) + "']");
        assertThat(revealed.at("/decision/status").textValue()).isEqualTo("REVEALING");
        assertThat(revealed.at("/decision/commits/0/revealed").booleanValue()).isTrue();
        JsonNode last = rpc.result("system.quorum.reveal", "['b','hidden','red','" + nonce(7) + "']");
        assertThat(last.at("/decision/status").textValue()).isEqualTo("DECIDED");
        assertThat(last.at("/decision/result").textValue()).isEqualTo("red");
        assertThat(new OpenRpcSchemas(rpc.result("rpc.discover", "[]")).problems("system.quorum.reveal", last))
                .isEmpty();
    }

    /** ledger.md, Secret ballots: for an unknown decision, the node cannot tell whether the commit deadline has passed. */
    @Test
    void aRevealForAnUnknownDecisionIsRefused() {
        rpc.result("system.register", "['a']");
        int submitted = rpc.node.submitted().size();
        Operation reveal = QuorumCalls.reveal(
                "alice/a", "elsewhere", "red", Bytes.of(HexFormat.of().parseHex(nonce(7))));
        for (JsonNode error : List.of(
                rpc.error("system.quorum.reveal", "['a','elsewhere','red','" + nonce(7) + "']"),
                rpc.error("tx.submit", "['" + hex(signed(reveal)) + "']"))) {
            assertThat(error.get("code").intValue()).isEqualTo(-32003);
            assertThat(error.at("/data/code").textValue()).isEqualTo("NO_SUCH_DECISION");
        }
        assertThat(rpc.node.submitted()).hasSize(submitted);
    }

    @Test
    void theErrorForInvalidRulesNamesTheParameter() {
        String[][] rows = {
            {"{'decision':'d','instances':['a'],'totalInstances':3}", "totalInstances"},
            {"{'decision':'d','instances':['a','a']}", "instances"},
            {"{'decision':'d','weighting':'stake'}", "weighting"},
            {"{'decision':'d','quorum':'most'}", "quorum"},
            {"{'decision':'d','ballot':'secret'}", "commitDeadlineMillis"},
            {"{'decision':'d','ballot':'secret','commitDeadlineMillis':5}", "revealDeadlineMillis"},
            {
                "{'decision':'d','ballot':'secret','commitDeadlineMillis':5,'revealDeadlineMillis':5}",
                "revealDeadlineMillis"
            },
            {"{'decision':'d','ballot':'secret','deadlineMillis':5}", "deadlineMillis"},
            {"{'decision':'d','commitDeadlineMillis':5}", "commitDeadlineMillis"},
            {"{'decision':'d','totalInstances':0}", "totalInstances"},
            {"{'decision':'d','instances':['no spaces']}", "instances"},
            {"{}", "decision"},
        };
        for (String[] row : rows) {
            JsonNode error = rpc.error("system.quorum.open", row[0]);
            assertThat(error.at("/data/parameter").textValue())
                    .as(row[0] + error)
                    .isEqualTo(row[1]);
        }
        assertThat(rpc.node.submitted()).isEmpty();
    }

    @Test
    void everyResultMatchesTheSchemaOfItsMethod() {
        rpc.result("system.register", "['a']");
        String voted = rpc.result("system.quorum.vote", "['a', 'd', 'v', 1]")
                .get("txId")
                .textValue();
        TestOwners owners = new TestOwners(rpc.node);
        Proposal proposal = owners.proposal(TestOwners.setStake("alice", 5));
        List<List<String>> calls = List.of(
                List.of("member.submit", owners.approval(DevelopmentKeys.ALICE, 1, proposal)),
                List.of("member.list", "[]"),
                List.of("member.get", "['alice']"),
                List.of("proposal.list", "[]"),
                List.of("proposal.get", "['" + Proposals.id(proposal) + "']"),
                List.of("chain.parameters", "[]"),
                List.of("chain.upgrade", "[]"),
                List.of("system.register", "['a']"),
                List.of("system.register", "['b']"),
                List.of("system.register", "['alice/c', ['c-']]"),
                List.of("system.register", "['alice/c']"),
                List.of("system.revoke", "['alice/c']"),
                List.of("system.get_state", "{'instanceId':'alice/c'}"),
                List.of("system.identity", "[]"),
                List.of("system.quorum.vote", "['a', 'e', 'v', 2]"),
                List.of("system.quorum.vote", "['a', 'f', 'v', 1]"),
                List.of("system.get_state", "[]"),
                List.of("system.get_state", "['d', 'a']"),
                List.of("kv.put", "['k', 'v']"),
                List.of("kv.get", "['k']"),
                List.of("module.list", "[]"),
                List.of("module.call", "['kv', {'put':{'key':'alice/m'}}]"),
                List.of("module.query", "['kv', {'key':'alice/m'}]"),
                List.of("tx.submit", "['" + hex(transaction("x")) + "']"),
                List.of("tx.get", "['" + voted + "']"),
                List.of("tx.wait", "['" + voted + "']"),
                List.of("chain.head", "[]"),
                List.of("chain.block", "[0]"),
                List.of("chain.certificate", "[1]"),
                List.of("chain.blocks", "[]"),
                List.of("chain.proof", "[1]"),
                List.of("tx.inspect", "['" + voted + "', true]"),
                List.of("tx.list", "[]"),
                List.of("tx.pending", "[]"),
                List.of("chain.epoch", "[1]"),
                List.of("consensus.certificates", "[]"),
                List.of("chain.receipt", "{'tx':'" + voted + "'}"),
                List.of("kv.prove", "['k']"),
                List.of("kv.prove", "['none']"),
                List.of("consensus.state", "[]"),
                List.of("consensus.validators", "[]"),
                List.of("consensus.recent", "[]"),
                List.of("consensus.evidence", "[]"),
                List.of("consensus.quorum", "[]"),
                List.of("consensus.quorum", "[7]"),
                List.of("consensus.health", "[]"),
                List.of(
                        "system.batch.process",
                        "[[{'instanceId':'a','decision':'g','value':'v'},{'instanceId':'z','decision':'g','value':'v'}]]"),
                List.of(
                        "net.addPeer",
                        "['/ip4/127.0.0.1/tcp/1/p2p/12D3KooWEyoppNCUx8Yx66oV9fJnriXwCcXwDDUA2kj6vnc6iDEp']"),
                List.of("net.ban", "['12D3KooWEyoppNCUx8Yx66oV9fJnriXwCcXwDDUA2kj6vnc6iDEp', 60]"),
                List.of("net.bans", "[]"),
                List.of("net.unban", "['12D3KooWEyoppNCUx8Yx66oV9fJnriXwCcXwDDUA2kj6vnc6iDEp']"),
                List.of("net.peers", "[]"),
                List.of("token.create", "['ci', '" + "00".repeat(32) + "', ['read']]"),
                List.of("token.invite", "['ann-1', '" + "11".repeat(32) + "', 'ann', 4102444800000]"),
                List.of("session.get", "[]"),
                List.of("token.list", "[]"),
                List.of("token.revoke", "['ci']"),
                List.of("node.snapshot", "[]"),
                List.of("node.snapshots", "[]"),
                List.of("node.prune", "[1000]"),
                List.of("system.quorum.open", "{'decision':'listed','instances':['a','b'],'quorum':'supermajority'}"),
                List.of("system.quorum.open", secret("hidden", 60_000, 120_000)),
                List.of("system.quorum.commit", "['a', 'hidden', '" + "00".repeat(32) + "']"),
                List.of("system.get_state", "['hidden', 'a']"),
                List.of("system.get_state", "['listed']"),
                List.of("system.quorum.list", "{}"),
                List.of("system.instances", "{'member':'alice'}"),
                List.of("rpc.discover", "[]"));
        OpenRpcSchemas schemas = new OpenRpcSchemas(rpc.result("rpc.discover", "[]"));
        Set<String> checked = new TreeSet<>();
        BiFunction<String, String, JsonNode> check = (method, params) -> {
            JsonNode result = rpc.result(method, params);
            assertThat(schemas.problems(method, result))
                    .as("%s %s: %s", method, params, result)
                    .isEmpty();
            checked.add(method);
            return result;
        };
        calls.forEach(call -> check.apply(call.get(0), call.get(1)));
        TestPolicy policy = new TestPolicy(
                FakeNode.CHAIN,
                "alice/releases",
                ApprovalFixture.MEMBERS,
                Instant.ofEpochMilli(rpc.node.clock().millis()));
        Opening request = policy.request("v1");
        check.apply("approvals.send", ApprovalFixture.json(policy.publish()));
        check.apply("approvals.statement", ApprovalFixture.json(TestPolicy.unsigned(StatementCalls.open(request))));
        check.apply("approvals.relay", ApprovalFixture.json(policy.open(request)));
        check.apply("approvals.relay", ApprovalFixture.json(policy.vote("ann", Choice.APPROVE, request, 1)));
        check.apply("approvals.get", "['alice/releases', 'v1']");
        check.apply(
                "chain.keyOwner",
                "['" + rpc.node.genesis().members().get(0).consensusKey().toHex() + "']");
        check.apply("chain.receipt", "{'policy':'" + policy.pin() + "','request':'v1'}");
        Stream.of("policy", "waiting", "list", "ended")
                .forEach(method -> check.apply("approvals." + method, "['alice/releases']"));
        assertThat(checked)
                // Subscriptions need a WebSocket, rotations a keystore, and reveals have their own test.
                .containsExactlyInAnyOrderElementsOf(schemas.names().stream()
                        .filter(name -> !Set.of("subscribe", "unsubscribe", "system.quorum.reveal", "node.rotateKey")
                                .contains(name))
                        .toList());
    }
}
