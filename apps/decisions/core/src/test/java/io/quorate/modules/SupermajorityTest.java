package io.quorate.modules;

import static io.quorate.modules.Poll.listed;
import static io.quorate.modules.Poll.rules;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.FailureCode;
import io.quorate.modules.decisions.Decision.Status;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.decisions.execution.QuorumEvents;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.port.Application.Event;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ledger.md, Decisions: a supermajority needs two thirds of the electorate's weight for one value. */
class SupermajorityTest {
    @ParameterizedTest(name = "of {0} equal votes {1}")
    @CsvSource({"1, 1", "2, 2", "3, 2", "4, 3", "5, 4", "6, 4", "7, 5", "10, 7", "999, 666", "1000, 667"})
    void twoThirdsBehindOneValueDecide(int total, int needed) {
        BuiltInTestChain chain = BuiltInTestChain.fresh();
        chain.succeed(
                BuiltInTestChain.ANNA,
                QuorumCalls.open("anna/t", rules(new Electorate.Open(total), QuorumKind.SUPERMAJORITY)));
        for (int i = 1; i <= needed; i++) {
            QuorumProto.Result.Voted voted = chain.register("anna/i" + i)
                    .cast(QuorumCalls.vote("anna/i" + i, "anna/t", "v", Optional.empty()))
                    .getVoted();
            assertThat(voted.getQuorum()).isEqualTo(needed);
            assertThat(voted.hasResult()).isEqualTo(i == needed);
        }
        assertThat(chain.decision("anna/t").orElseThrow().result()).contains("v");
    }

    @ParameterizedTest(name = "{0}: {1} {2}")
    @CsvSource({
        "a=x b=x, DECIDED, x",
        "a=x b=y, OPEN, ",
        "a=x b=y c=x, DECIDED, x",
        "a=y b=x c=x, DECIDED, x",
        "a=x b=y c=z, NO_CONSENSUS, "
    })
    void supermajorityOfThreeElectorsNeedsTwoEqualVotes(String votes, Status status, String result) {
        Poll poll = Poll.of("a", "b", "c").open(rules(listed("a", "b", "c"), QuorumKind.SUPERMAJORITY));

        assertThat(poll.vote(votes)).isEqualTo(status);
        assertThat(poll.view().result()).isEqualTo(Optional.ofNullable(result));
    }

    @Test
    void aDecisionIsClosedWhenNoValueCanWinAnyMore() {
        Poll poll = Poll.of("a", "b", "c", "d", "e", "f").open(rules(new Electorate.Open(6), QuorumKind.SUPERMAJORITY));

        assertThat(poll.vote("a=x b=y c=x d=y")).as("x or y may still get 4").isEqualTo(Status.OPEN);
        assertThat(poll.vote("e=z")).as("no value can").isEqualTo(Status.NO_CONSENSUS);
        assertThat(poll.view().result()).isEmpty();
        assertThat(poll.view().voteCount()).isEqualTo(5);
        assertThat(poll.refusedVote("f", "x")).isEqualTo(FailureCode.DECISION_CLOSED);
        assertThat(poll.chain.events(QuorumEvents.DECISION_CLOSED))
                .containsExactly(new Event(
                        QuorumEvents.DECISION_CLOSED,
                        new TreeMap<>(Map.of(
                                "decision", Poll.TOPIC, "status", "NO_CONSENSUS", "voteCount", "5", "quorum", "4"))));
        assertThat(poll.chain.events(QuorumEvents.DECISION_MADE)).isEmpty();
        assertThat(poll.chain.queries().usage("anna").openDecisions()).isZero();
        assertThat(poll.chain.queries().summary().decided()).isZero();
    }
}
