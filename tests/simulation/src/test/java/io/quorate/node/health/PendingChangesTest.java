package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.MemberChain;
import io.quorate.chain.staking.ActivationForecast;
import io.quorate.chain.staking.StakingCalls;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Every way in which the validator set changes is announced, with its true reason and epoch. */
class PendingChangesTest {
    private static List<String> pending(MemberChain chain) {
        return PendingChanges.of(
                        chain.ledger().configuration(chain.state()),
                        ActivationForecast.of(chain.state()),
                        chain.ledger().schemas())
                .stream()
                .map(change -> change.epoch().map(String::valueOf).orElse("later") + ": " + change.text())
                .toList();
    }

    @Test
    void eachRemovalHasItsOwnReason() {
        MemberChain chain = MemberChain.of(100, 10, 10, 10, 10, 10);
        assertThat(pending(chain)).isEmpty();

        chain.submitEvidence(chain.equivocation("b", chain.epoch(), 7));
        chain.submitEvidence(chain.invalidProposal("c", chain.epoch(), 7));
        chain.approve(chain.propose(action -> action.getExpelBuilder().setMember("d")), "a");
        chain.succeed("e", StakingCalls.leave());

        assertThat(pending(chain))
                .containsExactly(
                        "2: b leaves the validator set: it was slashed and jailed permanently (tombstoned) for conflicting votes",
                        "2: c leaves the validator set: it was slashed and jailed for an invalid proposal",
                        "2: d leaves the validator set: it was expelled by a proposal",
                        "2: e leaves the validator set at its own request");

        chain.endEpoch();
        assertThat(pending(chain)).isEmpty();
        assertThat(StandingText.of(chain.accountOf("e"))).isEqualTo("has left the validator set");

        chain.succeed("c", StakingCalls.unjail());
        assertThat(pending(chain)).singleElement().asString().startsWith("3: c returns to the validator set");
    }

    @Test
    void aChangeThatWaitsInTheQueueHasALaterEpochAndANewKeyDoesNotWait() {
        MemberChain chain = MemberChain.of(30, 30, 30).admitting(1, "x");
        chain.succeed("x", MemberChain.join("x"));
        chain.approve(chain.propose(MemberChain.setStake("a", 90)), "a", "b");
        chain.succeed("b", MemberChain.rotation("b", MemberChain.votes("b"), MemberChain.votes("new")));

        assertThat(pending(chain))
                .containsExactly(
                        "2: b votes with the new consensus key "
                                + MemberChain.votes("new").publicKey().brief(),
                        "2: x enters the validator set with voting power 1",
                        "3: the voting power of a changes from 30 to 90");
    }

    @Test
    void theLastValidatorIsPromisedNoEpochInWhichItLeaves() {
        MemberChain chain = MemberChain.of(10);
        chain.succeed("a", StakingCalls.leave());

        assertThat(pending(chain)).containsExactly("later: a leaves the validator set at its own request");
    }
}
