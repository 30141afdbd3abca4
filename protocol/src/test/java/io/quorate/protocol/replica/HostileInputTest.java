package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.finalizes;
import static io.quorate.protocol.replica.Solo.notarizes;
import static io.quorate.protocol.replica.Solo.nullifies;
import static io.quorate.protocol.replica.Solo.round;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** No peer can stop a replica, fill its memory or slow it down with correctly signed but hostile input. */
class HostileInputTest {
    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
    private final Solo solo = new Solo(chain, 0);

    @Test
    void aReplicaFarBehindInItsEpochStillAcceptsBlocks() {
        // View 1 is undecided here while the others are 10,000 views ahead, more than the leader schedule remembers.
        solo.start().votes(nullifies(1), 1);
        Block block = chain.block(chain.root, 9_999, 1_000);
        solo.certify(finalizes(9_999, 0, block), 1, 2, 3);

        solo.resolve();
        solo.from(1, new Message.BlockResponse(block, Optional.empty()));

        assertThat(solo.store.head().orElseThrow().block()).isEqualTo(block);
    }

    @Test
    void aReplicaRestartsThoughItsLastVoteIsFarBehind() {
        solo.start().timeOut();
        assertThat(solo.cast()).contains(nullifies(1));
        solo.certify(nullifies(9_999), 1, 2, 3);

        solo.restart();

        assertThat(solo.round()).isEqualTo(round(10_000));
    }

    @Test
    void aPeerThatClaimsAGreatHeightCannotFillTheJournal() {
        solo.start().status(1, round(1), Long.MAX_VALUE, Round.GENESIS);
        solo.fire(Timer.Tick.class);
        assertThat(solo.sent(Message.RangeRequest.class)).isNotEmpty();

        for (int i = 0; i < 2_000; i++) {
            solo.from(1, new Message.BlockResponse(chain.block(chain.root, 1, 2_000 + i), Optional.empty()));
        }

        assertThat(solo.journalled(SigningJournal.Entry.Stored.class)).isZero();
    }

    @Test
    void madeUpBlocksAreNotJournaledAndTheirSenderIsPenalized() {
        solo.start().status(1, round(1), Long.MAX_VALUE, Round.GENESIS);
        solo.fire(Timer.Tick.class);
        Block junk = chain.root;
        for (int i = 0; i < 64; i++) {
            junk = chain.block(junk, 1, 2_000 + i);
            solo.from(1, new Message.BlockResponse(junk, Optional.empty()));
        }
        assertThat(solo.journalled(SigningJournal.Entry.Stored.class)).isZero();
        assertThat(solo.faults).isEmpty();

        Block block = chain.block(chain.root, 1, 1_000);
        solo.propose(block, 1, 0).certify(finalizes(1, 0, block), 1, 2, 3);
        assertThat(solo.store.head().orElseThrow().block()).isEqualTo(block);
        solo.fire(Timer.Tick.class);

        assertThat(solo.faults).containsExactly(PeerFault.INVALID_BLOCK);
        assertThat(solo.replica().snapshot().syncTarget()).isEmpty();
    }

    /**
     * The answer doesn't claim that the block is final, though the same peer is also asked for final blocks of that
     * height.
     */
    @Test
    void aSecondAnswerToABlockRequestIsNotPenalized() {
        Block red = chain.block(chain.root, 1, 1_000);
        Block blue = chain.block(chain.root, 2, 2_000);
        solo.start().status(1, round(1), 100, Round.GENESIS);
        solo.fire(Timer.Tick.class);
        solo.votes(notarizes(1, 0, red), 2).resolve();
        assertThat(solo.sent(Message.BlockRequest.class)).containsExactly(Message.BlockRequest.ofCompact(red.id()));
        solo.from(2, new Message.BlockResponse(red, Optional.empty(), true));
        solo.from(1, new Message.BlockResponse(red, Optional.empty(), true));

        solo.certify(nullifies(1), 1, 2, 3).propose(blue, 2, 0).certify(finalizes(2, 0, blue), 1, 2, 3);
        assertThat(solo.store.head().orElseThrow().block()).isEqualTo(blue);
        solo.fire(Timer.Tick.class);

        assertThat(solo.faults).isEmpty();
    }

