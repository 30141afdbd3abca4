package io.quorate.sdk;

import io.quorate.client.QuorateClient.CheckedRead;
import io.quorate.client.RpcConnection;
import io.quorate.client.RpcErrorException;
import io.quorate.sdk.QuorateException.Reason;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats a call through an outage, until the client's timeout. Each attempt has already failed over between the nodes. Every method throws
 * {@link QuorateException} when it gives up. Thread-safe.
 */
final class Retries {
    private static final Logger LOG = LoggerFactory.getLogger(Quorate.class);
    private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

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
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            for (long pause = FIRST_PAUSE_NANOS; ; pause = Math.min(2 * pause, LONGEST_PAUSE_NANOS)) {
                QuorateException thrown;
                try {
                    T result = attempt.run();
                    hasSucceeded = true;
                    if (pause > FIRST_PAUSE_NANOS) {
                        LOG.info("a call has succeeded after its retries");
                    }
                    return result;
                } catch (RpcErrorException | IOException e) {
                    thrown = new QuorateException(diagnosis.of(e), effect.isPossible(), e);
                } catch (QuorateException e) {
                    thrown = e;
                }
                // The jitter keeps the clients of one outage from returning together.
                Duration wait = thrown.retryAfter()
                        .orElse(Duration.ofNanos(ThreadLocalRandom.current().nextLong(pause / 2, pause)));
                if (!isWorthWaitingFor(thrown.reason())
                        || (effect.isPossible() && !isRepeatable)
                        || wait.compareTo(Duration.ofNanos(deadline - System.nanoTime())) >= 0) {
                    throw thrown;
                }
                if (pause == FIRST_PAUSE_NANOS) {
                    LOG.warn(
                            "retrying for up to {} s: {}",
                            timeout.toSeconds(),
                            thrown.failure().message());
                }
                TimeUnit.NANOSECONDS.sleep(Math.max(wait.toNanos(), pause / 2));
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
