package io.quorate.modules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.chain.FailureCode;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.Decision.Status;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Elector;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.proto.QuorumProto;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ledger.md, Groups: a value wins with enough votes in each of enough groups. */
class GroupsTest {
    private static DecisionRules rules(int required, int perGroup, String... groups) {
        return rules(BallotRule.withoutDeadline(), required, perGroup, groups);
    }

    private static DecisionRules rules(BallotRule ballot, int required, int perGroup, String... groups) {
        List<List<String>> all = List.of(groups).stream()
                .map(ids -> Poll.ids(ids.split(" ", -1)))
                .toList();
        return new DecisionRules(
                new Electorate.Grouped(all, required, perGroup), QuorumKind.GROUPS, Weighting.EQUAL, ballot);
    }

    @ParameterizedTest(name = "{0}: {1} {2}")
    @CsvSource({
        "a1=x a2=x a3=x, OPEN,",
        "a1=x b1=x, DECIDED, x",
        "a1=y a2=y b1=x c1=x, DECIDED, x",
        "a1=x b1=y, OPEN,",
        "a1=x b1=y c1=z, OPEN,",
        "a1=x b1=y b2=y c1=z a2=z, DECIDED, z",
        "a1=x a2=x a3=x b1=y b2=y, OPEN,",
        "a1=x a2=x a3=x b1=y b2=y c1=z, NO_CONSENSUS,"
    })
    void votesOfTwoOfThreeGroupsDecide(String votes, Status status, String result) {
        Poll poll = Poll.of("a1", "a2", "a3", "b1", "b2", "c1").open(rules(2, 1, "a1 a2 a3", "b1 b2", "c1"));

        assertThat(poll.vote(votes)).isEqualTo(status);
        assertThat(poll.view().result()).isEqualTo(Optional.ofNullable(result));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "a1=x b1=x, OPEN",
        "a1=x a2=x b1=x b2=x, DECIDED",
        "a1=x a2=y b1=x, OPEN",
        "a1=x b1=x b2=y, NO_CONSENSUS",
        "b1=y b2=y a1=x, OPEN",
        "b1=y b2=y a1=x a2=x, NO_CONSENSUS"
    })
    void eachGroupMayNeedSeveralVotes(String votes, Status status) {
        Poll poll = Poll.of("a1", "a2", "a3", "b1", "b2").open(rules(2, 2, "a1 a2 a3", "b1 b2"));

        assertThat(poll.vote(votes)).isEqualTo(status);
    }

    @Test
    void theRulesAndTheGroupsAreShownUntilTheVotesArePruned() {
        Poll poll = Poll.of("a1", "a2", "b1");
        DecisionRules rules = rules(2, 1, "b1", "a2 a1");
        poll.open(rules);

        assertThat(poll.view().electors())
                .containsExactly(
                        new Elector("anna/a1", 1, 1), new Elector("anna/a2", 1, 1), new Elector("anna/b1", 1, 2));
        assertThat(poll.view().rules().required()).isEqualTo(2);
        assertThat(poll.refusedOpen(rules(2, 1, "b1", "a1 a2"))).isEqualTo(FailureCode.ALREADY_OPENED);
        for (DecisionRules other : List.of(rules(1, 1, "b1", "a1 a2"), rules(2, 1, "a1", "a2 b1"))) {
            assertThat(poll.refusedOpen(other)).isEqualTo(FailureCode.RULES_MISMATCH);
        }
        poll.vote("a2=x b1=x");
        assertThat(poll.refusedVote("a1", "x")).isEqualTo(FailureCode.DECISION_CLOSED);

        poll.chain.nextAt(
                poll.chain.time().plus(BuiltInSettings.DEFAULT.retention().plus(Duration.ofSeconds(1))));
        poll.chain.succeed(BuiltInTestChain.ANNA, QuorumCalls.prune(Poll.TOPIC));
        poll.chain.block();
        assertThat(poll.view().electors()).isEmpty();
        assertThat(poll.view().result()).contains("x");
    }

    @Test
    void withoutAResultAtTheDeadlineTheDecisionExpires() {
        Poll poll = Poll.of("a1", "b1");
        poll.open(rules(poll.until(100), 2, 1, "a1", "b1")).vote("a1=x");

        assertThat(poll.viewAt(99).status()).isEqualTo(Status.OPEN);
        assertThat(poll.viewAt(100).status()).isEqualTo(Status.EXPIRED);
    }

    @Test
    void impossibleRulesAreRefused() {
        Electorate.Grouped groups = new Electorate.Grouped(List.of(List.of("a"), List.of("b")), 2, 1);
        for (Runnable wrong : List.<Runnable>of(
                () -> rules(3, 1, "a", "b"),
                () -> rules(0, 1, "a", "b"),
                () -> rules(1, 2, "a b", "c"),
                () -> rules(1, 0, "a b", "c"),
                () -> rules(1, 1, "a b", "b c"),
                () -> new Electorate.Grouped(List.of(), 1, 1),
                () -> new Electorate.Grouped(List.of(List.of("a"), List.of()), 1, 1),
                () -> rules(Poll.of().secret(100, 200), 1, 1, "a", "b"),
                () -> new DecisionRules(groups, QuorumKind.PLURALITY, Weighting.EQUAL, BallotRule.withoutDeadline()),
                () -> new DecisionRules(groups, QuorumKind.GROUPS, Weighting.STAKE, BallotRule.withoutDeadline()),
                () -> new DecisionRules(
                        new Electorate.Open(3), QuorumKind.GROUPS, Weighting.EQUAL, BallotRule.withoutDeadline()))) {
            assertThatIllegalArgumentException().isThrownBy(wrong::run);
        }
    }

    @Test
    void theOrderOfGroupsDoesNotMatter() {
        byte[] sorted = QuorumCalls.open("t", rules(1, 1, "a", "b")).encode();
        assertThat(QuorumCalls.open("t", rules(1, 1, "b", "a")).encode()).isEqualTo(sorted);
        byte[] swapped = sorted.clone();
        int first = new String(sorted, StandardCharsets.ISO_8859_1).indexOf("/a") + 1;
        int second = new String(sorted, StandardCharsets.ISO_8859_1).indexOf("/b") + 1;
        swapped[first] = 'b';
        swapped[second] = 'a';

        QuorumProto.Call call =
                (QuorumProto.Call) BuiltInTestChain.MODULES.operation(swapped).call();
        assertThat(DecisionRules.of(call.getOpen())).isEqualTo(rules(1, 1, "a", "b"));
    }
}
