package io.quorate.sdk;

import io.quorate.apps.log.client.AppendConditions;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.NewEntry;
import io.quorate.sdk.QuorateException.Reason;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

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
        AppendFuture<T> future) {
    /** The objects of an append, with its id. */
    private static final int OVERHEAD_BYTES = 400;

    int footprint() {
        return entry.data().length() + OVERHEAD_BYTES;
    }

    /** Whether one call can carry this entry and another. */
    boolean canShareWith(PendingAppend<?> other) {
        return ifIndex.isEmpty() && other.ifIndex.isEmpty() && conditions.equals(other.conditions);
    }

    /** The exception for an outcome that is a conflict. */
    Optional<AppendException> conflictIn(LogAnswers.Appended outcome) {
        return outcome.conflictIndex()
                .filter(index -> outcome.index().isEmpty())
                .map(index -> exception(
                        FailureFacts.of(
                                Reason.ID_CONFLICT, "entry " + index + " has this id and other data: use a new id"),
                        false,
                        null));
    }

    AppendException exception(FailureFacts failure, boolean mayHaveTakenEffect, @Nullable Throwable cause) {
        return new AppendException(failure, mayHaveTakenEffect, cause, log, entry.id(), isCallersId);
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
