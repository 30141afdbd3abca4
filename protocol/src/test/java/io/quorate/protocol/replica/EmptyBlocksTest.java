package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * consensus.md, Idle: what a replica does on a chain without transactions. It seldom leads, as it has little power.
 */
class EmptyBlocksTest {
    private static final int SELF = 0;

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

    private static List<Message.ProposalMessage> proposals(Solo solo) {
        return solo.sent(Message.ProposalMessage.class).stream()
                .filter(message -> message.proposal().vote().validator().number() == SELF)
                .toList();
    }

    /** The other validators have started their timers for the transaction, and would give up the view. */
    @Test
    void aLeaderWhoseTransactionsHaveExpiredProposesAnEmptyBlockAfterTheGracePeriod() {
        Solo solo = after(own - 1);
        Transaction transaction = chain.transaction(1);
        solo.from(1, new Message.TransactionsMessage(List.of(transaction)));
        Block parent = chain.block(solo.store.head().orElseThrow().block(), own - 1, 1_000 + own);
        solo.certify(Solo.notarizes(own - 1, own - 2, parent), 1, 2, 3);

        solo.clock = transaction.expiry().plus(Duration.ofMillis(1));
        solo.propose(parent, own - 1, own - 2).fire(Timer.Grace.class);

        assertThat(proposals(solo)).hasSize(1);
        assertThat(proposals(solo).get(0).proposal().block().transactions()).isEmpty();
    }

    @Test
    void withoutATransactionTheLeaderWaitsTheInterval() {
        Solo solo = after(own);

        assertThat(proposals(solo.fire(Timer.Grace.class))).isEmpty();
        assertThat(proposals(solo.fire(Timer.Idle.class))).hasSize(1);
    }

    private Solo gossip(Solo solo, Transaction... transactions) {
        return solo.from(1, new Message.TransactionsMessage(List.of(transactions)));
    }

    @Test
    void aWaitingLeaderProposesATransactionAtOnce() {
        Solo solo = gossip(after(own), chain.transaction(1));

        assertThat(proposals(solo).get(0).proposal().block().transactions()).containsExactly(chain.transaction(1));
    }

    private static Message reminder(int view) {
        return new Message.TransactionsMessage(Optional.of(Round.of(1, view)), List.of());
    }

    @Test
    void onlyAMembersReminderOfItsOwnViewDrawsAnEmptyBlockFromTheLeader() {
        Solo solo = gossip(after(own)).from(1, reminder(own - 1)).from(1, reminder(own + 1));
        solo.from(new PeerId("stranger"), reminder(own));
        assertThat(proposals(solo.fire(Timer.Grace.class))).isEmpty();

        solo.from(1, reminder(own));
        assertThat(proposals(solo)).isEmpty();
        assertThat(solo.delays.get(new Timer.Grace(solo.round())))
                .isEqualTo(Solo.delta().multipliedBy(2));
        assertThat(proposals(solo.fire(Timer.Grace.class))).hasSize(1);
    }

    @Test
    void aReminderThatOvertakesTheLeaderCountsWhenItsViewBegins() {
        Solo solo = after(own - 1).from(1, reminder(own));
        Block parent = chain.block(solo.store.head().orElseThrow().block(), own - 1, 1_000 + own);
        solo.clock = parent.header().time();
        solo.propose(parent, own - 1, own - 2).certify(Solo.finalizes(own - 1, own - 2, parent), 1, 2, 3);

        assertThat(proposals(solo.fire(Timer.Grace.class))).hasSize(1);
    }

    @Test
    void aValidatorRemindsTheLeaderOneDeltaAfterItsTimerHasStarted() {
        Solo solo = gossip(after(own - 1), chain.transaction(1));
        assertThat(solo.sent(Message.TransactionsMessage.class))
                .doesNotContain((Message.TransactionsMessage) reminder(own - 1));

        assertThat(solo.deltas(3).sent)
                .containsOnlyOnce(new Solo.Sent(Optional.of(Solo.peer(chain.leader(own - 1))), reminder(own - 1)));
    }

    /** As a sentry must. */
    @Test
    void theFirstReminderOfAViewIsPassedOnToItsLeader() {
        int leader = chain.leader(own - 1);
        Solo solo = after(own - 1).from(leader % 3 + 1, reminder(own - 1)).from(leader % 3 + 1, reminder(own - 1));

        assertThat(solo.sent).containsOnlyOnce(new Solo.Sent(Optional.of(Solo.peer(leader)), reminder(own - 1)));
    }

