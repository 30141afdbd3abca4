package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.finalizes;
import static io.quorate.protocol.replica.Solo.notarizes;
import static io.quorate.protocol.replica.Solo.nullifies;
import static io.quorate.protocol.replica.Solo.round;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.Samples;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A request stands until it is answered, or its view is final: consensus.md, Requests. */
class StandingRequestsTest {
    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
    private final int asker = chain.leader(3);
    private final Solo solo = new Solo(chain, chain.leader(4)).start();
    private final int[] quorum =
            IntStream.range(0, 4).filter(other -> other != solo.self).toArray();
    private final Block block = chain.block(chain.root, 1, 1_000);
    private final Message request = new Message.BlockRequest(block.id());

    /** Otherwise proposals would be relayed to it. */
    @BeforeEach
    void theAskerIsConnectedToAllValidators() {
        Signers all = chain.set.indexes().stream().reduce(Signers.none(4), Signers::with, (one, other) -> one);
        solo.from(asker, new Message.StatusMessage(new Status(round(1), chain.root.height(), round(0), all)));
    }

    private List<Message.BlockResponse> answers() {
        return solo.sent(Message.BlockResponse.class);
    }

    @Test
    void aBlockIsSentOnceWhenItArrivesHoweverOftenItWasRequested() {
        solo.from(asker, request).from(asker, request);
        assertThat(answers()).isEmpty();

        solo.propose(block, 1, 0).repairTicks(20);

        assertThat(answers()).map(Message.BlockResponse::block).containsExactly(block);
    }

    @Test
    void aCertificateIsSentWhenItForms() {
        solo.from(asker, new Message.VoteRequest(round(1)));

        solo.votes(nullifies(1), quorum);

        assertThat(solo.sent)
                .filteredOn(sent -> sent.message() instanceof Message.CertificateMessage)
                .map(sent -> sent.to().orElseThrow())
                .containsExactly(Solo.peer(asker));
    }

    @Test
    void anAnswerIsPreparedOnlyWhenItsConnectionHasRoom() {
        solo.propose(block, 1, 0);
        solo.hasRoom = false;
        solo.from(asker, request).repairTicks(100);
        assertThat(answers()).isEmpty();

        solo.hasRoom = true;
        solo.repairTicks(1);

        assertThat(answers()).hasSize(1);
    }

    @Test
    void aRequestMergesWithACopyThatIsOnItsWayAndIsAnsweredAgainAfterIt() {
        solo.propose(block, 1, 0);
        solo.onItsWay.add(block.id());
        solo.from(asker, request);
        solo.onItsWay.clear();
        solo.repairTicks(20);
        assertThat(answers()).isEmpty();

        solo.from(asker, request);

        assertThat(answers()).hasSize(1);
    }

    @Test
    void aRelayedProposalAnswersTheRequest() {
        solo.status(asker, round(1), 0, round(0)).from(asker, request).propose(block, 1, 0);

        assertThat(solo.sent)
                .anyMatch(sent -> sent.to().equals(Optional.of(Solo.peer(asker)))
                        && sent.message() instanceof Message.ProposalMessage);
        assertThat(answers()).isEmpty();
    }

    @Test
    void aPeerThatHasVotedForTheBlockGetsNoAnswer() {
        solo.from(asker, request).votes(notarizes(1, 0, block), asker).propose(block, 1, 0);

        assertThat(answers()).isEmpty();
    }

    @Test
    void aRequestEndsWithItsConnection() {
        solo.from(asker, request).step(new Input.Disconnected(Solo.peer(asker)));
        solo.propose(block, 1, 0);

        assertThat(answers()).isEmpty();
    }

    @Test
    void aRequestEndsWhenALaterViewIsFinal() {
        Block second = chain.block(chain.root, 2, 1_000);
        Block third = chain.block(second, 3, 1_000);
        solo.from(chain.leader(1), new Message.BlockRequest(third.id()));

        solo.certify(nullifies(1), quorum).propose(second, 2, 0).certify(finalizes(2, 0, second), quorum);
        solo.from(
                chain.leader(1),
                new Message.StatusMessage(new Status(
                        round(3),
                        second.height(),
                        round(2),
                        Signers.none(4).with(chain.set.indexes().get(asker)))));
        solo.propose(third, 3, 2);

        assertThat(solo.replica().holds(third.id())).isTrue();
        assertThat(answers()).isEmpty();
    }

    @Test
    void aMemberWithTooManyRequestsLosesOnlyItsOwnOldest() {
        Samples samples = new Samples(1);
        int greedy = chain.leader(2);
        solo.from(
                greedy,
                new Message.StatusMessage(new Status(
                        round(1),
                        chain.root.height(),
                        round(0),
                        Signers.none(4).with(chain.set.indexes().get(chain.leader(1))))));
        solo.from(asker, request).from(greedy, request);
        IntStream.range(0, 1_000).forEach(number -> solo.from(greedy, new Message.BlockRequest(samples.blockId())));

        solo.propose(block, 1, 0);

        assertThat(solo.sent)
                .filteredOn(sent -> sent.message() instanceof Message.BlockResponse)
                .map(sent -> sent.to().orElseThrow())
                .containsExactly(Solo.peer(asker));
    }
}
