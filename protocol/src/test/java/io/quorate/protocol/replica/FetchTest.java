package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.finalizes;
import static io.quorate.protocol.replica.Solo.notarizes;
import static io.quorate.protocol.replica.Solo.nullifies;
import static io.quorate.protocol.replica.Solo.round;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Before a search begins, a few requests go to the peers that probably hold an item: consensus.md, Resolver. */
class FetchTest {
    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
    private final Block first = chain.block(chain.root, 1, 1_000);
    private final Block second = chain.block(first, 2, 1_000);
    private final Solo solo = new Solo(chain, chain.leader(4)).start();
    private final int[] others =
            IntStream.range(0, 4).filter(other -> other != solo.self).toArray();

    private List<PeerId> askedFor(Message request) {
        return solo.sent.stream()
                .filter(sent -> sent.message().equals(request))
                .map(sent -> sent.to().orElseThrow())
                .toList();
    }

    private List<PeerId> askedFor(Block block) {
        return askedFor(Message.BlockRequest.ofCompact(block.id()));
    }

    private static Message answer(Block block) {
        return new Message.BlockResponse(block, Optional.empty(), true);
    }

    @Test
    void aMissingCertificateIsRequestedAtOnceAndOnlyOnceFromTheLeader() {
        solo.certify(nullifies(2), others).repairTicks(3);

        assertThat(askedFor(new Message.VoteRequest(round(1)))).containsExactly(Solo.peer(chain.leader(3)));
    }

    @Test
    void aProposedBlockIsRequestedFromItsLeaderAfterAGracePeriodAndThenFromAnotherValidator() {
        IntStream.range(0, 50)
                .forEach(peer -> solo.step(new Input.Connected(new PeerId("a" + peer), Optional.empty())));

        solo.votes(notarizes(1, 0, first), chain.leader(1)).repairTicks(1);
        assertThat(askedFor(first)).isEmpty();
        solo.repairTicks(4);
        assertThat(askedFor(first)).containsExactly(Solo.peer(chain.leader(1)));
        solo.repairTicks(3);
        assertThat(askedFor(first))
                .hasSize(2)
                .doesNotHaveDuplicates()
                .allMatch(peer -> peer.text().startsWith("peer"));
    }

    @Test
    void aMemberThatWasAskedGetsNoSecondTurnByChangingItsNodeKey() {
        int leader = chain.leader(1);
        solo.votes(notarizes(1, 0, first), leader).resolve();

        solo.step(new Input.Connected(
                new PeerId("again"), Optional.of(TestChain.signer(leader).publicKey())));
        solo.repairTicks(6);

        assertThat(askedFor(first)).hasSize(2).doesNotContain(new PeerId("again"));
    }

    @Test
    void aBlockIsReportedOnceItsSearchHasBegunAndIsNoLongerRequestedWhenItHasArrived() {
        solo.certify(notarizes(1, 0, first), others).repairTicks(8);
        assertThat(solo.replica().snapshot().missingBlocks()).isEmpty();
        solo.repairTicks(100);
        assertThat(solo.replica().snapshot().missingBlocks())
                .singleElement()
                .satisfies(missing -> assertThat(missing.asked()).hasSize(3));

        solo.from(others[0], answer(first)).sent.clear();

        assertThat(solo.repairTicks(100).sent(Message.BlockRequest.class)).isEmpty();
        assertThat(solo.replica().snapshot().missingBlocks()).isEmpty();
    }

    /** Fetching a chain of ancestors must take a round trip for each block, and no grace period. */
    @Test
    void theParentOfARequestedBlockIsRequestedAtOnceFromThePeerThatSentIt() {
        solo.certify(finalizes(2, 1, second), others).resolve().from(others[2], answer(second));

        assertThat(askedFor(first)).containsExactly(Solo.peer(others[2]));
    }

    @Test
    void theParentOfABlockThatCameUnaskedGetsTheGracePeriod() {
        solo.certify(finalizes(2, 1, second), others).propose(second, 2, 1);

        assertThat(askedFor(first)).isEmpty();
        assertThat(solo.resolve().sent(Message.BlockRequest.class)).hasSize(1);
    }

    @Test
    void aFinalizationThatDoesNotFollowItsNotarizationIsRequestedOnceBeforeTheSearch() {
        solo.propose(first, 1, 0).certify(notarizes(1, 0, first), others).repairTicks(4);
        assertThat(askedFor(new Message.VoteRequest(round(1)))).isEmpty();

        solo.repairTicks(4);
        assertThat(askedFor(new Message.VoteRequest(round(1)))).hasSize(1);
    }
}
