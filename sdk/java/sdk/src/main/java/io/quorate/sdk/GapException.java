package io.quorate.sdk;

import io.quorate.apps.log.client.LogPosition;

/** It is proven that entries were trimmed or have expired before they were read. The client never skips them by itself. */
public final class GapException extends QuorateException {
    private final long firstMissing;
    private final long oldest;

    GapException(QuorateException deleted, String log, long firstMissing, long oldest) {
        super(
                deleted.failure()
                        .saying("entries " + firstMissing + " to " + (oldest - 1) + " of " + log
                                + " were deleted before they were read: to go on without them, read from index "
                                + oldest),
                false,
                deleted.getCause());
        this.firstMissing = firstMissing;
        this.oldest = oldest;
    }

    /** The index of the first entry that was asked for. */
    public long firstMissing() {
        return firstMissing;
    }

    /** The index of the oldest entry that the log still had. */
    public long oldest() {
        return oldest;
    }

    /** The position after the gap, for {@link Log#follow(LogPosition)}. */
    public LogPosition end() {
        return LogPosition.before(oldest);
    }
}
