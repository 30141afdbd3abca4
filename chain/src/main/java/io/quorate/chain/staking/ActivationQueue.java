package io.quorate.chain.staking;

import io.quorate.chain.members.Members;
import io.quorate.chain.proto.RecordsProto;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.Space;
import io.quorate.chain.state.StateRecords;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import java.util.Optional;

/**
 * The queue of validator set changes that wait for the end of an epoch, in ledger order. An account has at most two
 * entries: one to enter or leave the set, and one to update its power.
 *
 * @param first the number of the first entry that may exist
 * @param next the number of the next new entry
 */
public record ActivationQueue(long first, long next) {
    /** Length from which on requests to enter the set are refused. */
    public static final long CAPACITY = 4_096;

    private static final StateKey BOUNDS = Space.ACTIVATION_BOUNDS.key();

    /** The kind of change that an entry waits for. */
    public enum Purpose {
        /** To enter or leave the set. The account's status says which. */
        MEMBERSHIP,
        /** To update the power in the set to the stake. */
        POWER
    }

    /** An entry of the queue. */
    public record Entry(PublicKey account, Purpose purpose) {}

    public static ActivationQueue of(ReadableState state) {
        RecordsProto.Range stored = StateRecords.getOrDefault(state, BOUNDS, RecordsProto.Range.getDefaultInstance());
        return new ActivationQueue(stored.getFirst(), stored.getNext());
    }

    /** Whether further requests to enter the set are refused. */
    public boolean isFull() {
        return next - first >= CAPACITY;
    }

    /** Appends an entry and returns its number. */
    public static long enqueue(Overlay overlay, PublicKey account, Purpose purpose) {
        ActivationQueue queue = of(overlay);
        StateRecords.put(
                overlay,
                keyOf(queue.next),
                RecordsProto.Activation.newBuilder()
                        .setAccount(Members.bytes(account))
                        .setPower(purpose == Purpose.POWER));
        new ActivationQueue(queue.first, queue.next + 1).store(overlay);
        return queue.next;
    }

    public static Optional<Entry> at(ReadableState state, long number) {
        return StateRecords.find(state, keyOf(number), RecordsProto.Activation.getDefaultInstance())
                .map(stored -> new Entry(
                        Members.key(stored.getAccount()), stored.getPower() ? Purpose.POWER : Purpose.MEMBERSHIP));
    }

    public static void remove(Overlay overlay, long number) {
        overlay.delete(keyOf(number));
    }

    /** Advances the start of the queue past removed entries. */
    public static void compact(Overlay overlay) {
        ActivationQueue queue = of(overlay);
        long first = queue.first;
        while (first < queue.next && overlay.get(keyOf(first)).isEmpty()) {
            first++;
        }
        if (first != queue.first) {
            new ActivationQueue(first, queue.next).store(overlay);
        }
    }

    private void store(Overlay overlay) {
        StateRecords.put(
                overlay, BOUNDS, RecordsProto.Range.newBuilder().setFirst(first).setNext(next));
    }

    private static StateKey keyOf(long number) {
        return Space.ACTIVATION.numbered(number);
    }
}
