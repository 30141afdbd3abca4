package io.quorate.chain;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.StakingProto;
import io.quorate.chain.staking.ActivationForecast;
import io.quorate.chain.staking.ActivationQueue;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Staking;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import org.junit.jupiter.api.Test;

/** validators.md, Change. */
class ChangeTest {
    private static final Epoch ONE = new Epoch(1);

    // ---- join and leave

    @Test
    void aMemberWithStakeJoinsTheNextSet() {
        MemberChain chain = MemberChain.of(10, 10).admitting(4, "x");

        chain.succeed("x", MemberChain.join("x"));

        assertThat(chain.members()).isEqualTo("a:10 b:10");
        assertThat(chain.status("x")).isEqualTo(ValidatorStatus.JOINING);
        chain.endEpoch();
        assertThat(chain.members()).isEqualTo("a:10 b:10 x:4");
        assertThat(chain.status("x")).isEqualTo(ValidatorStatus.ACTIVE);
        assertThat(chain.events("validator.joined")).hasSize(1);
    }

    @Test
    void aLeavingValidatorStaysInTheSetUntilTheEpochEnds() {
        MemberChain chain = MemberChain.of(10, 10, 5);

        chain.succeed("c", StakingCalls.leave());

        assertThat(chain.status("c")).isEqualTo(ValidatorStatus.LEAVING);
        chain.endEpoch();
        assertThat(chain.members()).isEqualTo("a:10 b:10");
        assertThat(chain.status("c")).isEqualTo(ValidatorStatus.OUT);
        assertThat(chain.fail("c", MemberChain.join("c"))).isEqualTo("MEMBER_LEFT");
        chain.approve(chain.propose(MemberChain.setStake("c", 5)), "a", "b");
        chain.succeed("c", MemberChain.join("c"));
        chain.endEpoch();
        assertThat(chain.members()).isEqualTo("a:10 b:10 c:5");
    }

    @Test
    void aJoinMustBeSignedByTheConsensusKeyForTheAccount() {
        MemberChain chain = MemberChain.of(10, 10).admitting(4, "x", "y");
        Operation ofX = MemberChain.join("x");

        assertThat(chain.fail("y", MemberChain.join("x", MemberChain.votes("y"))))
                .isEqualTo("INVALID_PROOF");
        chain.succeed("x", ofX);
    }

    @Test
    void aConsensusKeyBelongsToOneValidatorForEver() {
        MemberChain chain = MemberChain.of(10, 10).admitting(4, "x", "y");

        assertThat(chain.fail("x", MemberChain.join("x", MemberChain.votes("a"))))
                .isEqualTo("KEY_TAKEN");
        chain.succeed("x", MemberChain.join("x"));
        chain.endEpoch();
        chain.succeed("x", StakingCalls.leave());
        chain.endEpoch();
        assertThat(chain.fail("y", MemberChain.join("y", MemberChain.votes("x"))))
                .isEqualTo("KEY_TAKEN");
    }

    @Test
    void aConsensusKeyMustBeCanonical() {
        MemberChain chain = MemberChain.of(10, 10).admitting(4, "x");
        Operation good = MemberChain.join("x");

        assertThat(chain.fail(
                        "x",
                        MemberChain.altered(
                                good,
                                call -> call.getJoinBuilder().setConsensusKey(ByteString.copyFrom(new byte[32])))))
                .isEqualTo("INVALID_KEY");
    }

    @Test
    void theLastValidatorStaysUntilAnotherJoins() {
        MemberChain chain = MemberChain.of(10).admitting(4, "x");
        chain.succeed("a", StakingCalls.leave());

        chain.endEpoch();
        assertThat(chain.members()).isEqualTo("a:10");
        assertThat(chain.events("validator.kept")).hasSize(1);

        chain.succeed("x", MemberChain.join("x"));
        chain.endEpoch();
        assertThat(chain.members()).isEqualTo("a:10 x:4");
        chain.endEpoch();
        assertThat(chain.members()).isEqualTo("x:4");
    }

    @Test
    void aJoinIsRefusedWhileTheQueueIsFull() {
        MemberChain chain = MemberChain.of(10, 10).admitting(1, "x");
        // An entry that a jailing has removed keeps its place until the epoch ends.
        chain.plant(state -> {
            for (int i = 0; i < ActivationQueue.CAPACITY; i++) {
                ActivationQueue.remove(
                        state,
                        ActivationQueue.enqueue(state, MemberChain.account("b"), ActivationQueue.Purpose.MEMBERSHIP));
            }
        });

        assertThat(chain.fail("x", MemberChain.join("x"))).isEqualTo("ACTIVATION_QUEUE_FULL");

        chain.endEpoch();
        chain.succeed("x", MemberChain.join("x"));
    }

