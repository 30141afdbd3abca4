package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.finalizes;
import static io.quorate.protocol.replica.Solo.notarizes;
import static io.quorate.protocol.replica.Solo.nullifies;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.Samples;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.memory.Killed;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Message schedules that broke earlier drafts of the rules, step by step. */
class ScheduleTest {
    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
    private final Block red = chain.block(chain.root, 1, 1_000);

    private Solo replica(TestChain of, int self) {
        Solo solo = new Solo(of, self);
        solo.name("red", red);
        return solo;
    }

    private static int[] others(Solo solo) {
        return IntStream.range(0, solo.chain.set.size())
                .filter(i -> i != solo.self)
                .toArray();
    }

    @Test
    void aViewWithoutFaultsIsFinalized() {
        Solo solo = replica(chain, 3).start();
        solo.takeTrace();

        solo.propose(red, 1, 0).votes(notarizes(1, 0, red), 0, 2).votes(finalizes(1, 0, red), 0, 2);

        assertThat(solo.takeTrace()).isEqualTo("""
                > proposal v1 red on 0
                < send notarize v1 red on 0
                > notarize v1 red on 0 from 0
                < enter v2
                < send finalize v1 red on 0
                > notarize v1 red on 0 from 2
                > finalize v1 red on 0 from 0
                > finalize v1 red on 0 from 2
                < final red""");
    }

    @Test
    void theLeaderNullifiesAfterAllHaveFinalized() {
        Solo solo = replica(chain, 3).start();
        solo.propose(red, 1, 0).certify(notarizes(1, 0, red), 0, 1, 2);
        solo.takeTrace();

        solo.votes(nullifies(1), chain.leader(1)).step(new Input.Fired(new Timer.ViewEnd(solo.round())));

        assertThat(solo.takeTrace()).isEqualTo("""
                > nullify v1 from 2
                < send nullify v2""");
    }

    @Test
    void aReplicaCrashesAfterItAloneSawANotarization() {
        Solo solo = replica(chain, 2).start();
        Block blue = solo.name("blue", chain.block(chain.root, 2, 2_000));
        solo.propose(red, 1, 0).votes(notarizes(1, 0, red), 0, 3);
        solo.takeTrace();

        solo.restart();
        solo.certify(nullifies(1), 0, 1, 3).propose(blue, 2, 0);

        assertThat(solo.takeTrace()).isEqualTo("""
                > restart
                < enter v2
                < send notarize v1 red on 0
                < send finalize v1 red on 0
                > nullification v1 by {0, 1, 3}
                > proposal v2 blue on 0
                < send notarize v2 blue on 0""");
    }

    @Test
    void anUnfinalizedLastBlockOfAnEpochIsProposedAgainAtOnce() {
        TestChain shortEpochs = new TestChain(Duration.ofSeconds(2), 1, 1, 1, 1);
        Solo solo = replica(shortEpochs, shortEpochs.leader(2));
        solo.clock = new BlockTime(3_000);
        solo.start();
        Block last = solo.name("last", shortEpochs.block(shortEpochs.root, 1, 2_500));
        solo.takeTrace();

        solo.propose(last, 1, 0).certify(notarizes(1, 0, last), others(solo));
        solo.certify(finalizes(2, 1, last), others(solo));

        assertThat(solo.takeTrace()).isEqualTo("""
                > proposal v1 last on 0
                < send notarize v1 last on 0
                > notarization v1 last on 0 by {0, 1, 2}
                < enter v2
                < send finalize v1 last on 0
                < propose notarize v2 last on 1
                > finalization v2 last on 1 by {0, 1, 2}
                < enter v3
                < enter e2 v1
                < final last""");
    }

