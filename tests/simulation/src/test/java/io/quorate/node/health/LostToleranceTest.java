package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.ChainQueries;
import io.quorate.chain.MemberChain;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.protocol.types.Epoch;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LostToleranceTest {
    private static final Epoch ONE = new Epoch(1);

    private final MemberChain chain = MemberChain.of(100, 100, 100, 100);

    private static Optional<String> missed(MemberChain chain) {
        return LostTolerance.find(
                        new ChainQueries(chain.state()),
                        epoch -> Optional.of(chain.set(epoch)),
                        chain.genesis(),
                        chain.set())
                .map(lost -> lost.validator().name());
    }

    private void expelD(String... approvers) {
        chain.approve(chain.propose(action -> action.getExpelBuilder().setMember("d")), approvers);
    }

    @Test
    void laterEvidenceAgainstATombstonedValidatorDoesNotEndTheFinding() {
        chain.endEpoch();
        chain.submitEvidence(chain.equivocation("d", ONE, 7));
        chain.endEpoch();
        assertThat(missed(chain)).contains("d");

        chain.submitEvidence(chain.equivocation("d", ONE.next(), 7));

        assertThat(missed(chain)).contains("d");
    }

    @Test
    void laterEvidenceAgainstAnExpelledValidatorDoesNotEndTheFinding() {
        expelD("a", "b", "c");
        chain.endEpoch();
        assertThat(missed(chain)).contains("d");

        chain.submitEvidence(chain.invalidProposal("d", ONE, 7));

        assertThat(missed(chain)).contains("d");
    }

    @Test
    void aJailedValidatorIsMissedOnceItCannotReturn() {
        chain.submitEvidence(chain.invalidProposal("d", ONE, 7));
        chain.endEpoch();
        assertThat(missed(chain)).isEmpty();

        expelD("a", "b");

        assertThat(missed(chain)).contains("d");
    }

    @Test
    void aMemberThatHadLeftIsNotMissed() {
        chain.succeed("d", StakingCalls.leave());
        chain.endEpoch();
        expelD("a", "b");

        assertThat(missed(chain)).isEmpty();
    }

    @Test
    void aChainThatToleratedNoFaultLosesNothing() {
        MemberChain three = MemberChain.of(100, 100, 100);
        three.submitEvidence(three.equivocation("c", ONE, 7));
        three.endEpoch();

        assertThat(missed(three)).isEmpty();
    }
}
