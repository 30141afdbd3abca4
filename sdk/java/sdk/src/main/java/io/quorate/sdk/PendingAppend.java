package io.quorate.sdk;

import io.quorate.apps.log.client.AppendConditions;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.NewEntry;
import io.quorate.sdk.QuorateException.Reason;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * An entry that has no outcome yet.
 *
 * @param type the outcomes that its future can have
 */
record PendingAppend<T extends AppendOutcome>(
        String log,
        AppendConditions conditions,
        NewEntry entry,
        boolean isCallersId,
        Optional<Long> ifIndex,
        Class<T> type,
        CompletableFuture<T> future) {
    /** The objects of an append, with its id. */
    static final int OVERHEAD_BYTES = 400;

    int footprint() {
        return entry.length() + OVERHEAD_BYTES;
    }

    PendingAppend<T> with(NewEntry numbered) {
        return new PendingAppend<>(log, conditions, numbered, isCallersId, ifIndex, type, future);
    }

    /** Whether one call can carry this entry and another. */
    boolean canShareWith(PendingAppend<?> other) {
        return ifIndex.isEmpty() && other.ifIndex.isEmpty() && conditions.equals(other.conditions);
    }

    /** The failure, if an outcome is a conflict. */
    static Optional<FailureFacts> conflictIn(LogAnswers.Appended outcome) {
        return outcome.conflictIndex()
                .filter(index -> outcome.index().isEmpty())
                .map(index -> FailureFacts.of(
                        Reason.ID_CONFLICT, "entry " + index + " has this id and other data: use a new id"));
    }

    /** Completes the future with an outcome that is no conflict. */
    void complete(LogAnswers.Appended outcome) {
        future.complete(type.cast(
                outcome.index().isPresent()
                        ? new Appended(
                                outcome.index().get(),
                                entry.id(),
                                outcome.isNew() ? Appended.Status.NEW : Appended.Status.REPEATED)
                        : new AppendOutcome.IndexMismatch(outcome.nextIndex().orElseThrow())));
    }
}
