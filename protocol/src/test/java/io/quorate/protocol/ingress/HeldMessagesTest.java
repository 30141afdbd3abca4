package io.quorate.protocol.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.ingress.HeldMessages.Held;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Messages from future epochs are held until their validator set is known. A peer that sends many evicts only its own.
 */
class HeldMessagesTest {
    private static final PeerId BOB = new PeerId("12D3bob");
    private static final PeerId CHARLIE = new PeerId("12D3charlie");
    private static final PeerId DAVE = new PeerId("12D3dave");

    private final HeldMessages held = new HeldMessages(bytes -> bytes <= Ingress.HELD_BYTES);

    private static Held message(PeerId from, int number, long bytes) {
        return new Held(new Epoch(2), from, new Message.VoteRequest(Round.of(2, number)), bytes);
    }

    /** Adds messages; returns how many were dropped for them. */
    private long add(PeerId from, int many, long bytes) {
        long before = held.dropped();
        for (int number = 1; number <= many; number++) {
            held.add(message(from, number, bytes));
        }
        return held.dropped() - before;
    }

    private List<Held> from(PeerId peer, List<Held> all) {
        return all.stream().filter(each -> each.from().equals(peer)).toList();
    }

    @Test
    void aPeerThatFillsTheBufferEvictsItsOwnMessages() {
        assertThat(add(CHARLIE, 10, 500)).isZero();
        assertThat(add(BOB, 5_000, 500)).isEqualTo(5_010 - HeldMessages.MAX_MESSAGES);
        assertThat(add(DAVE, 10, 500)).isEqualTo(10);

        assertThat(held.count()).isEqualTo(HeldMessages.MAX_MESSAGES);
        List<Held> all = held.takeAll();
        assertThat(from(CHARLIE, all)).hasSize(10);
        assertThat(from(DAVE, all)).hasSize(10);
        assertThat(from(BOB, all)).endsWith(message(BOB, 5_000, 500)).doesNotContain(message(BOB, 1, 500));
        assertThat(held.count()).isZero();
    }

    @Test
    void peerThatExceedsTheByteLimitEvictsItsOwnMessages() {
        add(CHARLIE, 10, 500);
        add(BOB, 100, 2 << 20);

        List<Held> all = held.takeAll();
        assertThat(from(CHARLIE, all)).hasSize(10);
        assertThat(from(BOB, all)).hasSize(11);
    }

    @Test
    void aMessageLargerThanTheBufferIsDropped() {
        assertThat(add(BOB, 1, Ingress.HELD_BYTES + 1)).isEqualTo(1);
        assertThat(held.count()).isZero();
    }

    @Test
    void aMessageIsRemovedOnce() {
        add(CHARLIE, 3, 500);
        Held message = message(BOB, 1, 500);
        held.add(message);
        assertThat(held.remove(message)).isTrue();
        assertThat(held.remove(message)).isFalse();
        assertThat(held.count()).isEqualTo(3);
        held.add(message);
        held.takeAll();
        assertThat(held.remove(message)).isFalse();
        assertThat(held.count()).isZero();
    }

    @Test
    void messagesOfADisconnectedPeerAreDropped() {
        add(BOB, 1_000, 500);
        add(CHARLIE, 10, 500);
        held.forget(BOB);
        held.forget(DAVE);

        assertThat(held.count()).isEqualTo(10);
        assertThat(add(DAVE, 1_014, 500))
                .as("no message of the buffer is dropped")
                .isZero();
    }

    @Test
    void messagesAreUsefulForTheNextTwoEpochsOnly() {
        Message vote = new Message.VoteRequest(Round.of(2, 1));
        Epoch latest = new Epoch(7);
        assertThat(HeldMessages.isUseful(new Epoch(7), latest, vote)).isFalse();
        assertThat(HeldMessages.isUseful(new Epoch(8), latest, vote)).isTrue();
        assertThat(HeldMessages.isUseful(new Epoch(9), latest, vote)).isTrue();
        assertThat(HeldMessages.isUseful(new Epoch(10), latest, vote)).isFalse();
        assertThat(HeldMessages.isUseful(new Epoch(Long.MAX_VALUE), latest, vote))
                .isFalse();
    }
}
