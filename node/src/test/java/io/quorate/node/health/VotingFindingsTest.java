package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.LogCapture;
import io.quorate.node.log.HealthLog;
import io.quorate.node.metrics.Instrumentation;
import io.quorate.node.metrics.InstrumentationTest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** findings.md, Whether this node votes. */
class VotingFindingsTest {
    private static final PublicKey OTHER = JudgedNode.key("eve");

    private final JudgedNode node = new JudgedNode();

    private void onChain(ValidatorAccount account) {
        node.own = new OwnValidator(true, List.of(JudgedNode.KEY), Optional.of(account), false);
    }

    private void outsideTheSet(ValidatorStatus status) {
        onChain(JudgedNode.ACCOUNT.with(status));
        node.signing = NodeSigning.NO_VALIDATOR;
    }

    private String scrape() {
        try (Instrumentation instruments = InstrumentationTest.instruments()) {
            instruments.report(node.health());
            return instruments.metrics().scrape();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "TOMBSTONED, tombstoned, false, can never return",
        "JAILED, jailed, false, quorate validator unjail",
        "EXPELLED, expelled, false, stop this node",
        "OUT, not_joined, true, => run quorate validator join",
        "JOINING, joining, true, votes by itself",
        "UNJAILING, joining, true, votes by itself"
    })
    void aValidatorOutsideTheSetSaysWhyAndStaysReady(
            ValidatorStatus status, String code, boolean healthy, String words) {
        outsideTheSet(status);

        assertThat(node.found(code)).contains(words);
        assertThat(node.health().unhealthy().isEmpty()).isEqualTo(healthy);
        assertThat(node.health().notReady()).isEmpty();
        assertThat(scrape()).contains("consensus_signing{reason=\"" + code + "\"} 0.0");
    }

    @Test
    void aTombstonedValidatorIsToldAtOnceAndOfItsKeyOnlyIfTheChainHalts() {
        onChain(JudgedNode.ACCOUNT.with(ValidatorStatus.TOMBSTONED));
        node.signing = NodeSigning.SILENCED;

        assertThat(node.found("tombstoned")).contains("when this epoch ends").doesNotContain("resume");

        node.progress = Progress.STALLED;
        node.found("tombstoned", "silenced", "stalled");
    }

    @Test
    void ofAnOldStateOnlyAPermanentStatusIsReported() {
        node.progress = Progress.BEHIND;
        outsideTheSet(ValidatorStatus.JAILED);
        node.found("behind");
        assertThat(scrape()).contains("consensus_signing{reason=\"not_in_set\"} 0.0");

        outsideTheSet(ValidatorStatus.TOMBSTONED);
        node.found("tombstoned", "behind");
    }

    @Test
    void aValidatorThatIsLeavingIsStillNeeded() {
        onChain(JudgedNode.ACCOUNT.with(ValidatorStatus.LEAVING));

        assertThat(node.found("leaving")).contains("is needed until");
    }

    @Test
    void keysThatTheChainDoesNotKnowNeedAnAdmission() {
        node.own = new OwnValidator(true, List.of(OTHER), Optional.empty(), false);

        assertThat(node.found("not_joined")).contains("no member with stake", "admit");
    }

    @Test
    void aReplacementOfTheKeyWarnsTheNodeWithTheOldKeyAndCalmsTheOneWithTheNew() {
        onChain(JudgedNode.ACCOUNT.with(new ValidatorAccount.Keys(JudgedNode.KEY, Optional.of(OTHER))));
        assertThat(node.found("next_key")).contains(OTHER.brief());

        node.own = new OwnValidator(true, List.of(JudgedNode.KEY, OTHER), node.own.account(), false);
        node.found();

        node.own = new OwnValidator(true, List.of(OTHER), node.own.account(), false);
        node.signing = NodeSigning.NO_VALIDATOR;
        node.found("joining");
    }

    @Test
    void aValidatorWithoutItsKeyIsNotToldToStartItself() {
        node.signing = NodeSigning.WRONG_KEY;
        node.lose("alice");
        assertThat(node.found("wrong_key")).contains("lacks the key", "docs/operate/recovery.md#a-key-is-lost");

        node.progress = Progress.STALLED;
        node.lose("bob");
        assertThat(node.found("wrong_key", "no_quorum", "missing"))
                .contains("first get the chain running", "start bob,");
    }

    @ParameterizedTest
    @CsvSource({
        "SILENCED, silenced, stop the duplicate",
        "SIGNER_ABSENT, signer, (the detail) => start the signer",
        "SIGNER_SLOW, signer, disk and token",
        "SIGNER_BUSY, signer, is a spare",
        "SIGNER_REFUSES, signer, docs/operate/signer.md"
    })
    void aValidatorThatCannotSignIsUnhealthyThoughBlocksBecomeFinal(NodeSigning state, String code, String remedy) {
        node.signing = state;

        assertThat(node.found(code)).contains(remedy);
        assertThat(node.findings().summary()).isEqualTo("This validator is not voting");
        assertThat(node.health().unhealthy()).isPresent();
    }

    @Test
    void aProblemOfTheMemberIsShownOnce() {
        node.memberProblem = Optional.of(new MemberProblem("the problem", "the remedy"));
        assertThat(node.found("member")).isEqualTo("the problem => the remedy");

        outsideTheSet(ValidatorStatus.EXPELLED);
        node.found("expelled");
    }

    @Test
    void aDisagreementIsLoggedOnceAnHour() {
        outsideTheSet(ValidatorStatus.JAILED);
        AtomicLong nanos = new AtomicLong();
        HealthLog log = new HealthLog(nanos::get);
        try (LogCapture captured = new LogCapture("quorate.node")) {
            for (int minutes : List.of(0, 59, 61)) {
                nanos.set(Duration.ofMinutes(minutes).toNanos());
                log.report(node.health());
            }
            assertThat(captured.lines())
                    .filteredOn(line -> line.contains("slashed and jailed"))
                    .hasSize(2);
        }
    }
}
