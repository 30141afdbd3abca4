package io.quorate.client;

import io.quorate.api.rpc.MethodKind;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Decides every retry of the Java clients and the commands (client-rules.md). An object serves one operation,
 * whose loop reports each failure to it. Not thread-safe.
 *
 * <ol>
 *   <li>A request that may have run is sent again only if that is harmless: {@link #allowsAnotherNode}.
 *   <li>Another way, such as the next node or a smaller batch, is tried at once.
 *   <li>When no other way is left, an outage is waited out, with growing pauses and for a limited time: {@link #pause}.
 *   <li>A later refusal never hides that an earlier attempt may have taken effect: {@link #giveUp}.
 * </ol>
 */
public final class RetryPolicy {
    private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final long deadline;
    private final List<Exception> failures = new ArrayList<>();

    /** The latest failure after which a write may have taken effect. */
    private Optional<Exception> doubt = Optional.empty();

    private long pauseNanos = FIRST_PAUSE_NANOS;

    /** @param patience no pause lasts beyond this time from now */
    public RetryPolicy(Duration patience) {
        this.deadline = System.nanoTime() + patience.toNanos();
    }

    /**
     * Whether another node may get a request that was sent to one, and has failed there.
     *
     * @param isRepeatable whether it is harmless if both nodes execute it
     */
    static boolean allowsAnotherNode(Exception failure, MethodKind kind, boolean isRepeatable) {
        return switch (failure) {
            case RpcErrorException error
            when isRepeatable ->
                error.isNodeSpecific() || (kind == MethodKind.SIGNED_WRITE && error.mayHaveTakenEffect());
            case RpcErrorException error -> error.isNodeSpecific() && kind.isWrite() && error.hadNoEffect();
            default -> isRepeatable || !mayHaveRun(failure);
        };
    }

    /** Whether a failure ends an operation whatever else could be tried. */
    static boolean isFatal(Exception failure) {
        return failure instanceof HistoryChangedException || failure instanceof ClosedConnectionException;
    }

    /** Whether a write may have taken effect, or still may, although it has failed like this. */
    static boolean mayHaveRun(Exception failure) {
        return switch (failure) {
            case HistoryChangedException _, ConnectException _, HttpConnectTimeoutException _ -> false;
            case IOException unanswered -> !AccessException.isPermanent(unanswered);
            case RpcErrorException error -> error.mayHaveTakenEffect();
            default -> false;
        };
    }

    /**
     * Notes a failed attempt.
     *
     * @param failure an {@link RpcErrorException} or an {@link IOException}
     * @param hasSentWrite whether the attempt has got as far as sending a write
     */
    public void failed(Exception failure, boolean hasSentWrite) {
        failures.add(failure);
        if (hasSentWrite && mayHaveRun(failure)) {
            doubt = Optional.of(failure);
        }
    }

    boolean hasFailed() {
        return !failures.isEmpty();
    }

    /** Whether a failed attempt may have taken effect. */
    boolean isInDoubt() {
        return doubt.isPresent();
    }

    /** Drops failures that the next attempts will repeat or refute. */
    void forget(List<? extends Exception> outdated) {
        failures.removeAll(outdated);
    }

    /**
     * Waits before the next attempt. Returns false at once if that would outlast the patience.
     *
     * @param advised how long a node has asked its callers to wait
     */
    public boolean pause(Optional<Duration> advised) throws InterruptedException {
        // The jitter keeps the clients of one outage from returning together.
        long least = pauseNanos / 2;
        long nanos = advised.map(TimeUnit.NANOSECONDS::convert)
                .orElseGet(() -> ThreadLocalRandom.current().nextLong(least, 2 * least));
        if (nanos >= deadline - System.nanoTime()) {
            return false;
        }
        TimeUnit.NANOSECONDS.sleep(Math.max(nanos, least));
        pauseNanos = Math.min(2 * pauseNanos, LONGEST_PAUSE_NANOS);
        return true;
    }

    /**
     * Ends the operation with the failure that matters most: one that may have taken effect, else the first refusal, else the
     * last. The others are suppressed in it.
     *
     * @return that failure, for the caller to throw
     * @throws RpcErrorException if it is a node's answer
     */
    public IOException giveUp() throws RpcErrorException {
        Exception reported = doubt.or(() -> failures.stream()
                        .filter(RpcErrorException.class::isInstance)
                        .findFirst())
                .orElseGet(failures::getLast);
        failures.remove(reported);
        failures.forEach(reported::addSuppressed);
        if (reported instanceof RpcErrorException refusal) {
            throw refusal;
        }
        return (IOException) reported;
    }
}
