package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * consensus.md, Idle: what a replica does after a run of empty blocks. It leads none of them, as it has little power.
 */
class EmptyBlocksTest {
    private static final int SELF = 0;

    /** The timers start no earlier than this after a small block (consensus.md, Timers). */
    private static final Duration ALLOWANCE = Solo.delta().multipliedBy(3);

    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 30, 30, 30);

    /** The first view that the replica leads. */
    private final int own = IntStream.iterate(1, view -> view + 1)
            .filter(view -> chain.leader(view) == SELF)
            .findFirst()
            .orElseThrow();

    /** A replica in a view, after an empty final block in each earlier one. */
    private Solo after(int view) {
        assertThat(view).isGreaterThan(20);
        Solo solo = new Solo(chain, SELF).start();
        Block head = chain.root;
        for (int earlier = 1; earlier < view; earlier++) {
            head = chain.block(head, earlier, 1_000 + earlier);
            solo.clock = head.header().time();
            solo.propose(head, earlier, earlier - 1).certify(Solo.finalizes(earlier, earlier - 1, head), 1, 2, 3);
        }
        return solo;
    }

    private Solo pass(Solo solo, Transaction... transactions) {
        return solo.from(1, new Message.TransactionsMessage(Optional.of(solo.round()), List.of(transactions)));
    }

    private static List<Message.ProposalMessage> proposals(Solo solo) {
        return solo.sent(Message.ProposalMessage.class).stream()
                .filter(message -> message.proposal().vote().validator().number() == SELF)
                .toList();
    }

    @Test
    void aPassWithoutATransactionGetsAnEmptyBlockAfterTheGracePeriod() {
        Solo solo = after(own);
        solo.clock = solo.clock.plus(Duration.ofMillis(50));

        assertThat(proposals(pass(solo))).isEmpty();
        assertThat(solo.delays)
                .containsEntry(
                        new Timer.Grace(solo.round()), Solo.delta().dividedBy(2).minusMillis(50));
        assertThat(proposals(solo.fire(Timer.Grace.class))).hasSize(1);
    }

    @Test
    void aLatePassLeavesTimeToAdmitItsTransaction() {
        Solo solo = after(own);
        solo.clock = solo.clock.plus(Duration.ofMillis(500));

        assertThat(pass(solo).delays).containsEntry(new Timer.Grace(solo.round()), Duration.ofMillis(31));
    }

    /** The other validators have started their timers for the transaction, and would give up the view. */
    @Test
    void aLeaderWhoseTransactionsHaveExpiredProposesAnEmptyBlockAfterTheGracePeriod() {
        Solo solo = after(own - 1);
        Transaction transaction = chain.transaction(1);
        solo.from(1, new Message.TransactionsMessage(Optional.empty(), List.of(transaction)));
        Block parent = chain.block(solo.store.head().orElseThrow().block(), own - 1, 1_000 + own);
        solo.certify(Solo.notarizes(own - 1, own - 2, parent), 1, 2, 3);

        solo.clock = transaction.expiry().plus(Duration.ofMillis(1));
        solo.propose(parent, own - 1, own - 2).fire(Timer.Grace.class);

        assertThat(proposals(solo)).hasSize(1);
        assertThat(proposals(solo).get(0).proposal().block().transactions()).isEmpty();
    }

    @Test
    void withoutAPassTheLeaderWaitsTheInterval() {
        Solo solo = after(own);

        assertThat(proposals(solo.fire(Timer.Grace.class))).isEmpty();
        assertThat(proposals(solo.fire(Timer.Idle.class))).hasSize(1);
    }

    @Test
    void aWaitingLeaderProposesATransactionAtOnce() {
        Solo solo = pass(after(own));

        pass(solo, chain.transaction(1));

        assertThat(proposals(solo).get(0).proposal().block().transactions()).containsExactly(chain.transaction(1));
    }

    @Test
    void aPendingTransactionStartsTheTimersHoweverManyBlocksWereEmpty() {
        Solo solo = after(own - 1);
        solo.clock = solo.clock.plus(ALLOWANCE);

        solo.from(1, new Message.TransactionsMessage(Optional.empty(), List.of(chain.transaction(1))));

        assertThat(solo.delays)
                .containsEntry(new Timer.Leader(solo.round()), Solo.delta().multipliedBy(2));
    }

    @Test
    void aTransactionWhoseBlockIsNotarizedButNotFinalStartsTheTimersAfterARoundTrip() {
        Solo solo = new Solo(chain, SELF).start();
        Solo leader = new Solo(chain, chain.leader(1)).start();
        leader.from(SELF, new Message.TransactionsMessage(Optional.empty(), List.of(chain.transaction(1))));
        Block block =
                leader.sent(Message.ProposalMessage.class).get(0).proposal().block();

        solo.propose(block, 1, 0).certify(Solo.notarizes(1, 0, block), 1, 2, 3);
        solo.clock = solo.clock.plus(ALLOWANCE);
        solo.fire(Timer.FinalityOverdue.class);

        assertThat(solo.delays)
                .containsEntry(new Timer.Leader(Solo.round(2)), Solo.delta().multipliedBy(2));
        assertThat(solo.sent(Message.TransactionsMessage.class))
                .containsExactly(new Message.TransactionsMessage(Optional.of(Solo.round(2)), List.of()));
    }

    /** An attacker can make an honest validator send such passes, by giving it transactions that expire before it leads. */
    @Test
    void aLeaderObeysEveryPassHoweverManyHaveCausedEmptyBlocks() {
        Solo solo = new Solo(chain, 1).start();
        Block head = chain.root;
        for (int view = 1; view < 60; view++) {
            if (chain.leader(view) == solo.self) {
                solo.sent.clear();
                solo.from(2, passFor(view)).fire(Timer.Grace.class);
                assertThat(solo.sent(Message.ProposalMessage.class))
                        .as("view %d", view)
                        .isNotEmpty();
                head = solo.sent(Message.ProposalMessage.class)
                        .get(0)
                        .proposal()
                        .block();
            } else {
                head = chain.block(head, view, 1_000);
                solo.propose(head, view, view - 1);
            }
            solo.certify(Solo.finalizes(view, view - 1, head), 0, 2, 3);
        }
    }

    private static Message passFor(int view) {
        return new Message.TransactionsMessage(Optional.of(Solo.round(view)), List.of());
    }

    private static List<PeerId> passedTo(Solo solo, int view) {
        return solo.sent.stream()
                .filter(sent -> sent.message() instanceof Message.TransactionsMessage batch
                        && batch.round().equals(Optional.of(Solo.round(view))))
                .map(sent -> sent.to().orElseThrow())
                .toList();
    }

    private static List<PeerId> peersBut(int validator) {
        return IntStream.of(1, 2, 3)
                .filter(other -> other != validator)
                .mapToObj(Solo::peer)
                .toList();
    }

    @Test
    void aPassGoesToAllPeersIfTheLeaderIsNotConnected() {
        Solo solo = new Solo(chain, SELF).start();
        Block block = TestChain.holding(chain.block(chain.root, 1, 1_000), List.of(chain.transaction(1)), 1);
        solo.propose(block, 1, 0).certify(Solo.notarizes(1, 0, block), 1, 2, 3);
        solo.step(new Input.Disconnected(Solo.peer(chain.leader(2))));

        solo.fire(Timer.FinalityOverdue.class);

        assertThat(passedTo(solo, 2)).isEqualTo(peersBut(chain.leader(2)));
    }

    @Test
    void aFullNodeRelaysOnePassOfEachRoundWhenItIsInThatRound() {
        Solo sentry = new Solo(chain, SELF);
        sentry.hasKey = false;
        sentry.start().from(chain.leader(1), passFor(2));
        assertThat(passedTo(sentry, 2)).isEmpty();

        sentry.certify(Solo.nullifies(1), 1, 2, 3).from(chain.leader(3), passFor(2));

        assertThat(passedTo(sentry, 2)).containsExactly(Solo.peer(chain.leader(2)));
    }

    @Test
    void aPassOfAnotherMembersNodeCountsOnlyWhileAValidatorIsNotConnectedAndOneOfThePublicNever() {
        Solo solo = after(own);
        PeerId sentry = new PeerId("sentry");
        PeerId stranger = new PeerId("stranger");
        solo.step(
                new Input.Connected(sentry, Optional.of(TestChain.signer(9).publicKey())),
                new Input.Connected(stranger, Optional.empty()));

        assertThat(proposals(solo.from(sentry, passFor(own)).fire(Timer.Grace.class)))
                .isEmpty();
        solo.step(new Input.Disconnected(Solo.peer(3)));
        assertThat(proposals(solo.from(stranger, passFor(own)).fire(Timer.Grace.class)))
                .isEmpty();
        assertThat(proposals(solo.from(sentry, passFor(own)).fire(Timer.Grace.class)))
                .hasSize(1);
    }
}
