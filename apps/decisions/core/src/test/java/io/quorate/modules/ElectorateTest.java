package io.quorate.modules;

import static io.quorate.modules.BuiltInTestChain.ANNA;
import static io.quorate.modules.Poll.listed;
import static io.quorate.modules.Poll.rules;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.FailureCode;
import io.quorate.chain.module.Operation;
import io.quorate.modules.decisions.Decision.Status;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Elector;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.decisions.execution.QuorumEvents;
import io.quorate.protocol.port.Application.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ledger.md, Decisions: who may vote, by OpenDecision. */
class ElectorateTest {
    private static final DecisionRules OF_THREE = rules(listed("a", "b", "c"), QuorumKind.PLURALITY);

    @Test
    void anOpenElectorateIsTheFirstInstancesToVote() {
        Poll poll = Poll.of("a", "b", "c").open(DecisionRules.ofFirst(3));

        assertThat(poll.vote("c=soup b=soup")).isEqualTo(Status.DECIDED);
        assertThat(poll.refusedVote("a", "stew")).isEqualTo(FailureCode.DECISION_CLOSED);
    }

    @Test
    void openDecisionAndAFirstVoteCreateTheSameRules() {
        BuiltInTestChain chain = BuiltInTestChain.fresh();
        chain.succeed(ANNA, QuorumCalls.open("anna/one", DecisionRules.ofFirst(5)));
        chain.register("anna/b").cast(QuorumCalls.vote("anna/b", "anna/two", "v", Optional.of(5)));

        assertThat(chain.decision("anna/one").orElseThrow().rules())
                .isEqualTo(chain.decision("anna/two").orElseThrow().rules());
        assertThat(chain.decision("anna/one").orElseThrow().opening().opener()).isEqualTo(ANNA);
        assertThat(chain.decision("anna/one").orElseThrow().votes()).isEmpty();
    }

    @Test
    void onlyListedInstancesVote() {
        Poll poll = Poll.of("a", "b", "c", "d").open(OF_THREE);

        assertThat(poll.refusedVote("d", "soup")).isEqualTo(FailureCode.NOT_IN_ELECTORATE);
        poll.vote("b=stew");
        assertThat(poll.refusedVote("d", "soup")).isEqualTo(FailureCode.NOT_IN_ELECTORATE);
        assertThat(poll.vote("c=soup")).isEqualTo(Status.DECIDED);
        assertThat(poll.view().result()).contains("stew");
        assertThat(poll.view().electors())
                .containsExactly(new Elector("anna/a", 1), new Elector("anna/b", 1), new Elector("anna/c", 1));
        assertThat(poll.view().rules().isListed()).isTrue();
        assertThat(poll.view().rules().totalInstances()).isEqualTo(3);
    }

    @ParameterizedTest(name = "of {0} listed {1} decide")
    @CsvSource({"1, 1", "2, 2", "3, 2", "4, 3", "5, 3", "6, 4", "7, 4"})
    void aMajorityOfTheListDecides(int listed, int quorum) {
        String[] ids =
                List.of("a", "b", "c", "d", "e", "f", "g").subList(0, listed).toArray(String[]::new);
        Poll poll = Poll.of(ids).open(rules(listed(ids), QuorumKind.PLURALITY));
        for (int vote = 1; vote <= quorum; vote++) {
            assertThat(poll.vote(ids[vote - 1] + "=soup")).isEqualTo(vote < quorum ? Status.OPEN : Status.DECIDED);
        }
        assertThat(poll.view().rules().required()).isEqualTo(quorum);
    }

    @Test
    void listedInstancesMustBeRegistered() {
        Poll poll = Poll.of("a", "b");

        assertThat(poll.refusedOpen(OF_THREE)).isEqualTo(FailureCode.NOT_REGISTERED);
        poll.chain.register("anna/c");
        poll.open(OF_THREE);
    }

