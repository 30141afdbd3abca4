package io.quorate.apps.decisions.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.rpc.ErrorCode;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.module.Operation;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.node.rpc.FakeNode;
import io.quorate.node.rpc.LedgerRpcFixture;
import io.quorate.node.rpc.OpenRpcSchemas;
import io.quorate.protocol.types.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Calls the methods for decisions on a node with the real ledger. */
class DecisionMethodsTest extends LedgerRpcFixture {

    @Test
    void twoOfThreeVotesMakeADecision() {
        for (String instance : List.of("a", "b", "c")) {
            JsonNode registered = rpc.result("system.register", "{'instanceId':'" + instance + "'}");
            assertThat(registered.get("registered").booleanValue()).isTrue();
            assertThat(registered.get("publicKey").stringValue()).hasSize(64);
        }
        JsonNode first = rpc.result("system.quorum.vote", "['a', 'lunch', 'soup', 3]");
        assertThat(first.get("voted").booleanValue()).isTrue();
        assertThat(first.get("quorumReached").booleanValue()).isFalse();
        assertThat(first.has("finalDecision")).isFalse();
        assertThat(first.get("voteCount").intValue()).isEqualTo(1);

        JsonNode again = rpc.error("system.quorum.vote", "['a', 'lunch', 'soup']");
        assertThat(again.get("code").intValue()).isEqualTo(-32000);
        assertThat(again.at("/data/code").stringValue()).isEqualTo("ALREADY_VOTED");
        assertThat(again.at("/data/txId").stringValue()).hasSize(64);

        JsonNode mismatch = rpc.error("system.quorum.vote", "['b', 'lunch', 'soup', 5]");
        assertThat(mismatch.at("/data/code").stringValue()).isEqualTo("RULES_MISMATCH");

        JsonNode second = rpc.result("system.quorum.vote", "['b', 'lunch', 'soup']");
        assertThat(second.get("quorumReached").booleanValue()).isTrue();
        assertThat(second.get("finalDecision").stringValue()).isEqualTo("soup");
        assertThat(second.get("voteCount").intValue()).isEqualTo(2);
        assertThat(rpc.result("tx.get", "['" + second.get("txId").stringValue() + "']")
                        .get("height"))
                .isEqualTo(second.get("height"));

        JsonNode late = rpc.error("system.quorum.vote", "['c', 'lunch', 'salad']");
        assertThat(late.at("/data/code").stringValue()).isEqualTo("DECISION_CLOSED");

        JsonNode state = rpc.result("system.get_state", "{'decision':'lunch','instanceId':'b'}");
        assertThat(state.at("/decision/status").stringValue()).isEqualTo("DECIDED");
        assertThat(state.at("/decision/result").stringValue()).isEqualTo("soup");
        assertThat(state.at("/decision/votes")).hasSize(2);
        assertThat(state.at("/decision/tally/0/weight").intValue()).isEqualTo(2);
        assertThat(state.at("/instance/vote/value").stringValue()).isEqualTo("soup");
        JsonNode whole = rpc.result("system.get_state", "{}").get("summary");
        assertThat(whole.get("instances").intValue()).isEqualTo(3);
        assertThat(whole.at("/latestDecisions/0/topic").stringValue()).isEqualTo("lunch");
    }

