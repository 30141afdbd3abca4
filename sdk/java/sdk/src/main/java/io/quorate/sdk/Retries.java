package io.quorate.sdk;

import io.quorate.client.QuorateClient.CheckedRead;
import io.quorate.client.RetryPolicy;
import io.quorate.client.RpcConnection;
import io.quorate.client.RpcErrorException;
import io.quorate.sdk.QuorateException.Reason;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats a call and its proof through an outage, by the {@link RetryPolicy} and until the client's timeout. Every method throws
 * {@link QuorateException} when it gives up. Thread-safe.
 */
final class Retries {
    private static final Logger LOG = LoggerFactory.getLogger(Quorate.class);

    private final FailureDiagnosis diagnosis;
    private final Duration timeout;

    /** Until a call has succeeded, a refused proof more likely shows a wrong clock or trusted block than a faulty node. */
    private volatile boolean hasSucceeded;

    Retries(RpcConnection connection, Duration timeout) {
        this.diagnosis = new FailureDiagnosis(connection);
        this.timeout = timeout;
    }

    Duration timeout() {
        return timeout;
    }

    <T> T read(CheckedRead<T> attempt) {
        return repeat(new Effect(), attempt);
    }

    /** For a call that is safe to repeat whatever its earlier attempts have done. */
    <T> T repeat(Effect effect, CheckedRead<T> attempt) {
        return run(effect, true, attempt);
    }

    /** For a write that is repeated only while it certainly had no effect. */
    <T> T atMostOnce(Effect effect, CheckedRead<T> attempt) {
        return run(effect, false, attempt);
    }

    private <T> T run(Effect effect, boolean isRepeatable, CheckedRead<T> attempt) {
        RetryPolicy policy = new RetryPolicy(timeout);
        try {
            for (int failures = 0; ; failures++) {
                QuorateException thrown;
                try {
                    T result = attempt.run();
                    hasSucceeded = true;
                    if (failures > 0) {
                        LOG.info("a call has succeeded after its retries");
                    }
                    return result;
                } catch (RpcErrorException | IOException e) {
                    thrown = new QuorateException(diagnosis.of(e), effect.isPossible(), e);
                } catch (QuorateException e) {
                    thrown = e;
                }
                if (!isWorthWaitingFor(thrown.reason())
                        || (effect.isPossible() && !isRepeatable)
                        || !policy.pause(thrown.retryAfter())) {
                    throw thrown;
                }
                if (failures == 0) {
                    LOG.warn(
                            "retrying for up to {} s: {}",
                            timeout.toSeconds(),
                            thrown.failure().message());
                }
            }
        } catch (InterruptedException e) {
            throw interrupted(e, effect.isPossible());
        }
    }

    private boolean isWorthWaitingFor(Reason reason) {
        return reason == Reason.UNAVAILABLE || (reason == Reason.UNPROVEN && hasSucceeded);
    }

    static QuorateException interrupted(InterruptedException cause, boolean mayHaveTakenEffect) {
        Thread.currentThread().interrupt();
        return new QuorateException(
                FailureFacts.of(Reason.INTERRUPTED, "the thread was interrupted"), mayHaveTakenEffect, cause);
    }
}
