package io.quorate.protocol.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.Scheduler;
import io.quorate.protocol.limits.WorkClocks;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** network.md, Scheduling. */
class InboxTest {
    private static final Message REQUEST = new Message.VoteRequest(Round.of(1, 1));
    private static final Message PASS = new Message.TransactionsMessage(List.of());

    private long nanos;
    private long nanosPerInputOfMallory;
    private long longStepNanos;
    private int connections;
    private final List<Timer> timers = new ArrayList<>();
    private final Inbox inbox = new Inbox(new LimitTree(WorkClocks.of(() -> nanos)));

    private boolean offer(ResourceScope sender, String name, Message message, long bytes) {
        return inbox.offer(
                sender.connection("" + connections),
                new Input.Received(new PeerId(name), message, false, new Input.Content.Ignored()),
                bytes);
    }

    private void offer(String member, Message message, int times) {
        for (int i = 0; i < times; i++) {
            assertThat(offer(ResourceScope.validatorOf(member), member, message, Inbox.MIN_QUEUED_BYTES))
                    .isTrue();
        }
    }

    private void connect(String member, String peer) {
        inbox.connected(
                ResourceScope.validatorOf(member).connection(peer),
                new Input.Connected(new PeerId(peer), Optional.empty()));
    }

    private void disconnect(String peer) {
        inbox.disconnected(new Input.Disconnected(new PeerId(peer)));
    }

    /** The senders of the inputs that one step takes. */
    private List<String> step() {
        List<String> senders = new ArrayList<>();
        inbox.takeStep(() -> List.copyOf(timers), () -> longStepNanos, input -> {
            String sender = input instanceof Input.Received received
                    ? received.from().text()
                    : input.getClass().getSimpleName();
            nanos += sender.equals("mallory") ? nanosPerInputOfMallory : 0;
            senders.add(sender);
        });
        return senders;
    }

    @Test
    void aMemberThatFillsTheInboxOverManyConnectionsLosesOnlyItsOwnInputs() {
        offer("bob", REQUEST, 1);
        for (; connections < 100; connections++) {
            offer(ResourceScope.nodesOf("eve"), "node of eve", REQUEST, 1 << 20);
        }
        offer("eve", REQUEST, 1);

        assertThat(inbox.dropped()).as("of 100 MiB, with room for 40").isEqualTo(61);
        assertThat(step()).contains("bob", "eve");
    }

    /** The status that ends the step must list them all, or the peers relay the messages of the others. */
    @Test
    void oneStepTakesTheConnectionsOfTheLargestSet() {
        for (int validator = 1; validator < ValidatorSet.LIMIT; validator++) {
            connect("member" + validator, "peer" + validator);
        }

        assertThat(step()).hasSize(ValidatorSet.LIMIT - 1);
    }

    @Test
    void takenInputsFreeTheirMemory() {
        for (int i = 0; i < 100; i++) {
            assertThat(offer(ResourceScope.validatorOf("bob"), "bob", REQUEST, 30 << 20))
                    .isTrue();
            step();
        }
    }

    @Test
    void aSendersBacklogDelaysAnotherByOneInputAndIsSpreadOverSteps() {
        offer("mallory", REQUEST, 1_000);
        offer("bob", REQUEST, 1);

        assertThat(step()).startsWith("mallory", "bob").hasSize(Inbox.CONSENSUS_PER_SENDER + 1);
        assertThat(step()).hasSize(Inbox.CONSENSUS_PER_SENDER);
    }

    @Test
    void aLongStepTakesWhatHasArrivedDuringASlowSync() {
        longStepNanos = 50_000_000;
        offer("bob", REQUEST, 500);
        offer("bob", PASS, 700);

        assertThat(step()).hasSize(500);
        assertThat(step()).hasSize(700);
    }

    @Test
    void noFloodMakesALongStepOutlastItsTime() {
        longStepNanos = 50_000_000;
        nanosPerInputOfMallory = 1_000_000;
        offer("mallory", REQUEST, 500);
        offer("mallory", PASS, 500);

        assertThat(step()).hasSize(50);
        assertThat(step()).hasSize(50);
    }

    @Test
    void consensusStepsAlternateWithBoundedBulkSteps() {
        offer("mallory", PASS, 1_000);
        offer("bob", REQUEST, 100);

        assertThat(step()).containsOnly("bob");
        assertThat(step()).containsOnly("mallory").hasSize(Inbox.BULK_PER_STEP);
        assertThat(step()).containsOnly("bob");
    }

    @Test
    void slowInputsEndTheirSendersTurnsInAStep() {
        nanosPerInputOfMallory = Scheduler.MAX_TURN_NANOS;
        offer("mallory", REQUEST, 10);
        offer("mallory", PASS, 10);
        offer("bob", REQUEST, 2);

        assertThat(step()).containsExactly("mallory", "bob", "bob");
        assertThat(step()).as("a bulk step").containsExactly("mallory");
    }

    @Test
    void aConnectionComesBeforeItsMessagesAndTimersComeLast() {
        timers.add(new Timer.Tick());
        offer("bob", REQUEST, 1);
        connect("bob", "bob");

        assertThat(step()).containsExactly("Connected", "bob", "Fired");
    }

    @Test
    void newConnectionsTakeTheTurnsOfTheirMember() {
        for (int key = 0; key < 100; key++) {
            connect("mallory", "key " + key);
        }
        offer("bob", REQUEST, 1);

        assertThat(step()).startsWith("Connected", "bob").hasSize(Inbox.CONSENSUS_PER_SENDER + 1);
    }

    @Test
    void connectionsThatEndBeforeTheirTurnCostNothingAndDisplaceNoOtherChange() {
        connect("charlie", "charlie");
        step();
        for (int key = 0; key < 40_000; key++) {
            connect("mallory", "key " + key);
            disconnect("key " + key);
        }
        disconnect("charlie");
        connect("bob", "bob");

        assertThat(inbox.dropped()).isZero();
        assertThat(step()).containsExactly("Disconnected", "Connected");
        assertThat(inbox.isEmpty()).isTrue();
    }

    @Test
    void aConnectionThatIsReplacedTwiceEndsOnceAndBeginsOnce() {
        connect("bob", "bob");
        step();
        for (int i = 0; i < 2; i++) {
            disconnect("bob");
            connect("bob", "bob");
        }
        offer("bob", PASS, 1);

        assertThat(step()).containsExactly("Disconnected", "Connected", "bob");
        assertThat(inbox.isEmpty()).isTrue();
    }
}