    @Test
    void aPendingTransactionStartsTheTimerHoweverManyBlocksWereEmpty() {
        Solo solo = after(own - 1);
        assertThat(solo.isTimerRunning()).isFalse();

        assertThat(gossip(solo, chain.transaction(1)).deltas(5).cast()).doesNotContain(Solo.nullifies(own - 1));
        assertThat(solo.deltas(1).cast()).contains(Solo.nullifies(own - 1));
    }

    @Test
    void aNullifyVoteStartsTheTimerWithoutATransaction() {
        Solo solo = after(own - 1).votes(Solo.nullifies(own - 1), chain.leader(own - 1) % 3 + 1);

        assertThat(solo.deltas(5).cast()).doesNotContain(Solo.nullifies(own - 1));
        assertThat(solo.deltas(1).cast()).contains(Solo.nullifies(own - 1));
    }

    @Test
    void aNullifyVoteDrawsAnEmptyBlockFromTheLeaderNoSoonerThanAReminder() {
        Solo solo = after(own).votes(Solo.nullifies(own), 1);
        assertThat(proposals(solo)).isEmpty();
        assertThat(solo.delays.get(new Timer.Grace(solo.round())))
                .isEqualTo(Solo.delta().multipliedBy(2));
        assertThat(proposals(solo.fire(Timer.Grace.class))).hasSize(1);
    }

    @Test
    void aTransactionWhoseBlockIsNotarizedButNotFinalStartsTheTimerAfterARoundTrip() {
        Solo solo = new Solo(chain, SELF).start();
        Block block = proposalWith(chain.transaction(1));
        solo.propose(block, 1, 0).certify(Solo.notarizes(1, 0, block), 1, 2, 3);
        assertThat(solo.isTimerRunning()).isFalse();

        solo.fire(Timer.FinalityOverdue.class).deltas(6);

        assertThat(solo.cast()).contains(Solo.nullifies(2));
    }

    private Block proposalWith(Transaction transaction) {
        Solo leader = new Solo(chain, chain.leader(1)).start();
        leader.from(SELF, new Message.TransactionsMessage(List.of(transaction)));
        return leader.sent(Message.ProposalMessage.class).get(0).proposal().block();
    }

    /** The replica takes the transaction of a parent whose body it lacks for pending. The leader knows better, and waits. */
    @ParameterizedTest
    @ValueSource(ints = {0, 3, 5})
    void anEarlyTimerLapsesWhenNothingIsPendingAnyMore(int deltasBefore) {
        Solo solo = gossip(new Solo(chain, SELF).start(), chain.transaction(1));
        Block block = proposalWith(chain.transaction(1));
        solo.certify(Solo.finalizes(1, 0, block), 1, 2, 3).deltas(deltasBefore);
        assertThat(solo.isTimerRunning()).isTrue();

        solo.from(1, new Message.BlockResponse(block, Optional.empty(), true)).deltas(1);

        assertThat(solo.isTimerRunning()).isFalse();
        assertThat(solo.fire(Timer.Idle.class).deltas(5).cast()).doesNotContain(Solo.nullifies(2));
        assertThat(solo.deltas(1).cast()).contains(Solo.nullifies(2));
    }

    @Test
    void aTimerThatLapsesAfterTheBlockIntervalBeginsAgain() {
        Solo solo = gossip(new Solo(chain, SELF).start(), chain.transaction(1));
        solo.deltas(4).fire(Timer.Idle.class);
        solo.clock = chain.transaction(1).expiry();

        assertThat(solo.deltas(6).cast()).isEmpty();
        assertThat(solo.deltas(1).cast()).containsExactly(Solo.nullifies(1));
    }

    @Test
    void theTransactionAndTheReminderGoToAllPeersIfTheLeaderIsNotConnected() {
        Solo solo = gossip(new Solo(chain, SELF).start(), chain.transaction(1));
        solo.step(new Input.Disconnected(Solo.peer(chain.leader(1))));
        solo.sent.clear();

        solo.deltas(1);

        assertThat(solo.sent)
                .filteredOn(sent -> sent.message() instanceof Message.TransactionsMessage)
                .extracting(sent -> sent.to().orElseThrow())
                .containsExactlyInAnyOrderElementsOf(IntStream.of(1, 2, 3, 1, 2, 3)
                        .filter(other -> other != chain.leader(1))
                        .mapToObj(Solo::peer)
                        .toList());
    }
}
