package io.quorate.modules;

import static io.quorate.modules.BuiltInTestChain.ANNA;
import static io.quorate.modules.BuiltInTestChain.BEN;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.FailureCode;
import io.quorate.chain.module.Operation;
import io.quorate.modules.ballots.Ballot;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.decisions.execution.QuorumEvents;
import io.quorate.modules.decisions.queries.DecisionQueries.DecisionView;
import io.quorate.modules.decisions.queries.DecisionQueries.Tally;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.types.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** ledger.md, Decisions. */
class OpenBallotTest {
    private final BuiltInTestChain chain = BuiltInTestChain.fresh().register("anna/i", "anna/a", "anna/b");

    @ParameterizedTest(name = "of {0} instances {1} decide")
    @CsvSource({"1, 1", "2, 2", "3, 2", "4, 3", "5, 3", "6, 4", "7, 4", "999, 500", "1000, 501"})
    void aMajorityOfInstancesDecides(int total, int quorum) {
        for (int vote = 1; vote <= quorum; vote++) {
            QuorumProto.Result.Voted voted = vote("anna/lunch", "soup", Optional.of(total));
            boolean decides = vote == quorum;
            QuorumProto.Result.Voted.Builder expected = QuorumProto.Result.Voted.newBuilder()
                    .setDecision("anna/lunch")
                    .setVoteCount(vote)
                    .setQuorum(quorum);
            if (decides) {
                expected.setStatus(QuorumProto.Status.DECIDED).setResult("soup");
            }
            assertThat(voted).isEqualTo(expected.build());
        }
        assertThat(view("anna/lunch").status()).isEqualTo(Decision.Status.DECIDED);
        assertThat(chain.events(QuorumEvents.DECISION_OPENED)).hasSize(1);
        assertThat(chain.events(QuorumEvents.VOTE_CAST)).hasSize(quorum);
        assertThat(chain.events(QuorumEvents.DECISION_MADE))
                .containsExactly(new Event(
                        "quorum.decision.made",
                        new TreeMap<>(Map.of(
                                "decision",
                                "anna/lunch",
                                "value",
                                "soup",
                                "voteCount",
                                Integer.toString(quorum),
                                "quorum",
                                Integer.toString(quorum),
                                "status",
                                "DECIDED"))));
    }

    @ParameterizedTest(name = "{0}: {1} wins")
    @CsvSource({
        "a b b, b",
        "a b c, a",
        "b a c, b",
        "a b b a, b",
        "a a b b c, a",
        "b a a b c, a",
        "c a b b a, b",
        "c b a a b c d, a"
    })
    void theMostVotesWinAndTiesGoToTheFirstToReachThem(String votes, String winner) {
        List<String> values = List.of(votes.split(" "));
        Optional<Integer> total = Optional.of(2 * values.size() - 1);
        Optional<String> decided = Optional.empty();
        for (String value : values) {
            QuorumProto.Result.Voted voted = vote("anna/lunch", value, total);
            decided = voted.hasResult() ? Optional.of(voted.getResult()) : Optional.empty();
        }
        assertThat(decided).contains(winner);
        assertThat(view("anna/lunch").result()).contains(winner);
    }

    @Test
    void aFirstVoteOpensADecisionForThree() {
        vote("anna/lunch", "soup", Optional.empty());

        assertThat(view("anna/lunch").rules().totalInstances()).isEqualTo(3);
        assertThat(view("anna/lunch").rules().required()).isEqualTo(2);
        assertThat(view("anna/lunch").result()).isEmpty();
        assertThat(vote("anna/lunch", "stew", Optional.of(3)).getResult()).isEqualTo("soup");
    }

    @Test
    void anOmittedTotalAcceptsTheDecisionsTotal() {
        vote("anna/lunch", "soup", Optional.of(7));
        vote("anna/lunch", "soup", Optional.empty());

        assertThat(view("anna/lunch").rules().totalInstances()).isEqualTo(7);
        assertThat(view("anna/lunch").voteCount()).isEqualTo(2);
    }

    @Test
    void aDifferentTotalIsARulesMismatch() {
        vote("anna/lunch", "soup", Optional.empty());

        assertThat(refusedVote("anna/lunch", Optional.of(5))).isEqualTo(FailureCode.RULES_MISMATCH);
        assertThat(view("anna/lunch").voteCount()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -1, 1001, Integer.MAX_VALUE, Integer.MIN_VALUE})
    void aTotalOutOfRangeIsInvalid(int total) {
        assertThat(refusedVote("anna/lunch", Optional.of(total))).isEqualTo(FailureCode.INVALID_TOTAL);
        assertThat(chain.decision("anna/lunch")).isEmpty();
    }

    @Test
    void aSecondVoteOfAnInstanceIsRefusedWhateverItsValue() {
        chain.cast(cast("i", "anna/lunch", "soup"));

        assertThat(chain.refused(cast("i", "anna/lunch", "soup"))).isEqualTo(FailureCode.ALREADY_VOTED);
        assertThat(chain.refused(cast("i", "anna/lunch", "stew"))).isEqualTo(FailureCode.ALREADY_VOTED);
        assertThat(view("anna/lunch").tally()).containsExactly(new Tally("soup", 1));
        assertThat(chain.cast(cast("i", "anna/dinner", "soup")).getVoted().getVoteCount())
                .as("another decision")
                .isEqualTo(1);
    }