    @Test
    void onlyTheLastBlockOfAnEpochIsNotarizedAgain() {
        TestChain shortEpochs = new TestChain(Duration.ofSeconds(2), 1, 1, 1, 1);
        int self = IntStream.range(0, 4)
                .filter(i -> i != shortEpochs.leader(2) && i != shortEpochs.leader(1))
                .findFirst()
                .orElseThrow();
        Solo solo = replica(shortEpochs, self);
        solo.clock = new BlockTime(3_000);
        solo.start();
        Block first = solo.name("first", shortEpochs.block(shortEpochs.root, 1, 1_000));
        Block last = solo.name("last", shortEpochs.block(shortEpochs.root, 1, 2_500));

        solo.propose(first, 1, 0).certify(notarizes(1, 0, first), others(solo)).propose(first, 2, 1);
        assertThat(solo.cast()).contains(nullifies(2)).doesNotContain(notarizes(2, 1, first));

        Solo other = replica(shortEpochs, self);
        other.clock = new BlockTime(3_000);
        other.start();
        other.propose(last, 1, 0).certify(notarizes(1, 0, last), others(other)).propose(last, 2, 1);
        assertThat(other.cast()).contains(notarizes(2, 1, last)).doesNotContain(nullifies(2));
    }

    @Test
    void noBlockFollowsTheLastBlockInItsEpoch() {
        TestChain shortEpochs = new TestChain(Duration.ofSeconds(2), 1, 1, 1, 1);
        int self = IntStream.range(0, 4)
                .filter(i -> i != shortEpochs.leader(2) && i != shortEpochs.leader(1))
                .findFirst()
                .orElseThrow();
        Solo solo = replica(shortEpochs, self);
        solo.clock = new BlockTime(3_000);
        solo.start();
        Block last = shortEpochs.block(shortEpochs.root, 1, 2_500);
        Block after = shortEpochs.block(last, 2, 2_600);

        solo.propose(last, 1, 0).certify(notarizes(1, 0, last), others(solo)).propose(after, 2, 1);

        assertThat(solo.cast()).contains(nullifies(2)).doesNotContain(notarizes(2, 1, after));
    }

    @Test
    void certificatesBehindSentVotesSurviveACrash() {
        // Powers 3, 1, 1, 2: validators 0 and 3 are a quorum.
        TestChain weighted = new TestChain(Duration.ofHours(1), 3, 1, 1, 2);
        Solo solo = replica(weighted, 0).start();
        solo.timeOut();
        solo.votes(nullifies(1), 3).timeOut();
        assertThat(solo.cast()).contains(nullifies(1), nullifies(2));

        solo.restart();
        solo.from(3, new Message.VoteRequest(Solo.round(1)));

        assertThat(solo.round()).isEqualTo(Solo.round(2));
        assertThat(solo.sent(Message.CertificateMessage.class).stream()
                        .map(certificateMessage ->
                                certificateMessage.certificate().subject()))
                .contains(nullifies(1));
        assertThat(solo.cast()).contains(nullifies(2));
    }

    /**
     * Only the crashed validator saw the nullification of view 1. It must still have it wherever it crashed, or a
     * validator that jumped over view 1 could not continue.
     */
    @Test
    void aCrashedValidatorStillServesTheNullificationThatOthersSkipped() {
        TestChain weighted = new TestChain(Duration.ofHours(1), 3, 1, 1, 2);
        int jumper = weighted.leader(3) == 3 ? 2 : 3;
        Block block = weighted.block(weighted.root, 3, 1_000);
        int voted = 0;
        int crashes = 0;
        for (boolean crashed = true; crashed; crashes++) {
            Solo zero = new Solo(weighted, 0).start();
            zero.timeOut();
            zero.disk.killAfter(crashes);
            try {
                // This validator alone sees view 1 nullified, and then nullifies view 2.
                zero.votes(nullifies(1), 3).timeOut();
                crashed = false;
            } catch (Killed killed) {
                // The crash is expected.
            }
            zero.disk.recover();
            boolean sentBeforeCrash = zero.cast().contains(nullifies(2));
            zero.restart();
            if (!sentBeforeCrash && !zero.cast().contains(nullifies(2))) {
                continue;
            }
            voted++;
            Solo other = new Solo(weighted, jumper).start();
            other.certify(nullifies(2), others(other)).propose(block, 3, 0);
            assertThat(other.round()).isEqualTo(Solo.round(3));
            assertThat(other.cast()).doesNotContain(notarizes(3, 0, block));

            zero.sent.clear();
            zero.from(jumper, new Message.VoteRequest(Solo.round(1)));
            zero.sent(Message.CertificateMessage.class).forEach(answer -> other.from(0, answer));

            assertThat(other.cast()).as("crash at point %s", crashes).contains(notarizes(3, 0, block));
        }
        // The loop covers crashes after the vote was sent, and at least one after it was durable but not sent.
        assertThat(voted).isGreaterThan(1);
        assertThat(crashes).isGreaterThan(voted);
    }

