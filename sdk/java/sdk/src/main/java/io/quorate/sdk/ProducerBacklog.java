package io.quorate.sdk;

import io.quorate.apps.log.client.BatchAppender;
import io.quorate.sdk.MissingEntries.Loss;
import io.quorate.sdk.MissingEntries.Origin;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** The appends to one log whose futures are not complete yet, in their order. It numbers them from 0. Not thread-safe. */
final class ProducerBacklog {
    private final Deque<Queued> waiting = new ArrayDeque<>();

    /** The first number of each batch that was taken, and whose callbacks have not all returned. */
    private final NavigableSet<Long> unsettled = new TreeSet<>();

    private long added;

    /** The number after that of the last append which repeats a failed one. */
    private long afterRepetitions;

    /** @param wasInDoubt whether it repeats an append that may have taken effect */
    record Queued(PendingAppend<?> append, Origin origin, boolean wasInDoubt) {}

    record Taken(long first, List<Queued> appends) {}

    void add(PendingAppend<?> append, Thread caller, Optional<Loss> repeated) {
        waiting.add(new Queued(
                append,
                repeated.map(Loss::origin).orElse(new Origin(caller, added)),
                repeated.filter(Loss::mayHaveTakenEffect).isPresent()));
        added++;
        if (repeated.isPresent()) {
            afterRepetitions = added;
        }
    }

    boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    /** The first appends, as many as could be under way. They stay in the backlog. */
    List<PendingAppend<?>> nextBatch() {
        List<PendingAppend<?>> batch = new ArrayList<>();
        for (Queued queued : waiting) {
            PendingAppend<?> append = queued.append();
            if (batch.size() == BatchAppender.MAX_ENTRIES
                    || (!batch.isEmpty() && !append.canShareWith(batch.getFirst()))) {
                break;
            }
            batch.add(append);
        }
        return batch;
    }

    /** Removes the first appends, or all if there are fewer. */
    Taken take(int count) {
        long first = added - waiting.size();
        List<Queued> taken = new ArrayList<>();
        while (taken.size() < count && !waiting.isEmpty()) {
            taken.add(waiting.remove());
        }
        unsettled.add(first);
        return new Taken(first, taken);
    }

    /** Notes that the futures of these appends are complete. */
    void settle(Taken taken) {
        unsettled.remove(taken.first());
    }

    long added() {
        return added;
    }

    /** Whether the first appends are settled, and all repetitions too, since one of those may stand for them. */
    boolean hasSettled(long count) {
        long settled = unsettled.isEmpty() ? added - waiting.size() : unsettled.first();
        return settled >= Math.max(count, afterRepetitions);
    }
}
