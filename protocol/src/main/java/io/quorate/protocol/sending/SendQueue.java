package io.quorate.protocol.sending;

import static io.quorate.protocol.port.TrafficClass.ANSWERS;
import static io.quorate.protocol.port.TrafficClass.CATCH_UP;
import static io.quorate.protocol.port.TrafficClass.GOSSIP;
import static io.quorate.protocol.port.TrafficClass.PROPOSALS;
import static io.quorate.protocol.port.TrafficClass.VOTES;

import io.quorate.protocol.port.TrafficClass;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The encoded messages that wait for one connection, and the order of their classes (network.md, Sending).
 *
 * <p>Votes go first. The wire has two further lanes, each of which carries one message at a time, in chunks. Proposals have
 * one of them, and alternate with the bulk lane chunk by chunk. The other classes share the bulk lane message by message, in
 * start-time fair queueing. Not thread-safe.
 */
final class SendQueue<M> {
    /** Proposals and answers each get this many bytes for one byte of gossip or of catch-up. */
    private static final int URGENT_WEIGHT = 4;

    /** Beyond this length of the waiting proposals, the oldest are dropped, except for {@link #NEWEST_PROPOSALS}. */
    private static final long MAX_PROPOSAL_BYTES = 4 << 20;

    private static final int NEWEST_PROPOSALS = 2;

    /** The memory of a waiting message besides its bytes. */
    private static final int ITEM_BYTES = 128;

    private static final List<TrafficClass> BULK = List.of(ANSWERS, GOSSIP, CATCH_UP);

    /**
     * An encoded message.
     *
     * @param block the block, if the message is a proposal or an answer with all of it
     * @param compact the message itself, if it is a compact proposal
     */
    record Item<M>(
            TrafficClass traffic,
            M message,
            int length,
            Optional<BlockId> block,
            Optional<Message.CompactProposal> compact) {}

    private static final class Fifo<M> {
        private final Deque<Item<M>> items = new ArrayDeque<>();
        private long bytes;

        /** The bytes of the first item that have been taken. */
        private int taken;

        /** In the bulk lane, the virtual time at which the last message of this class ends. */
        private long finish;
    }

    private final Map<TrafficClass, Fifo<M>> classes = new EnumMap<>(TrafficClass.class);

    /** The virtual time at which the last message of the bulk lane began. */
    private long virtualTime;

    /** The bytes by which proposals are ahead of their share while the bulk lane waits too. */
    private long proposalLead;

    /** Whether the first proposal waits for gossip, which meanwhile has the weight of a proposal. */
    private boolean holdsProposals;

    SendQueue() {
        for (TrafficClass traffic : TrafficClass.values()) {
            classes.put(traffic, new Fifo<>());
        }
    }

    private Fifo<M> fifo(TrafficClass traffic) {
        return Objects.requireNonNull(classes.get(traffic));
    }

    /** Adds a message after the others of its class. Returns the number of older proposals that were dropped for it. */
    int add(Item<M> item) {
        Fifo<M> fifo = fifo(item.traffic());
        fifo.items.addLast(item);
        fifo.bytes += item.length() + ITEM_BYTES;
        return item.traffic() == PROPOSALS ? dropOldProposals(fifo) : 0;
    }

    private int dropOldProposals(Fifo<M> fifo) {
        // A message that has begun must end.
        Optional<Item<M>> begun = fifo.taken > 0 ? Optional.of(fifo.items.removeFirst()) : Optional.empty();
        int dropped = 0;
        for (; fifo.bytes > MAX_PROPOSAL_BYTES && fifo.items.size() > NEWEST_PROPOSALS; dropped++) {
            fifo.bytes -= fifo.items.removeFirst().length() + ITEM_BYTES;
        }
        begun.ifPresent(fifo.items::addFirst);
        return dropped;
    }

    boolean has(TrafficClass traffic) {
        return !fifo(traffic).items.isEmpty();
    }

    boolean hasBegun(TrafficClass traffic) {
        return fifo(traffic).taken > 0;
    }

    void holdProposals(boolean holds) {
        holdsProposals = holds;
    }