    @Test
    void aRestartReturnsToTheEpochAndViewAfterTheLatestCertificate() {
        TestChain shortEpochs = new TestChain(Duration.ofSeconds(2), 1, 1, 1, 1);
        Solo solo = replica(shortEpochs, 3);
        solo.clock = new BlockTime(3_000);
        solo.start();
        Block last = shortEpochs.block(shortEpochs.root, 1, 2_500);
        solo.propose(last, 1, 0).certify(finalizes(1, 0, last), 0, 1, 2);
        solo.certify(VoteSubject.nullify(Round.of(2, 7)), 0, 1, 2);
        assertThat(solo.round()).isEqualTo(Round.of(2, 8));

        solo.restart();
        assertThat(solo.round()).isEqualTo(Round.of(2, 8));

        // The store was not synced, so the journal must restore everything.
        solo.store.losePower();
        solo.restart();
        assertThat(solo.round()).isEqualTo(Round.of(2, 8));
        assertThat(solo.store.head().orElseThrow().block()).isEqualTo(last);
    }

    @Test
    void aPeerThatForwardsWrongBodiesOnlyHarmsItself() {
        Solo solo = replica(chain, 3).start();
        Block mangled = Block.of(red.header(), List.of(new Samples(1).transaction()));
        Vote leaders = chain.vote(chain.leader(1), notarizes(1, 0, red));
        int relayer = IntStream.range(0, 3)
                .filter(i -> i != chain.leader(1))
                .findFirst()
                .orElseThrow();

        solo.from(relayer, new Message.ProposalMessage(new BlockProposal(mangled, leaders), Optional.empty()));
        assertThat(solo.faults).containsExactly(PeerFault.INVALID_BLOCK);
        assertThat(solo.cast()).isEmpty();

        // The leader's vote arrives separately, and the block is requested. The relayer again answers with a wrong
        // body.
        solo.votes(notarizes(1, 0, red), chain.leader(1)).resolve();
        solo.from(relayer, new Message.BlockResponse(mangled, Optional.empty()));
        assertThat(solo.cast()).isEmpty();
        solo.from(chain.leader(1), new Message.BlockResponse(red, Optional.empty()));

        assertThat(solo.faults).containsExactly(PeerFault.INVALID_BLOCK, PeerFault.INVALID_BLOCK);
        assertThat(solo.cast()).containsExactly(notarizes(1, 0, red));
    }

    @Test
    void noFinalizeVoteIsSentForAnEquivocatingLeadersBlocks() {
        Solo solo = replica(chain, 3).start();
        Block blue = solo.name("blue", chain.block(chain.root, 1, 999));
        solo.propose(red, 1, 0).propose(blue, 1, 0);
        solo.takeTrace();

        solo.votes(notarizes(1, 0, red), 0, 2).timeOut();

        assertThat(solo.cast()).contains(notarizes(1, 0, red)).doesNotContain(finalizes(1, 0, red));
        assertThat(solo.round()).isEqualTo(Solo.round(2));
    }
}
