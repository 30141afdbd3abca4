package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.finalizes;
import static io.quorate.protocol.replica.Solo.notarizes;
import static io.quorate.protocol.replica.Solo.nullifies;
import static io.quorate.protocol.replica.Solo.round;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A full node without the resolver's help fetches all that a validator behind it may ask for: consensus.md, Needs. */
class NeedsTest {
    private static final int[] QUORUM = {1, 2, 3};

    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
    private final Block block = chain.block(chain.root, 1, 1_000);
    private final Solo node = fullNode();

    private Solo fullNode() {
        Solo solo = new Solo(chain, 0);
        solo.hasKey = false;
        solo.filter = Solo.WITHOUT_RESOLVER;
        return solo.start();
    }

    private List<Message> sentWithin(int ticks) {
        node.sent.clear();
        return node.repairTicks(ticks).sent(Message.class);
    }

    private static Message request(long view) {
        return new Message.VoteRequest(round(view));
    }

    @Test
    void theVotesAndTheBlockOfTheCurrentViewAreNeeded() {
        node.votes(notarizes(1, 0, block), chain.leader(1));

        assertThat(sentWithin(9)).contains(request(1), new Message.BlockRequest(block.id()));
    }

    @Test
    void aBlockForWhichTheLeaderHasNotVotedIsNotNeeded() {
        node.votes(notarizes(1, 0, block), chain.leader(2));

        assertThat(sentWithin(100)).doesNotContain(new Message.BlockRequest(block.id()));
    }

    @Test
    void aNotarizedBlockAndAFinalizationStayNeededHoweverFastViewsPass() {
        node.certify(notarizes(1, 0, block), QUORUM);
        for (int view = 2; view < 24; view++) {
            node.certify(nullifies(view), QUORUM).repairTicks(1);
        }

        for (Message request : List.of(new Message.BlockRequest(block.id()), request(1))) {
            assertThat(node.sent)
                    .filteredOn(sent -> sent.message().equals(request))
                    .hasSize(3)
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void aPeerThatIsAskedForANotarizedBlockFetchesItAndThenServesIt() {
        Message request = new Message.BlockRequest(block.id());
        Message answer = new Message.BlockResponse(block, Optional.empty(), true);
        Solo asker = fullNode().certify(notarizes(1, 0, block), QUORUM).certify(nullifies(2), QUORUM);
        node.certify(nullifies(1), QUORUM);

        asker.repairTicks(9).sent(Message.class).forEach(message -> node.from(1, message));

        assertThat(sentWithin(9)).contains(request);
        assertThat(node.from(2, answer).from(1, request).sent(Message.class)).contains(answer);
        assertThat(sentWithin(100)).doesNotContain(request);
    }

    @Test
    void aCertificateOfEachSkippedViewIsNeededEightViewsAtATime() {
        node.certify(nullifies(20), QUORUM);
        assertThat(sentWithin(9)).contains(request(1), request(8)).doesNotContain(request(9));

        node.certify(nullifies(1), QUORUM);
        assertThat(sentWithin(9)).contains(request(9)).doesNotContain(request(1));
    }

    @Test
    void theCertificateOnWhichAProposalRestsStaysNeededAfterItsViewHasEnded() {
        node.certify(nullifies(1), QUORUM);
        assertThat(sentWithin(100)).doesNotContain(request(1));

        node.propose(chain.block(block, 2, 1_000), 2, 1).certify(nullifies(2), QUORUM);

        assertThat(sentWithin(9)).contains(request(1));
    }

    @Test
    void theCertificateOfTheCurrentViewIsNeededOnceAPeerHasShownALaterOne() {
        assertThat(sentWithin(100)).doesNotContain(request(1));

        node.status(1, round(2), 0, Round.GENESIS);

        assertThat(sentWithin(9)).contains(request(1));
    }

    @Test
    void aRequestForASkippedViewIsAnsweredWithTheLatestFinalizationAndTheEntryCertificate() {
        node.certify(finalizes(100, 0, block), QUORUM).certify(nullifies(110), QUORUM);

        assertThat(node.from(1, request(1)).sent(Message.CertificateMessage.class))
                .extracting(message -> message.certificate().subject())
                .containsExactly(finalizes(100, 0, block), nullifies(110));
    }

    @Test
    void aRequestForAnyEarlierEpochIsAnsweredWithTheFinalizationThatEndedIt() {
        Block last = chain.root;
        List<VoteSubject> ends = new ArrayList<>();
        for (int epoch = 1; epoch <= 3; epoch++) {
            last = chain.block(
                    last, new Epoch(epoch), 1, Duration.ofHours(epoch).toMillis());
            ends.add(VoteSubject.finalize(Round.of(epoch, 1), View.ZERO, last.id()));
            node.certify(ends.get(epoch - 1), QUORUM).from(1, new Message.BlockResponse(last, Optional.empty(), true));
        }
        node.sent.clear();

        ends.forEach(end -> node.from(1, new Message.VoteRequest(end.round())));

        assertThat(node.round()).isEqualTo(Round.of(4, 1));
        assertThat(node.sent(Message.CertificateMessage.class))
                .extracting(message -> message.certificate().subject())
                .isEqualTo(ends);
    }

    @Test
    void aBlockWhoseNotarizationMayBeHiddenStaysNeededAfterItsViewIsNullified() {
        node.votes(notarizes(1, 0, block), chain.leader(2)).certify(nullifies(1), QUORUM);
        assertThat(sentWithin(100)).doesNotContain(new Message.BlockRequest(block.id()));

        node.votes(notarizes(1, 0, block), chain.leader(3));

        assertThat(sentWithin(9)).contains(new Message.BlockRequest(block.id()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFinalBlockAndItsParentAreSearchedForAtOnce(boolean isParentsNotarizationHidden) {
        Block child = chain.block(block, 2, 1_000);
        if (isParentsNotarizationHidden) {
            node.votes(notarizes(1, 0, block), chain.leader(2), chain.leader(3));
        } else {
            node.certify(notarizes(1, 0, block), QUORUM);
        }

        node.certify(finalizes(2, 1, child), QUORUM);

        assertThat(sentWithin(9)).contains(new Message.BlockRequest(block.id()), new Message.BlockRequest(child.id()));
    }

    @Test
    void theLowestEightMissingBlocksAreSearchedForAtOnceHoweverFarApartTheyAre() {
        List<Message> requests = new ArrayList<>();
        for (int view = 1; view < 60; view++) {
            if (view % 6 == 0) {
                Block withheld = chain.block(chain.root, view, 1_000 + view);
                node.votes(notarizes(view, 0, withheld), chain.leader(view + 1), chain.leader(view + 2));
                requests.add(new Message.BlockRequest(withheld.id()));
            }
            node.certify(nullifies(view), QUORUM);
        }

        assertThat(sentWithin(100)).containsAll(requests.subList(0, 8)).doesNotContain(requests.get(8));
    }

    @Test
    void allValidatorsAreAskedAsSoonHoweverManyOtherMembersAreConnected() {
        for (int member = 10; member < 40; member++) {
            node.step(new Input.Connected(
                    new PeerId("member" + member),
                    Optional.of(TestChain.signer(member).publicKey())));
        }
        node.certify(notarizes(1, 0, block), QUORUM).sent.clear();

        assertThat(node.repairTicks(8 * 5 / 2 + 1).sent)
                .filteredOn(sent -> sent.message().equals(new Message.BlockRequest(block.id())))
                .extracting(sent -> sent.to().orElseThrow())
                .hasSize(6)
                .contains(Solo.peer(1), Solo.peer(2), Solo.peer(3));
    }
}