    @Test
    void theLargestListFitsIntoATransaction() {
        BuiltInTestChain chain = BuiltInTestChain.fresh();
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < Electorate.MAX_SIZE; i++) {
            ids.add("anna/voter-" + i);
        }
        chain.register(ids);
        chain.succeed(ANNA, QuorumCalls.open("anna/t", rules(new Electorate.Listed(ids), QuorumKind.PLURALITY)));
        for (int from = 0; from < 501; from += 167) {
            chain.cast(ids.subList(from, from + 167).stream()
                    .map(id -> QuorumCalls.vote(id, "anna/t", "v", Optional.of(1000)))
                    .toArray(Operation[]::new));
        }
        assertThat(chain.decision("anna/t").orElseThrow().result()).contains("v");
        assertThat(chain.decision("anna/t").orElseThrow().votes()).hasSize(501);
        assertThat(chain.decision("anna/t").orElseThrow().electors()).hasSize(1000);
    }

    @Test
    void openingAgainFailsWithACodeThatDependsOnTheRules() {
        Poll poll = Poll.of("a", "b", "c").open(OF_THREE);

        assertThat(poll.refusedOpen(rules(listed("c", "b", "a"), QuorumKind.PLURALITY)))
                .isEqualTo(FailureCode.ALREADY_OPENED);
        for (DecisionRules other : List.of(
                DecisionRules.ofFirst(3),
                rules(listed("a", "b"), QuorumKind.PLURALITY),
                rules(listed("a", "b", "c"), QuorumKind.SUPERMAJORITY),
                rules(listed("a", "b", "c"), QuorumKind.PLURALITY, poll.until(100)),
                rules(listed("a", "b", "c"), QuorumKind.PLURALITY, poll.secret(100, 200)))) {
            assertThat(poll.refusedOpen(other)).isEqualTo(FailureCode.RULES_MISMATCH);
        }
        poll.vote("a=x b=x");
        assertThat(poll.refusedOpen(OF_THREE)).isEqualTo(FailureCode.DECISION_CLOSED);
        assertThat(poll.refusedOpen(DecisionRules.ofFirst(3))).isEqualTo(FailureCode.RULES_MISMATCH);
    }

    @Test
    void aVoteWithATotalOtherThanTheLengthOfTheListIsAMismatch() {
        Poll poll = Poll.of("a", "b", "c").open(OF_THREE);

        assertThat(poll.chain.refused(QuorumCalls.vote("anna/a", Poll.TOPIC, "soup", Optional.of(4))))
                .isEqualTo(FailureCode.RULES_MISMATCH);
        poll.chain.cast(QuorumCalls.vote("anna/a", Poll.TOPIC, "soup", Optional.of(3)));
        poll.vote("b=soup");
    }

    @Test
    void theOpenerIsChargedForADecisionUntilItCloses() {
        Poll poll = new Poll(
                new BuiltInTestChain(new BuiltInSettings(1, 1, 2_000, BuiltInSettings.DEFAULT.retention(), List.of())),
                "a",
                "b",
                "c");
        poll.open(OF_THREE);
        long listed = 3 * ("anna/a".length() + 8 + 48);

        assertThat(poll.chain.queries().usage("anna").openDecisions()).isEqualTo(1);
        assertThat(poll.chain.queries().usage("anna").bytes()).isEqualTo(128 + Poll.TOPIC.length() + listed);
        assertThat(poll.chain.fail(ANNA, QuorumCalls.open("anna/dinner", OF_THREE)))
                .isEqualTo(FailureCode.TOO_MANY_OPEN_DECISIONS);
        poll.vote("a=x b=x");
        assertThat(poll.chain.queries().usage("anna").openDecisions()).isZero();
        poll.chain.succeed(ANNA, QuorumCalls.open("anna/dinner", DecisionRules.ofFirst(1)));
        poll.chain.cast(QuorumCalls.vote("anna/c", "anna/dinner", "x", Optional.empty()));
        assertThat(poll.chain.queries().usage("anna").openDecisions())
                .as("a decision of one instance counted as open until the vote closed it")
                .isZero();
    }

    @Test
    void anOpeningEmitsAnEvent() {
        Poll poll = Poll.of("a", "b", "c").open(OF_THREE);

        assertThat(poll.chain.events(QuorumEvents.DECISION_OPENED))
                .containsExactly(new Event(
                        QuorumEvents.DECISION_OPENED,
                        new TreeMap<>(Map.of(
                                "decision", "anna/lunch", "opener", ANNA.toHex(), "quorum", "2", "voteCount", "0"))));
    }
}
