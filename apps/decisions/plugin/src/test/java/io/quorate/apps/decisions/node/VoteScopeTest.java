package io.quorate.apps.decisions.node;

import static io.quorate.protocol.limits.ResourceScope.Level.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.rpc.FakeNode;
import io.quorate.node.rpc.TokenFixture;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** rpc-access.md, Scopes: the scope {@code vote}. */
@Tag("full")
class VoteScopeTest extends TokenFixture {

    @Test
    void aTokenVotesOnlyAsItsInstances() {
        call(OPERATOR, "system.register", "['ci']");
        call(OPERATOR, "system.register", "['security']");
        create("ci", "['vote:ci']");
        int submitted = rpc.node.submitted().size();

        String zeros = "00".repeat(32);
        String own = "{'instanceId':'ci','decision':'release','value':'approve'}";
        String foreign = "{'instanceId':'security','decision':'release','value':'approve'}";
        for (JsonNode refused : List.of(
                call("ci", "system.quorum.vote", foreign),
                call("ci", "system.quorum.vote", "['security','release','approve']"),
                call("ci", "system.quorum.commit", "['security','release','" + zeros + "']"),
                call("ci", "system.quorum.reveal", "['security','release','approve','" + zeros + "']"),
                call("ci", "system.batch.process", "[[" + own + "," + foreign + "]]"))) {
            assertThat(refused.at("/error/code").intValue()).as("%s", refused).isEqualTo(DENIED);
            assertThat(refused.at("/error/data/scope").stringValue()).isEqualTo("vote:alice/security");
        }
        assertThat(call("ci", "system.batch.process", "[[" + own + ",['security','release','approve']]]")
                        .has("error"))
                .as("a vote by position has no member to check")
                .isTrue();
        assertThat(rpc.node.submitted()).hasSize(submitted);

        assertThat(call("ci", "system.quorum.vote", own).at("/result/voteCount").intValue())
                .isEqualTo(1);
    }

    @Test
    void aWriterThatFillsTheMempoolDoesNotOpenTheCircuitForVotes() {
        call(OPERATOR, "system.register", "['ci', ['']]");
        create("writer", "['write:ci']");
        FakeNode.Behaviour ledger = rpc.node.behaviour();
        rpc.node.behave(transaction -> new FakeNode.Fate.Rejected(new Rejection(RejectionCode.MEMPOOL_FULL, "full")));
        for (int i = 0; i < 5; i++) {
            assertThat(call("writer", "kv.put", "['k', 'v']")
                            .at("/error/data/code")
                            .asString())
                    .isEqualTo("MEMPOOL_FULL");
        }
        rpc.node.behave(ledger);

        assertThat(call(OPERATOR, "system.quorum.vote", "['ci', 'release', 'approve']")
                        .at("/result/voted")
                        .asBoolean())
                .isTrue();
    }

    @Test
    void writesThatAreTooLongDoNotOpenTheCircuitForVotes() {
        call(OPERATOR, "system.register", "['ci']");
        FakeNode.Behaviour ledger = rpc.node.behaviour();
        rpc.node.behave(transaction -> new FakeNode.Fate.Rejected(new Rejection(RejectionCode.TOO_LONG, "too long")));
        for (int i = 0; i < 5; i++) {
            call(OPERATOR, "kv.put", "['k', 'v']");
        }
        rpc.node.behave(ledger);

        assertThat(call(OPERATOR, "system.quorum.vote", "['ci', 'release', 'approve']")
                        .at("/result/voted")
                        .asBoolean())
                .isTrue();
    }
}
