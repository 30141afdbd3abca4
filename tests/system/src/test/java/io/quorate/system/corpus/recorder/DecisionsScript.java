package io.quorate.system.corpus.recorder;

import static io.quorate.system.corpus.recorder.ChainRecording.ANY;
import static io.quorate.system.corpus.recorder.ChainRecording.OK;
import static io.quorate.system.corpus.recorder.ChainRecording.parse;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.decisions.execution.QuorumModule;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.types.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The module "quorum", on a development chain, since only that has shared topics. */
record DecisionsScript(ChainRecording chain) {
    private static final List<String> VOTERS = List.of("a/1", "b/1", "c/1", "e/1", "e/2");
    private static final String LISTED = "listed { ids: ['a/1', 'b/1', 'c/1', 'e/1', 'e/2'] }";
    private static final String NONCE = "n".repeat(32);

    static void record(ChainRecording chain) throws IOException {
        QuorumProto.Settings settings = parse(
                QuorumProto.Settings.getDefaultInstance(),
                "retention_millis: 20000 weights { account: '%s' weight: 9000 }",
                chain.address("e/1").toHex());
        chain.start(chain.genesis(true, chain.genesis().members())
                .withModules(List.of(QuorumModule.SCHEMA.spec(settings))));
        chain.decide(OK, "admit { file %s }", chain.file("e"));
        chain.register("a/1", "a/2", "a/3", "a/4", "b/1", "c/1", "e/1", "e/2");
        DecisionsScript script = new DecisionsScript(chain);
        script.openBallots();
        script.secretBallots();
        script.everyRule();
        script.limits();
    }

    private void openBallots() {
        chain.call("NOT_REGISTERED", "a", "quorum", "vote { instance_id: 'a/9' decision: 't' value: 'x' }");
        chain.call("NOT_OWNER", "a", "quorum", "vote { instance_id: 'a/1' decision: 't' value: 'x' }");
        chain.call(OK, "a", "members", "revoke_instance { name: 'a/4' }");
        chain.call("NOT_OWNER", "a", "quorum", "vote { instance_id: 'a/4' decision: 't' value: 'x' }");
        String withTotal = "vote { instance_id: 'a/1' decision: '%s' value: 'x' total_instances: %d }";
        chain.call("INVALID_TOTAL", "a/1", "quorum", withTotal, "t", 1_001);
        chain.call(OK, "a/1", "quorum", withTotal, "alone", 1);
        vote("NO_SUCH_DECISION", "a/1", "b/t", "x");
        open("NOT_OWNER", "b/t", "total_instances: 3");
        prune("NO_SUCH_DECISION", "a", "t");
        vote(OK, "a/1", "shared", "x");
        vote(ANY, "b/1", "shared", "y");
        prune("NOT_OWNER", "b", "shared");
        open(OK, "a/t", "total_instances: 3");
        open("ALREADY_OPENED", "a/t", "total_instances: 3");
        open("RULES_MISMATCH", "a/t", "total_instances: 4");
        chain.call("RULES_MISMATCH", "a/1", "quorum", withTotal, "a/t", 4);
        commit("RULES_MISMATCH", "a/1", "a/t", "x");
        vote(OK, "a/1", "a/t", "x");
        vote("ALREADY_VOTED", "a/1", "a/t", "y");
        vote("NOT_IN_ELECTORATE", "b/1", "a/t", "x");
        prune("TOO_EARLY", "a", "a/t");
        vote(OK, "a/2", "a/t", "x");
        vote("DECISION_CLOSED", "a/3", "a/t", "x");
        open("DECISION_CLOSED", "a/t", "total_instances: 3");
        prune("TOO_EARLY", "a", "a/t");
        chain.pass(20);
        prune("NOT_OWNER", "b", "a/t");
        prune(OK, "a", "a/t");
        prune("ALREADY_PRUNED", "a", "a/t");
        prune(OK, "a/1", "alone");
        open("DEADLINE_PASSED", "a/u", LISTED + " ballot { deadline: " + chain.in(1) + " }");
        open("NO_WEIGHT", "a/u", "listed { ids: 'e/2' } weighting: STAKE");
        open("SHARED_WEIGHT", "a/u", "listed { ids: ['a/1', 'a/2'] } weighting: STAKE");
        open(OK, "a/u", LISTED);
        vote("NOT_IN_ELECTORATE", "a/2", "a/u", "x");
    }

