package io.quorate.cli.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class QuorumOutlookTest {
    private static final QuorumOutlook.Account VOTING =
            new QuorumOutlook.Account(100, 1, 100, true, QuorumOutlook.NEVER);

    private static final QuorumOutlook FOUR = new QuorumOutlook(new TreeMap<>(Map.of(
            "a",
            VOTING,
            "b",
            VOTING,
            "c",
            VOTING,
            "d",
            VOTING,
            "new",
            new QuorumOutlook.Account(0, 1, 300, false, 0))));

    @Test
    void aChangeThatLeavesAVotingQuorumDoesNoHarm() {
        assertThat(FOUR.harmOf(FOUR.without("a"))).isEmpty();
        assertThat(FOUR.harmOf(FOUR.silencing("a"))).isEmpty();
        assertThat(FOUR.harmOf(FOUR.joinedBy("new", true))).isEmpty();
        assertThat(FOUR.harmOf(FOUR.withStake("unknown", 1_000))).isEmpty();
    }

    @Test
    void aChangeAfterWhichAnAbsentValidatorIsNeededCouldHaltTheChain() {
        QuorumOutlook withoutD = FOUR.silencing("d");

        assertThat(withoutD.harmOf(withoutD.without("a").without("b")))
                .singleElement()
                .asString()
                .contains("have 100, without d");
        assertThat(withoutD.harmOf(withoutD.withStake("d", 151))).hasSize(1);
        assertThat(withoutD.harmOf(withoutD.silencing("a"))).hasSize(1);
        assertThat(FOUR.harmOf(FOUR.joinedBy("new", false))).hasSize(1);
    }

    @Test
    void aChangeAfterWhichOneFailureHaltsTheChainIsOnlyARisk() {
        assertThat(FOUR.riskOf(FOUR.without("a"))).isEmpty();
        assertThat(FOUR.riskOf(FOUR.withStake("b", 1_000)))
                .containsExactly("after this, the chain halts as soon as b fails");
    }

    @Test
    void aValidatorThatIsLeavingIsNeededUntilItHasLeft() {
        QuorumOutlook now = FOUR.silencing("d").without("c");

        assertThat(now.hasVoter("c")).isTrue();
        assertThat(now.harmOf(now.silencing("c"))).singleElement().asString().contains("have 200, without c, d");
        assertThat(now.harmOf(now.silencingLater("c"))).isEmpty();
    }

    @Test
    void anAbsentValidatorThatIsLeavingCountsUntilItsTurnInTheQueue() {
        QuorumOutlook soon = FOUR.silencing("d").without("d");
        assertThat(soon.harmOf(soon.silencing("a"))).hasSize(1);
        assertThat(soon.harmOf(soon.silencingLater("a"))).isEmpty();

        TreeMap<String, QuorumOutlook.Account> accounts = new TreeMap<>(FOUR.accounts());
        accounts.put("d", new QuorumOutlook.Account(100, 2, 100, false, 0));
        QuorumOutlook queued = new QuorumOutlook(accounts);
        assertThat(queued.harmOf(queued.silencingLater("a"))).hasSize(1);
    }

    @Test
    void aStepTowardsARepairNeedsNoForce() {
        QuorumOutlook doomed = FOUR.silencing("c").silencing("d");

        assertThat(doomed.harmOf(doomed.withStake("d", 50))).isEmpty();
    }
}
