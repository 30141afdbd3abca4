package io.quorate.sdk;

/** A poll has ended because of {@link LogConsumer#wakeup}. It has consumed nothing, and the consumer can poll again. */
public final class WakeupException extends QuorateException {
    WakeupException() {
        super(FailureFacts.passing(Reason.WOKEN_UP, "the consumer was woken up"), false, null);
    }
}
