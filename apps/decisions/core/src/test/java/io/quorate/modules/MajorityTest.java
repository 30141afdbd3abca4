package io.quorate.modules;

import static io.quorate.modules.Poll.listed;
import static io.quorate.modules.Poll.rules;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.modules.decisions.Decision.Status;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.proto.QuorumProto;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ledger.md, Decisions: a majority needs more than half of the electorate's weight for one value. */
class MajorityTest {
    @ParameterizedTest(name = "of {0}, {1}: {2} {3}")
    @CsvSource({
        "a b c, a=approve b=reject, OPEN, ",
        "a b c, a=approve b=reject c=reject, DECIDED, reject",
        "a b c, a=approve b=approve, DECIDED, approve",
        "a b c, a=x b=y c=z, NO_CONSENSUS, ",
        "a b c d, a=x b=x, OPEN, ",
        "a b c d, a=x b=x c=y d=y, NO_CONSENSUS, ",
        "a b c d, a=x b=y c=z, NO_CONSENSUS, ",
        "a b c d, a=x b=y c=x d=x, DECIDED, x"
    })
    void moreThanHalfMustAgree(String electors, String votes, Status status, String result) {
        String[] ids = electors.split(" ", -1);
        Poll poll = Poll.of(ids).open(rules(listed(ids), QuorumKind.MAJORITY));

        assertThat(poll.vote(votes)).isEqualTo(status);
        assertThat(poll.view().result()).isEqualTo(Optional.ofNullable(result));
    }

    @Test
    void anOpeningThatNamesNoRuleIsByMajorityAndAFirstVoteByPlurality() {
        QuorumProto.Open bare =
                QuorumProto.Open.newBuilder().setTotalInstances(3).build();
        Poll poll = Poll.of("a", "b");

        assertThat(DecisionRules.of(bare).quorum()).isEqualTo(QuorumKind.MAJORITY);
        assertThat(poll.vote("a=red b=blue")).isEqualTo(Status.DECIDED);
        assertThat(poll.view().rules().quorum()).isEqualTo(QuorumKind.PLURALITY);
    }

    @Test
    void withheldRevealsDoNotLowerTheThreshold() {
        Poll poll = Poll.of("a", "b", "c");
        poll.open(rules(listed("a", "b", "c"), QuorumKind.MAJORITY, poll.secret(100, 200)));
        poll.commit("a=approve b=reject c=reject");
        poll.then(100).reveal("a=approve b=reject");

        assertThat(poll.viewAt(200).status()).isEqualTo(Status.EXPIRED);
        assertThat(poll.viewAt(200).result()).isEmpty();
    }

    @Test
    void oneCommitmentOutOfThreeIsNotAMajority() {
        Poll poll = Poll.of("a", "b", "c");
        poll.open(rules(listed("a", "b", "c"), QuorumKind.MAJORITY, poll.secret(100, 200)));
        poll.commit("a=approve");

        assertThat(poll.then(100).reveal("a=approve")).isEqualTo(Status.NO_CONSENSUS);
    }
}