    boolean holdsProposals() {
        return holdsProposals;
    }

    /** Returns the memory of the messages of one class, in bytes. */
    long bytes(TrafficClass traffic) {
        return fifo(traffic).bytes;
    }

    /** Returns the memory that only this connection holds. All connections share the bytes of the newest proposals. */
    long ownBytes() {
        Fifo<M> proposals = fifo(PROPOSALS);
        boolean holdsOldProposal = proposals.taken > 0 && proposals.items.size() > NEWEST_PROPOSALS;
        return bytes(VOTES)
                + bytes(ANSWERS)
                + bytes(CATCH_UP)
                + (holdsOldProposal ? proposals.items.getFirst().length() : 0);
    }

    /** Returns whether a proposal or an answer with all of this block waits, or has only begun to leave. */
    boolean holds(BlockId block) {
        Optional<BlockId> wanted = Optional.of(block);
        Predicate<Item<M>> hasIt = item -> item.block().equals(wanted);
        return fifo(PROPOSALS).items.stream().anyMatch(hasIt)
                || fifo(ANSWERS).items.stream().anyMatch(hasIt);
    }

    /**
     * Returns the class whose frame is next, if any.
     *
     * @param isReady whether a class of the bulk lane has a message, and may send now
     */
    Optional<TrafficClass> next(Predicate<TrafficClass> isReady) {
        if (has(VOTES)) {
            return Optional.of(VOTES);
        }
        Optional<TrafficClass> bulk = nextInBulkLane(isReady);
        if (!has(PROPOSALS) || bulk.isEmpty() || holdsProposals) {
            proposalLead = 0;
        }
        return has(PROPOSALS) && !holdsProposals && proposalLead <= 0 ? Optional.of(PROPOSALS) : bulk;
    }

    private Optional<TrafficClass> nextInBulkLane(Predicate<TrafficClass> isReady) {
        Optional<TrafficClass> earliest = Optional.empty();
        for (TrafficClass traffic : BULK) {
            if (fifo(traffic).taken > 0) {
                return Optional.of(traffic).filter(isReady);
            }
            if (isReady.test(traffic) && (earliest.isEmpty() || start(traffic) < start(earliest.get()))) {
                earliest = Optional.of(traffic);
            }
        }
        return earliest;
    }

    private long start(TrafficClass traffic) {
        return Math.max(virtualTime, fifo(traffic).finish);
    }

    /** Returns the first message of a class that has one. */
    Item<M> first(TrafficClass traffic) {
        return fifo(traffic).items.getFirst();
    }

    /** Removes the next frame of a class that has a message. */
    SendStep.Write<M> take(TrafficClass traffic) {
        Fifo<M> fifo = fifo(traffic);
        Item<M> item = fifo.items.getFirst();
        int offset = fifo.taken;
        int length = traffic == VOTES ? item.length() : Math.min(item.length() - offset, SendStep.CHUNK_BYTES);
        if (traffic == PROPOSALS) {
            proposalLead += length;
        } else if (traffic != VOTES) {
            // A waiting answer lends its weight to the message that keeps it out of the lane.
            proposalLead -= (long) length * (has(ANSWERS) ? 1 : URGENT_WEIGHT);
            if (offset == 0) {
                virtualTime = start(traffic);
                fifo.finish = virtualTime
                        + (long) item.length()
                                * (traffic == ANSWERS || (traffic == GOSSIP && holdsProposals) ? 1 : URGENT_WEIGHT);
            }
        }
        boolean isLast = offset + length == item.length();
        fifo.taken = isLast ? 0 : offset + length;
        if (isLast) {
            fifo.items.removeFirst();
            fifo.bytes -= item.length() + ITEM_BYTES;
        }
        return new SendStep.Write<>(item.message(), offset, length, isLast);
    }

    /** Removes all messages, also those that have begun. */
    List<Item<M>> clear() {
        List<Item<M>> all = new ArrayList<>();
        classes.values().forEach(fifo -> all.addAll(fifo.items));
        classes.replaceAll((traffic, fifo) -> new Fifo<>());
        return all;
    }
}
