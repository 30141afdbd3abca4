package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Votes that arrive together are verified only until they are a quorum: consensus.md, Evidence. */
class SurplusVotesTest {
    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
    private final int leader = chain.leader(1);
    private final int second = (leader + 1) % 4;
    private final int last = (leader + 2) % 4;
    private final HashScheme scheme = new HashScheme();
    private final Solo solo = new Solo(chain, (leader + 3) % 4, 400, scheme).start();
    private final Block block = chain.block(chain.root, 1, 1_000);
    private final VoteSubject notarize = Solo.notarizes(1, 0, block);
    private final VoteSubject other = Solo.notarizes(1, 0, chain.block(chain.root, 1, 1_001));

    private Vote forged(VoteSubject subject) {
        return new Vote(subject, new ValidatorIndex(last), Signature.of(new byte[64]));
    }

    private void notarizeWithSurplus(Vote surplus) {
        solo.propose(block, 1, 0).step(solo.ingress(chain.vote(second, notarize), surplus));
    }

    @Test
    void aBlockOfFourValidatorsCostsFourChecksAndTheLastVoterIsStillHeard() {
        int before = scheme.checks;
        VoteSubject finalize = Solo.finalizes(1, 0, block);

        notarizeWithSurplus(chain.vote(last, notarize));
        solo.step(solo.ingress(chain.vote(leader, finalize), chain.vote(second, finalize), chain.vote(last, finalize)));

        assertThat(solo.store.height()).isEqualTo(block.height());
        assertThat(scheme.checks - before).isEqualTo(4);
        assertThat(solo.lateVoters).extracting(ValidatorIndex::number).containsExactly(last, last);
    }

    @Test
    void aSurplusVoteProvesEquivocationWithAnEarlierVote() {
        solo.votes(other, last);
        notarizeWithSurplus(chain.vote(last, notarize));

        assertThat(solo.replica().snapshot().evidence()).hasSize(1);
    }

    @Test
    void aSurplusVoteProvesEquivocationWithALaterVote() {
        notarizeWithSurplus(chain.vote(last, notarize));
        solo.votes(other, last);

        assertThat(solo.replica().snapshot().evidence()).hasSize(1);
    }

    @Test
    void aForgedSurplusVoteFramesNobody() {
        notarizeWithSurplus(forged(notarize));
        solo.votes(other, last);

        assertThat(solo.replica().snapshot().evidence()).isEmpty();
    }

    @Test
    void aSkippedVoteCountsIfThisReplicaDoesNotVoteAlike() {
        solo.votes(Solo.nullifies(2), leader, second, last);

        assertThat(solo.round()).isEqualTo(Solo.round(3));
    }

    @Test
    void aForgedVoteNeitherCountsNorKeepsTheRealOneOut() {
        solo.votes(notarize, leader, second).step(solo.ingress(forged(notarize)));

        assertThat(solo.round()).isEqualTo(Solo.round(1));
        assertThat(solo.faults).containsExactly(PeerFault.INVALID_SIGNATURE);
        assertThat(solo.ingress(forged(notarize)))
                .as("only the first reaches the replica")
                .singleElement()
                .isInstanceOf(Input.InvalidMessage.class);
        assertThat(solo.votes(notarize, last).round()).isEqualTo(Solo.round(2));
    }
}
