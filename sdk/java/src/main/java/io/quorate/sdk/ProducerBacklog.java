package io.quorate.sdk;

import io.quorate.apps.log.client.LogAnswers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** The appends to one log that have no outcome yet, in their order, and a failure of which nobody may have learnt. Not thread-safe. */
final class ProducerBacklog {
    private final Deque<PendingAppend<?>> waiting = new ArrayDeque<>();

    // These count appends. Those that are taken but not settled are having their futures completed.
    private long added;
    private long settled;

    private Optional<Loss> loss = Optional.empty();

    /** Appends that have failed together. */
    private record Loss(AppendException first, List<AppendFuture<?>> futures) {}

    void add(PendingAppend<?> append) {
        waiting.add(append);
        added++;
    }

    /** The first appends, as many as one call could carry. They stay in the backlog. */
    List<PendingAppend<?>> nextBatch() {
        List<PendingAppend<?>> batch = new ArrayList<>();
        for (PendingAppend<?> append : waiting) {
            if (batch.size() == LogAnswers.MAX_BATCH || (!batch.isEmpty() && !append.canShareWith(batch.get(0)))) {
                break;
            }
            batch.add(append);
        }
        return batch;
    }

    /** Removes the first appends, or all if there are fewer. */
    List<PendingAppend<?>> take(int count) {
        List<PendingAppend<?>> taken = new ArrayList<>();
        while (taken.size() < count && !waiting.isEmpty()) {
            taken.add(waiting.remove());
        }
        return taken;
    }

    /** Notes that the futures of all appends that were taken are complete. */
    void settle() {
        settled = added - waiting.size();
    }

    long added() {
        return added;
    }

    boolean hasSettled(long count) {
        return settled >= count;
    }

    /** Remembers a failure. One that has left entries out outweighs a conflict, after which the order still holds. */
    void lose(AppendException first, List<PendingAppend<?>> appends) {
        if (unreported().isEmpty() || first.reason() != QuorateException.Reason.ID_CONFLICT) {
            loss = Optional.of(new Loss(
                    first,
                    appends.stream().<AppendFuture<?>>map(PendingAppend::future).toList()));
        }
    }

    /** The failure of appends none of whose futures anybody has asked. */
    Optional<AppendException> unreported() {
        loss = loss.filter(known -> known.futures().stream().noneMatch(AppendFuture::isWatched));
        return loss.map(Loss::first);
    }

    void reported() {
        loss = Optional.empty();
    }
}