    private void secretBallots() {
        open(OK, "a/s", "total_instances: 2" + secret());
        vote("RULES_MISMATCH", "a/1", "a/s", "x");
        commit(OK, "a/1", "a/s", "x");
        commit("ALREADY_VOTED", "a/1", "a/s", "x");
        commit(OK, "a/2", "a/s", "x");
        commit("ELECTORATE_FULL", "a/3", "a/s", "x");
        reveal("TOO_EARLY", "a/1", "a/s", "x");
        chain.pass(5);
        commit("TOO_LATE", "a/3", "a/s", "x");
        reveal("NO_COMMITMENT", "a/3", "a/s", "x");
        reveal("INVALID_REVEAL", "a/1", "a/s", "y");
        reveal(OK, "a/1", "a/s", "x");
        reveal("ALREADY_VOTED", "a/1", "a/s", "x");
        reveal(OK, "a/2", "a/s", "x");
    }

    /** Each rule meets agreement, disagreement, and a secret ballot that some voters do not finish. */
    private void everyRule() {
        List<String> rules = new ArrayList<>();
        rules.add("quorum: GROUPS grouped { groups { ids: ['a/1', 'b/1'] } groups { ids: ['c/1', 'e/1', 'e/2'] }"
                + " required: 2 per_group: 2 }");
        for (String quorum : List.of("MAJORITY", "SUPERMAJORITY", "PLURALITY")) {
            Stream.of("EQUAL", "STAKE", "EFFECTIVE")
                    .forEach(weighting -> rules.add(LISTED + " quorum: " + quorum + " weighting: " + weighting));
        }
        for (String rule : rules) {
            String topic = "a/rule-" + rules.indexOf(rule);
            open(OK, topic + "-same", rule);
            VOTERS.forEach(voter -> vote(ANY, voter, topic + "-same", "x"));
            open(OK, topic + "-split", rule + " ballot { deadline: " + chain.in(20) + " }");
            VOTERS.forEach(voter -> vote(ANY, voter, topic + "-split", voter));
            if (rule.contains("GROUPS")) {
                open("MALFORMED_OPERATION", topic + "-secret", rule + secret());
            } else {
                open(OK, topic + "-secret", rule + secret());
                VOTERS.subList(0, 4).forEach(voter -> commit(OK, voter, topic + "-secret", "x"));
                chain.pass(10);
                VOTERS.subList(0, 3).forEach(voter -> reveal(ANY, voter, topic + "-secret", "x"));
            }
            chain.pass(30);
            chain.pass(30);
            Stream.of("-same", "-split", "-secret").forEach(end -> prune(ANY, "a", topic + end));
        }
    }

    private void limits() {
        // More decisions expire at once than the upkeep of two blocks closes.
        chain.send(
                OK,
                "a",
                IntStream.range(0, 220)
                        .mapToObj(n -> chain.operation(
                                "quorum",
                                "open { decision: 'a/many-%d' total_instances: 3 ballot { deadline: %d } }",
                                n,
                                chain.in(5) + n))
                        .toArray(Operation[]::new));
        chain.pass(60);
        prune(OK, "a", "a/many-219");
        chain.configure("quorum", "max_open_decisions: 1 max_bytes: 2000");
        vote(OK, "c/1", "c/first", "x");
        vote("TOO_MANY_OPEN_DECISIONS", "c/1", "c/second", "x");
        vote("STATE_QUOTA_EXCEEDED", "c/1", "a/u", "x".repeat(4_096));
        vote("MALFORMED_OPERATION", "c/1", "a/u", "x".repeat(4_097));
    }

    private String secret() {
        return " ballot { commit_deadline: " + chain.in(10) + " deadline: " + chain.in(30) + " }";
    }

    private void open(String expected, String topic, String rules) {
        chain.call(expected, "a", "quorum", "open { decision: '%s' %s }", topic, rules);
    }

    private void vote(String expected, String voter, String topic, String value) {
        chain.call(
                expected,
                voter,
                "quorum",
                "vote { instance_id: '%s' decision: '%s' value: '%s' }",
                voter,
                topic,
                value);
    }

    private void commit(String expected, String voter, String topic, String value) {
        Hash commitment = Commitment.of(chain.id(), topic, voter, value, Bytes.of(NONCE.getBytes(UTF_8)));
        chain.send(expected, voter, QuorumCalls.commit(voter, topic, commitment));
    }

    private void reveal(String expected, String voter, String topic, String value) {
        chain.send(expected, voter, QuorumCalls.reveal(voter, topic, value, Bytes.of(NONCE.getBytes(UTF_8))));
    }

    private void prune(String expected, String key, String topic) {
        chain.send(expected, key, QuorumCalls.prune(topic));
    }
}
