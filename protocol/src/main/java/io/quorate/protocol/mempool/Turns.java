package io.quorate.protocol.mempool;

import java.util.Iterator;
import java.util.PriorityQueue;
import java.util.function.Predicate;

/**
 * Merges sequences of transactions into the order in which blocks take them. The next one is always of the sequence
 * with the least cost so far; among equals, of the one that has waited longest for a turn.
 */
final class Turns implements Iterator<Entry> {
    private final PriorityQueue<Turn> turns = new PriorityQueue<>();

    /** @param servedAt the sequence number at which these last had a turn */
    void add(Iterator<Entry> entries, long servedAt) {
        add(entries, servedAt, 0);
    }

    private void add(Iterator<Entry> entries, long servedAt, long cost) {
        if (entries.hasNext()) {
            turns.add(new Turn(entries.next(), entries, servedAt, cost));
        }
    }

    @Override
    public boolean hasNext() {
        return !turns.isEmpty();
    }

    @Override
    public Entry next() {
        Turn turn = turns.remove();
        add(turn.rest(), turn.servedAt(), turn.cost() + turn.next().cost());
        return turn.next();
    }

    /** Offers the transactions in turns. A sequence ends with the first one that is refused. */
    void offerTo(Predicate<Entry> taker) {
        while (!turns.isEmpty()) {
            Turn turn = turns.remove();
            if (taker.test(turn.next())) {
                add(turn.rest(), turn.servedAt(), turn.cost() + turn.next().cost());
            }
        }
    }

    private record Turn(Entry next, Iterator<Entry> rest, long servedAt, long cost) implements Comparable<Turn> {
        /**
         * A few transactions may take all the work of a block. By age alone, a few sources with a backlog would begin
         * every block, and no other would get a turn.
         */
        private long waitingSince() {
            return Math.max(servedAt, next.number());
        }

        @Override
        public int compareTo(Turn other) {
            int byCost = Long.compare(cost, other.cost);
            return byCost != 0 ? byCost : Long.compare(waitingSince(), other.waitingSince());
        }
    }
}