    @Test
    void responseToARequestFromBeforeARestartIsNotAFault() {
        solo.start().status(1, round(9), 5, round(5));
        solo.fire(Timer.Tick.class);
        solo.from(1, new Message.BlockResponse(chain.block(chain.root, 2, 2_000), Optional.empty(), true));

        Block block = chain.block(chain.root, 1, 1_000);
        solo.propose(block, 1, 0).certify(finalizes(1, 0, block), 1, 2, 3).fire(Timer.Tick.class);

        assertThat(solo.faults).isEmpty();
    }

    /** Blocks without a certificate of their own are proven by the next block that has one. */
    @Test
    void blocksServedByHeightAreAcceptedOnceALaterCertificateProvesThem() {
        solo.start().status(1, round(1), 100, Round.GENESIS);
        solo.fire(Timer.Tick.class);
        Block last = chain.root;
        for (int i = 1; i < 10; i++) {
            last = chain.block(last, i, 1_000 + i);
            solo.from(1, new Message.BlockResponse(last, Optional.empty()));
        }
        assertThat(solo.store.head().orElseThrow().block()).isEqualTo(chain.root);
        assertThat(solo.journalled(SigningJournal.Entry.Stored.class)).isZero();

        last = chain.block(last, 10, 2_000);
        solo.from(1, new Message.BlockResponse(last, Optional.of(chain.certificate(finalizes(10, 9, last), 1, 2, 3))));

        assertThat(solo.store.head().orElseThrow().block()).isEqualTo(last);
    }

    @Test
    void junkBlocksServedByHeightDoNotBlockValidProposals() {
        solo.start().status(1, round(1), Long.MAX_VALUE, Round.GENESIS);
        for (int turn = 0; turn < 300; turn++) {
            solo.fire(Timer.Tick.class);
            Block junk = chain.root;
            for (int i = 0; i < 64; i++) {
                junk = chain.block(junk, 1, 2_000 + turn);
                solo.from(1, new Message.BlockResponse(junk, Optional.empty()));
            }
        }

        Block block = chain.block(chain.root, 1, 1_000);
        solo.propose(block, 1, 0);

        assertThat(solo.cast()).contains(notarizes(1, 0, block));
    }

    @Test
    void newBlocksDoNotBlockThoseThatAReplicaFarBehindNeeds() {
        solo.start();
        Block parent = chain.root;
        Block first = chain.block(chain.root, 1, 1_000);
        for (int view = 1; view <= 1_100; view++) {
            parent = chain.block(parent, view, 1_000 + view);
            if (view == 1) {
                first = parent;
                solo.certify(nullifies(1), 1, 2, 3);
            } else {
                solo.propose(parent, view, view - 1).certify(notarizes(view, view - 1, parent), 1, 2, 3);
            }
        }
        solo.certify(finalizes(1, 0, first), 1, 2, 3);

        solo.resolve();
        solo.from(1, new Message.BlockResponse(first, Optional.empty()));

        assertThat(solo.store.head().orElseThrow().block()).isEqualTo(first);
    }

    @Test
    void numbersNearTheirMaximumDoNotOverflow() {
        Round last = Round.of(1, Long.MAX_VALUE);
        Round lastEpoch = Round.of(Long.MAX_VALUE, Long.MAX_VALUE);
        Block block = chain.block(chain.root, 1, 1_000);
        solo.start();
        for (Round round : new Round[] {last, lastEpoch, Round.of(Long.MAX_VALUE, 1)}) {
            solo.votes(VoteSubject.nullify(round), 1);
            solo.votes(VoteSubject.finalize(round, View.ZERO, block.id()), 1);
            solo.from(1, new Message.VoteRequest(round));
            solo.status(1, round, Long.MAX_VALUE, round);
            solo.fire(Timer.Tick.class);
        }
        solo.from(1, new Message.RangeRequest(new Height(Long.MAX_VALUE), Integer.MAX_VALUE));
        solo.from(1, new Message.RangeRequest(new Height(0), Integer.MIN_VALUE));

        solo.propose(block, 1, 0);

        assertThat(solo.cast()).contains(notarizes(1, 0, block));
    }