    @Test
    void noVoteIsAcceptedAfterTheResult() {
        chain.cast(cast("i", "anna/lunch", "soup"));
        vote("anna/lunch", "soup", Optional.empty());

        assertThat(chain.refused(cast("i", "anna/lunch", "stew"))).isEqualTo(FailureCode.DECISION_CLOSED);
        assertThat(refusedVote("anna/lunch", Optional.empty())).isEqualTo(FailureCode.DECISION_CLOSED);
        assertThat(view("anna/lunch").result()).contains("soup");
    }

    @Test
    void onlyTheOwnerOfARegisteredInstanceVotesForIt() {
        assertThat(chain.fail(ANNA, cast("ghost", "anna/lunch", "soup"))).isEqualTo(FailureCode.NOT_REGISTERED);

        assertThat(chain.fail(BEN, cast("i", "anna/lunch", "soup"))).isEqualTo(FailureCode.NOT_OWNER);
    }

    @Test
    void theFirstApplicableFailureCodeIsReturned() {
        Optional<Integer> bad = Optional.of(0);
        Optional<Integer> different = Optional.of(9);
        Operation vote = QuorumCalls.vote("anna/i", "anna/lunch", "soup", bad);
        assertThat(chain.fail(BEN, QuorumCalls.vote("anna/ghost", "anna/lunch", "soup", bad)))
                .isEqualTo(FailureCode.NOT_REGISTERED);

        chain.cast(cast("i", "anna/lunch", "soup"));
        assertThat(chain.fail(BEN, vote)).isEqualTo(FailureCode.NOT_OWNER);
        assertThat(chain.refused(vote)).isEqualTo(FailureCode.INVALID_TOTAL);
        assertThat(chain.refused(QuorumCalls.vote("anna/i", "anna/lunch", "soup", different)))
                .isEqualTo(FailureCode.RULES_MISMATCH);

        vote("anna/lunch", "soup", Optional.empty());
        assertThat(chain.refused(vote)).isEqualTo(FailureCode.INVALID_TOTAL);
        assertThat(chain.refused(QuorumCalls.vote("anna/i", "anna/lunch", "soup", different)))
                .isEqualTo(FailureCode.RULES_MISMATCH);
        assertThat(chain.refused(cast("i", "anna/lunch", "soup"))).isEqualTo(FailureCode.DECISION_CLOSED);
    }

    @Test
    void votesAreKeptAsAnAuditTrail() {
        Transaction first = chain.ofVoter(cast("a", "anna/lunch", "soup"));
        Transaction second = chain.ofVoter(cast("b", "anna/lunch", "stew"));
        chain.block(first);
        chain.block(second);

        DecisionView view = view("anna/lunch");
        assertThat(view.votes())
                .containsExactly(
                        new Ballot(
                                "anna/a",
                                first.sender(),
                                "soup",
                                1,
                                chain.height().plus(-1),
                                first.id()),
                        new Ballot("anna/b", second.sender(), "stew", 1, chain.height(), second.id()));
        assertThat(view.tally()).containsExactly(new Tally("soup", 1), new Tally("stew", 1));
        assertThat(view.opening().opener()).isEqualTo(first.sender());
        assertThat(view.opening().transaction()).isEqualTo(first.id());
        assertThat(view.opening().height()).isEqualTo(chain.height().plus(-1));
        assertThat(view.opening().time().millis()).isEqualTo(chain.time().millis() - 1000);
        assertThat(view.closing())
                .contains(new Decision.Closing(Decision.Status.DECIDED, chain.height(), chain.time()));
    }

    @Test
    void oneTransactionCanVoteOnSeveralDecisions() {
        chain.block(chain.ofVoter(cast("a", "anna/lunch", "soup"), cast("a", "anna/dinner", "stew")));

        assertThat(view("anna/lunch").voteCount()).isOne();
        assertThat(view("anna/dinner").voteCount()).isOne();
    }

    @Test
    void aFailedTransactionEmitsNoEvents() {
        Operation deciding = QuorumCalls.vote("anna/a", "anna/lunch", "soup", Optional.of(1));

        assertThat(chain.refused(deciding, deciding)).isEqualTo(FailureCode.DECISION_CLOSED);
        assertThat(chain.events()).isEmpty();
        assertThat(chain.decision("anna/lunch")).isEmpty();
        assertThat(chain.queries().latestDecisions(chain.time(), 0, 10)).isEmpty();
    }

    @Test
    void theLongestTopicAndTheLongestValueWork() {
        String topic = "anna/" + "\uD83D\uDE80".repeat(QuorumCalls.MAX_TOPIC_CHARACTERS - "anna/".length());
        String value = "v".repeat(QuorumCalls.MAX_VOTE_BYTES);
        chain.cast(QuorumCalls.vote("anna/a", topic, value, Optional.of(1)));

        assertThat(view(topic).result()).contains(value);
    }

    private int voters;

    private QuorumProto.Result.Voted vote(String topic, String value, Optional<Integer> total) {
        String id = "anna/voter-" + voters++;
        return chain.register(id)
                .cast(QuorumCalls.vote(id, topic, value, total))
                .getVoted();
    }

    private FailureCode refusedVote(String topic, Optional<Integer> total) {
        String id = "anna/voter-" + voters++;
        return chain.register(id).refused(QuorumCalls.vote(id, topic, "other", total));
    }

    private static Operation cast(String instance, String topic, String value) {
        return QuorumCalls.vote(Poll.id(instance), topic, value, Optional.empty());
    }

    private DecisionView view(String topic) {
        return chain.decision(topic).orElseThrow();
    }
}