    @Test
    void codesHaveAFixedOrder() {
        MemberChain chain = MemberChain.of(10, 10, 10, 10).admitting(4, "x").admitting(0, "nobody");

        assertThat(chain.fail("nobody", MemberChain.join("nobody"))).isEqualTo("NOT_A_VALIDATOR");
        assertThat(chain.fail("x", StakingCalls.leave())).isEqualTo("NOT_A_VALIDATOR");
        assertThat(chain.fail("x", StakingCalls.unjail())).isEqualTo("NOT_A_VALIDATOR");
        assertThat(chain.fail("a", MemberChain.join("a"))).isEqualTo("ALREADY_A_VALIDATOR");
        assertThat(chain.fail("a", StakingCalls.unjail())).isEqualTo("NOT_JAILED");
        chain.succeed("a", StakingCalls.leave());
        assertThat(chain.fail("a", StakingCalls.leave())).isEqualTo("CHANGE_PENDING");
        assertThat(chain.fail("a", MemberChain.join("a"))).isEqualTo("CHANGE_PENDING");
        chain.submitEvidence(chain.invalidProposal("b", ONE, 3));
        assertThat(chain.fail("b", StakingCalls.leave())).isEqualTo("JAILED");
        chain.submitEvidence(chain.equivocation("b", ONE, 3));
        assertThat(chain.fail("b", StakingCalls.leave())).isEqualTo("TOMBSTONED");
    }

    // ---- the activation queue

    @Test
    void atMostAThirdOfThePowerMovesInAnEpoch() {
        MemberChain chain = MemberChain.of(10, 10, 10).admitting(5, "v", "w", "x", "y", "z");
        for (String name : List.of("v", "w", "x", "y", "z")) {
            chain.succeed(name, MemberChain.join(name));
        }

        chain.endEpoch();
        assertThat(chain.members()).isEqualTo("a:10 b:10 c:10 v:5 w:5");
        chain.endEpoch();
        assertThat(chain.members()).isEqualTo("a:10 b:10 c:10 v:5 w:5 x:5 y:5");
        chain.endEpoch();
        assertThat(chain.members()).isEqualTo("a:10 b:10 c:10 v:5 w:5 x:5 y:5 z:5");
    }

    @Test
    void theFirstInTheQueueIsProcessedWhateverItsPower() {
        MemberChain chain = MemberChain.of(10, 100, 10).admitting(1, "x");
        chain.succeed("b", StakingCalls.leave());
        chain.succeed("x", MemberChain.join("x"));

        chain.endEpoch();
        assertThat(chain.members()).isEqualTo("a:10 c:10");
        chain.endEpoch();
        assertThat(chain.members()).isEqualTo("a:10 c:10 x:1");
    }

    @Test
    void aSmallChangeDoesNotOvertakeALargeOne() {
        MemberChain chain = MemberChain.of(30, 30, 30).admitting(1, "x", "y");
        chain.succeed("x", MemberChain.join("x"));
        chain.succeed("a", StakingCalls.leave());
        chain.succeed("y", MemberChain.join("y"));
        assertThat(ActivationForecast.of(chain.state()).begins())
                .as("what the next three epochs then bring")
                .containsEntry(MemberChain.account("x"), new Epoch(2))
                .containsEntry(MemberChain.account("a"), new Epoch(3))
                .containsEntry(MemberChain.account("y"), new Epoch(4));

        chain.endEpoch();
        assertThat(chain.members()).as("1 + 30 is over a third of 90").isEqualTo("a:30 b:30 c:30 x:1");
        chain.endEpoch();
        assertThat(chain.members()).as("30 is within a third of 91, 31 is not").isEqualTo("b:30 c:30 x:1");
        chain.endEpoch();
        assertThat(chain.members()).isEqualTo("b:30 c:30 x:1 y:1");
        assertThat(ActivationForecast.of(chain.state()).begins()).isEmpty();
    }

    @Test
    void aNetworkGrowsFromThreeValidatorsToSevenAndShrinksToFour() {
        MemberChain chain = MemberChain.of(10, 10, 10).admitting(10, "w", "x", "y", "z");
        for (String name : List.of("w", "x", "y", "z")) {
            chain.succeed(name, MemberChain.join(name));
        }
        while (chain.set().size() < 7) {
            chain.endEpoch();
        }
        for (String name : List.of("a", "b", "c")) {
            chain.succeed(name, StakingCalls.leave());
        }
        while (chain.set().size() > 4) {
            chain.endEpoch();
        }

        assertThat(chain.members()).isEqualTo("w:10 x:10 y:10 z:10");
        assertThat(chain.epoch().number()).isLessThan(10);
    }

    // ---- stake

    @Test
    void theApprovalOfAValidatorThatLeftDoesNotCount() {
        MemberChain chain = MemberChain.of(10, 10, 10);
        GovernanceProto.Proposal proposal = chain.propose(MemberChain.setStake("b", 7));
        chain.approve(proposal, "c");
        chain.succeed("c", StakingCalls.leave());
        chain.endEpoch();
        assertThat(chain.members()).isEqualTo("a:10 b:10");

        GovernanceProto.Tally tally = chain.approve(proposal, "a");

        assertThat(List.of(tally.getApprovedPower(), tally.getQuorum())).containsExactly(10L, 14L);
        assertThat(chain.stake("b")).isEqualTo(10);
    }