    /** node-limits.md, HTTP: page sizes are bounded. */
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
            voters.addAll(votes.findValuesAsString("instanceId"));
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
            assertThat(error.at("/data/parameter").stringValue()).as(tooLong).isEqualTo("limit");
        }
    }

    @Test
    void theErrorForAnUnknownInstanceSuggestsToRegister() {
        JsonNode error = rpc.error("system.quorum.vote", "['nobody', 'lunch', 'soup']");
        assertThat(error.get("code").intValue()).isEqualTo(-32006);
        assertThat(error.at("/data/code").stringValue()).isEqualTo("NOT_REGISTERED");
        assertThat(error.get("message").stringValue()).contains("system.register");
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
        assertThat(error.at("/data/parameter").stringValue()).isEqualTo(parameter);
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
                        .stringValue())
                .isEqualTo("decision");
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
        assertThat(results.at("/2/error/data/code").stringValue()).isEqualTo("ALREADY_VOTED");
        assertThat(results.at("/3/finalDecision").stringValue()).isEqualTo("x");
        assertThat(rpc.node.batches().get(2)).as("votes submitted together").hasSize(3);
        JsonNode empty = rpc.error("system.batch.process", "[[]]");
        assertThat(empty.at("/data/parameter").stringValue()).isEqualTo("votes");
        JsonNode unknown =
                rpc.error("system.batch.process", "[[{'instanceId':'a','decision':'d','value':'x','colour':'red'}]]");
        assertThat(unknown.get("message").stringValue()).contains("[0]").contains("colour");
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
        assertThat(opened.at("/decision/status").stringValue()).isEqualTo("COMMITTING");
        assertThat(opened.at("/decision/rules/ballot").stringValue()).isEqualTo("secret");
        assertThat(opened.get("txId").stringValue()).hasSize(64);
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
                        .stringValue())
                .isEqualTo("INVALID_REVEAL");
        JsonNode revealed = rpc.result("system.quorum.reveal", "['a','hidden','red','" + nonce(7) + "']");
        assertThat(revealed.at("/decision/status").stringValue()).isEqualTo("REVEALING");
        assertThat(revealed.at("/decision/commits/0/revealed").booleanValue()).isTrue();
        JsonNode last = rpc.result("system.quorum.reveal", "['b','hidden','red','" + nonce(7) + "']");
        assertThat(last.at("/decision/status").stringValue()).isEqualTo("DECIDED");
        assertThat(last.at("/decision/result").stringValue()).isEqualTo("red");
        assertThat(new OpenRpcSchemas(rpc.result("rpc.discover", "[]")).problems("system.quorum.reveal", last))
                .isEmpty();
    }

    /**
     * ledger.md, Secret ballots: for an unknown decision, the node cannot tell whether the commit deadline has passed.
     */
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
            assertThat(error.at("/data/code").stringValue()).isEqualTo("NO_SUCH_DECISION");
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
            assertThat(error.at("/data/parameter").stringValue())
                    .as(row[0] + error)
                    .isEqualTo(row[1]);
        }
        assertThat(rpc.node.submitted()).isEmpty();
    }

    @Test
    void theNodeCannotVoteForAnInstanceWithItsOwnKey() {
        Operation register = KeyPossession.registerInstance(
                "alice/theirs",
                DevelopmentKeys.DAVE.operator().signer(),
                DevelopmentKeys.ALICE.owner().publicKey(),
                List.of());
        rpc.result("tx.submit", "['" + hex(signed(register)) + "']");

        JsonNode foreign = rpc.error("system.quorum.vote", "['theirs', 'lunch', 'soup']");
        assertThat(foreign.get("code").intValue()).isEqualTo(-32006);
        assertThat(foreign.at("/data/code").stringValue()).isEqualTo("NOT_OWNER");
    }

    /** consistency.md, Reads. */
    @Test
    void theStateSaysWhichBlockItIsOfAndAStaleNodeRefusesIt() {
        rpc.result("kv.put", "['k','v']");
        assertThat(rpc.result("system.get_state", "[]").get("asOf"))
                .isEqualTo(rpc.result("kv.get", "['k']").get("asOf"));

        rpc.node.becomeUnhealthy("it is cut off");
        assertThat(rpc.error("system.get_state", "[]").get("code").intValue()).isEqualTo(ErrorCode.STALE.number());
        assertThat(rpc.result("system.get_state", "{'consistency':'stale'}")
                        .at("/asOf/stale")
                        .booleanValue())
                .isTrue();
    }
}