    @Test
    void aProposalWhoseParentViewAndHeaderDisagreeIsInvalid() {
        Block red = solo.name("red", chain.block(chain.root, 1, 1_000));
        Block blue = solo.name("blue", chain.block(chain.root, 2, 1_000));
        solo.start().certify(notarizes(1, 0, red), 1, 2, 3);

        solo.propose(blue, 2, 1);

        assertThat(solo.cast()).contains(nullifies(2)).doesNotContain(notarizes(2, 1, blue));
    }

    @Test
    void anUnrequestedBlockIsIgnored() {
        Block block = chain.block(chain.root, 1, 1_000);

        solo.start().from(1, new Message.BlockResponse(block, Optional.empty()));

        assertThat(solo.replica().snapshot().head().height().number()).isZero();
        assertThat(solo.journalled(SigningJournal.Entry.Stored.class)).isZero();
    }

    @Test
    void aProposalByAnotherThanTheLeaderDoesNotStopTheFetch() {
        Block block = chain.block(chain.root, 1, 1_000);
        int untrusted = (chain.leader(1) + 1) % 4 == 0 ? (chain.leader(1) + 2) % 4 : (chain.leader(1) + 1) % 4;
        solo.start().certify(finalizes(1, 0, block), 1, 2, 3);

        solo.from(
                untrusted,
                new Message.ProposalMessage(
                        new BlockProposal(block, chain.vote(untrusted, notarizes(1, 0, block))), Optional.empty()));
        solo.sent.clear();
        solo.resolve();

        // The block was either accepted, since it was requested, or is still being requested.
        assertThat(solo.store.head().orElseThrow().block().equals(block)
                        || !solo.sent(Message.BlockRequest.class).isEmpty())
                .isTrue();
    }

    @Test
    void servingEmptyBlocksUsesUpQuotaToo() {
        finalizeChain(64);

        for (int i = 0; i < 200; i++) {
            solo.from(1, new Message.RangeRequest(new Height(1), 64));
        }

        assertThat(solo.sent(Message.BlockResponse.class)).hasSize(Solo.ANSWERS_AT_ONCE);
    }

    @Test
    void manyUntrustedPeersTogetherAreServedLittleMoreThanOneButEachGetsSomething() {
        finalizeChain(64);
        List<PeerId> untrustedPeers =
                IntStream.range(100, 120).mapToObj(Solo::peer).toList();
        untrustedPeers.forEach(untrusted -> solo.step(new Input.Connected(untrusted, Optional.empty())));

        for (int i = 0; i < 100; i++) {
            untrustedPeers.forEach(untrusted -> solo.from(untrusted, new Message.RangeRequest(new Height(1), 64)));
        }

        assertThat(solo.sent(Message.BlockResponse.class)).hasSizeLessThanOrEqualTo(Solo.ANSWERS_AT_ONCE);
        assertThat(servedTo()).containsAll(untrustedPeers);
        solo.from(1, new Message.RangeRequest(new Height(1), 64));
        solo.from(1, new Message.RangeRequest(new Height(1), 64));
        assertThat(solo.sent.stream().filter(one -> one.to().equals(Optional.of(Solo.peer(1)))))
                .as("a validator has its own quota")
                .hasSize(128);
    }

    private List<PeerId> servedTo() {
        return solo.sent.stream().flatMap(one -> one.to().stream()).distinct().toList();
    }

    private void finalizeChain(int blocks) {
        solo.hasKey = false;
        solo.start();
        Block head = chain.root;
        for (int view = 1; view <= blocks; view++) {
            head = chain.block(head, view, 1_000 + view);
            solo.propose(head, view, view - 1).certify(notarizes(view, view - 1, head), 1, 2, 3);
        }
        solo.certify(finalizes(blocks, blocks - 1, head), 1, 2, 3);
        assertThat(solo.replica().snapshot().head().height()).isEqualTo(new Height(blocks));
        solo.fire(Timer.Tick.class).sent.clear();
    }
}