    @Test
    void aValidatorsPowerIsUpdatedWhenTheEpochEnds() {
        MemberChain chain = MemberChain.of(30, 30, 30);
        chain.approve(chain.propose(MemberChain.setStake("a", 50), MemberChain.setStake("b", 20)), "a", "b");

        assertThat(chain.stake("a")).isEqualTo(50);
        assertThat(chain.members()).isEqualTo("a:30 b:30 c:30");
        chain.endEpoch();
        assertThat(chain.members()).isEqualTo("a:50 b:20 c:30");
    }

    @Test
    void theTotalStakeIsLimited() {
        long half = VotingPower.LIMIT / 2;
        MemberChain chain = MemberChain.of(half - 5);

        GovernanceProto.Proposal excessive = chain.propose(MemberChain.setStake("a", half + 6));
        chain.approve(excessive, "a");
        assertThat(new Proposals(chain.state())
                        .find(Proposals.id(excessive))
                        .orElseThrow()
                        .getFailure()
                        .getCode())
                .isEqualTo("STAKE_LIMIT");
        chain.approve(chain.propose(MemberChain.setStake("a", half + 5)), "a");
        chain.endEpoch();
        assertThat(chain.set().total().units()).isEqualTo(half + 5);
    }

    @Test
    void aValidatorWithoutStakeLeftCannotReturn() {
        MemberChain chain = MemberChain.of(10, 10, 10, 1);
        chain.submitEvidence(chain.invalidProposal("d", ONE, 3));
        chain.endEpoch();

        assertThat(chain.fail("d", StakingCalls.unjail())).isEqualTo("NO_STAKE");
    }

    // ---- keys

    @Test
    void aRotatedKeyTakesEffectWithTheNextSet() {
        MemberChain chain = MemberChain.of(10, 10);
        Operation rotation = MemberChain.rotation("a", MemberChain.votes("a"), MemberChain.votes("new a"));

        chain.succeed("a", rotation);

        assertThat(chain.set().indexOf(MemberChain.votes("a").publicKey())).isPresent();
        chain.endEpoch();
        assertThat(chain.set().indexOf(MemberChain.votes("a").publicKey())).isEmpty();
        assertThat(chain.set().indexOf(MemberChain.votes("new a").publicKey()))
                .map(index -> index.number())
                .contains(0);
        assertThat(chain.members()).isEqualTo("a:10 b:10");
    }

    @Test
    void aRotationMustBeSignedByTheOldAndTheNewKey() {
        MemberChain chain = MemberChain.of(10, 10);
        Operation good = MemberChain.rotation("a", MemberChain.votes("a"), MemberChain.votes("n"));
        StakingProto.Call byOthers =
                (StakingProto.Call) MemberChain.rotation("a", MemberChain.votes("b"), MemberChain.votes("n"))
                        .call();

        assertThat(chain.fail(
                        "a",
                        MemberChain.altered(
                                good,
                                call -> call.getRotateKeyBuilder()
                                        .setOldKeySignature(
                                                byOthers.getRotateKey().getOldKeySignature()))))
                .isEqualTo("INVALID_PROOF");
        assertThat(chain.fail(
                        "a",
                        MemberChain.altered(
                                good,
                                call -> call.getRotateKeyBuilder()
                                        .setNewKeySignature(call.getRotateKey().getOldKeySignature()))))
                .isEqualTo("INVALID_PROOF");
        assertThat(chain.fail("b", good)).as("of another account").isEqualTo("INVALID_PROOF");
        assertThat(chain.fail("a", MemberChain.rotation("a", MemberChain.votes("a"), MemberChain.votes("b"))))
                .isEqualTo("KEY_TAKEN");
        chain.succeed("a", good);
        assertThat(chain.fail("a", MemberChain.rotation("a", MemberChain.votes("a"), MemberChain.votes("m"))))
                .isEqualTo("CHANGE_PENDING");
    }

    // ---- weights

    @Test
    void weightsDependOnProposedBlocksAndAge() {
        MemberChain chain = MemberChain.of(100, 100);
        for (int epoch = 0; epoch < 3; epoch++) {
            chain.blocksBy("a", 10);
            chain.blocksBy("b", 2);
            chain.endEpoch();
        }

        assertThat(chain.accountOf("a").score().age()).isEqualTo(10_300);
        assertThat(chain.accountOf("b").score().reputation()).isEqualTo(9_400);
        assertThat(chain.set().validators().get(1).leaderWeight()).isEqualTo(100L * 9_400 * 10_300 / 100_000_000);
        assertThat(chain.set().total().units()).isEqualTo(200);
    }

    @Test
    void weightsAreConstantWithBothFactorsOff() {
        MemberChain chain = MemberChain.of(new Staking(500, 100, false, false), 100, 100);
        chain.blocksBy("a", 20);

        chain.endEpoch();

        assertThat(chain.set()).isEqualTo(chain.genesis.validators());
    }
}
