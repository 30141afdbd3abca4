package io.quorate.protocol.replica;

import io.quorate.protocol.mempool.Entry;
import io.quorate.protocol.port.Application.Link;
import io.quorate.protocol.replica.TransactionRouter.Arrival;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Keeps the pending transactions of each series in their order, however they arrive (consensus.md, Series). One that is early on the final
 * state <i>follows</i> its predecessor if that is pending, and is otherwise <i>held</i>: it stays in the mempool for a while, but is neither
 * forwarded nor proposed. Not thread-safe.
 */
final class SeriesOrder {
    /** Each block makes the replica read an entry of the state for every held transaction. */
    static final int MAX_HELD_PER_MEMBER = 512;

    static final Duration MAX_HOLD = Duration.ofSeconds(10);

    private final Predicate<Link> isEarly;

    /** The transactions that are not held, by where they bring their series. */
    private final Map<Position, Linked> ends = new TreeMap<>();

    /** The predecessors of those that follow one. A transaction comes after its predecessor, so one pass sees a whole series break. */
    private final Map<TransactionId, Following> following = new LinkedHashMap<>();

    private final Map<TransactionId, Held> held = new LinkedHashMap<>();
    private final Map<Position, List<Held>> heldFor = new TreeMap<>();
    private final Map<String, Integer> heldOfMember = new TreeMap<>();

    /** Held transactions whose turn has come. */
    private final List<Linked> due = new ArrayList<>();

    /** A transaction of the mempool that belongs to a series. */
    record Linked(Entry entry, Link link, Arrival arrival) {
        private TransactionId id() {
            return entry.transaction().id();
        }

        private boolean isPending() {
            return entry.pending().transaction().isPresent();
        }

        private Position start() {
            return new Position(link.series(), link.previous());
        }

        private Position end() {
            return new Position(link.series(), link.last());
        }
    }

    private record Position(String series, long number) implements Comparable<Position> {
        private static final Comparator<Position> ORDER =
                Comparator.comparing(Position::series).thenComparingLong(Position::number);

        @Override
        public int compareTo(Position other) {
            return ORDER.compare(this, other);
        }
    }

    private record Following(Linked successor, Linked predecessor) {}

    private record Held(Linked linked, BlockTime until) {}

    /** What becomes of a new transaction. */
    enum Verdict {
        READY,
        HELD,
        /** It would have to be held, and its member has too many such. */
        REFUSED
    }

    /** @param isEarly asks the last final state */
    SeriesOrder(Predicate<Link> isEarly) {
        this.isEarly = isEarly;
    }

    /** Places a transaction that has just entered the mempool. */
    Verdict add(Linked linked, BlockTime now) {
        // It may have been evicted and sent again since the last review.
        following.remove(linked.id());
        unhold(linked.id());
        if (isEarly.test(linked.link())) {
            Optional<Linked> predecessor = predecessorOf(linked);
            if (predecessor.isEmpty()) {
                return hold(linked, now) ? Verdict.HELD : Verdict.REFUSED;
            }
            following.put(linked.id(), new Following(linked, predecessor.get()));
        }
        ends.put(linked.end(), linked);
        heldFor.getOrDefault(linked.end(), List.of()).forEach(successor -> due.add(successor.linked()));
        return Verdict.READY;
    }

    private Optional<Linked> predecessorOf(Linked linked) {
        return Optional.ofNullable(ends.get(linked.start())).filter(Linked::isPending);
    }

    private boolean hold(Linked linked, BlockTime now) {
        String member = linked.entry().share().member();
        if (heldOfMember.getOrDefault(member, 0) == MAX_HELD_PER_MEMBER) {
            return false;
        }
        Held waiting = new Held(linked, now.plus(MAX_HOLD));
        held.put(linked.id(), waiting);
        heldFor.computeIfAbsent(linked.start(), _ -> new ArrayList<>()).add(waiting);
        heldOfMember.merge(member, 1, Integer::sum);
        return true;
    }

    private void unhold(TransactionId id) {
        Held waiting = held.remove(id);
        if (waiting != null) {
            heldFor.computeIfPresent(
                    waiting.linked().start(), (_, all) -> all.remove(waiting) && all.isEmpty() ? null : all);
            heldOfMember.computeIfPresent(
                    waiting.linked().entry().share().member(), (_, count) -> count == 1 ? null : count - 1);
        }
    }

    boolean isHeld(TransactionId id) {
        return held.containsKey(id);
    }

    /** The pending transaction that must execute before this one. */
    Optional<TransactionId> predecessorOf(TransactionId id) {
        return Optional.ofNullable(following.get(id))
                .map(known -> known.predecessor().id());
    }

    /** Takes the next held transaction whose turn has come. The caller must put it into the mempool anew, behind its predecessor. */
    Optional<Linked> takeDue() {
        while (!due.isEmpty()) {
            Linked next = due.removeFirst();
            if (isHeld(next.id()) && next.isPending()) {
                return Optional.of(next);
            }
        }
        return Optional.empty();
    }

    /** Catches up with the final state and with what has left the mempool. Returns the transactions that must leave it too. */
    List<Transaction> review(BlockTime now) {
        List<Transaction> givenUp = new ArrayList<>();
        ends.values().removeIf(linked -> !linked.isPending());
        for (Held waiting : List.copyOf(held.values())) {
            Linked linked = waiting.linked();
            if (!linked.isPending()) {
                unhold(linked.id());
            } else if (!isEarly.test(linked.link())) {
                due.add(linked);
            } else if (now.isAfter(waiting.until())) {
                unhold(linked.id());
                givenUp.add(linked.entry().transaction());
            }
        }
        for (Following known : List.copyOf(following.values())) {
            if (!known.successor().isPending()) {
                following.remove(known.successor().id());
            } else if (!known.predecessor().isPending() || !isReady(known.predecessor())) {
                reconsider(known.successor(), now, givenUp);
            }
        }
        return givenUp;
    }

    private boolean isReady(Linked linked) {
        return !isHeld(linked.id()) && ends.containsKey(linked.end());
    }

    /** The predecessor has executed, has failed or is gone. If another has taken its place, that may stand behind this transaction. */
    private void reconsider(Linked linked, BlockTime now, List<Transaction> givenUp) {
        following.remove(linked.id());
        if (isEarly.test(linked.link())) {
            ends.remove(linked.end(), linked);
            if (!hold(linked, now)) {
                givenUp.add(linked.entry().transaction());
            } else if (predecessorOf(linked).isPresent()) {
                due.add(linked);
            }
        }
    }
}
