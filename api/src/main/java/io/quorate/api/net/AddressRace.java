package io.quorate.api.net;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Connects to whichever address of a host answers first, as in RFC 8305, section 5. The next address is tried as soon
 * as the one before it has failed, or has been silent for 250 ms, and the earlier attempts go on meanwhile. Addresses
 * that have failed come last in later races, so even a caller who gives up early gets to each. Thread-safe.
 */
public final class AddressRace {
    private static final long HEAD_START_MILLIS = 250;
    private static final int MAX_REMEMBERED = 256;

    private final Executor afterHeadStart;

    /** The latest failure is last. */
    private final List<InetSocketAddress> failures = new ArrayList<>();

    /**
     * The connection that has won a race. The caller must close it.
     *
     * @param <C> the type of the connection
     * @param address where it leads
     * @param connection is open, and nothing has been sent on it
     */
    public record Winner<C>(InetSocketAddress address, C connection) {}

    /** Creates an instance that knows of no failure yet. */
    public AddressRace() {
        this(task -> CompletableFuture.delayedExecutor(HEAD_START_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(task));
    }

    AddressRace(Executor afterHeadStart) {
        this.afterHeadStart = afterHeadStart;
    }

    /**
     * Begins a race. It has no timeout of its own, and cancelling the future aborts all attempts. If all of them fail,
     * the future fails as the one to the first of the addresses did.
     *
     * @param addresses at least one, the preferred one first
     */
    public <C> CompletableFuture<Winner<C>> connect(List<InetSocketAddress> addresses, ConnectAttempt<C> attempt) {
        CompletableFuture<Winner<C>> result = new CompletableFuture<>();
        new Race<>(addresses, attempt, result).start(0);
        return result;
    }

    /** Puts an address last, for example because it has accepted a connection and then has not served it. */
    public synchronized void failed(InetSocketAddress address) {
        failures.remove(address);
        failures.add(address);
        if (failures.size() > MAX_REMEMBERED) {
            failures.removeFirst();
        }
    }

    private synchronized List<InetSocketAddress> ordered(List<InetSocketAddress> addresses) {
        List<InetSocketAddress> ordered = new ArrayList<>();
        for (InetSocketAddress address : addresses) {
            if (!ordered.contains(address)) { // a hosts file may repeat one
                ordered.add(address);
            }
        }
        ordered.sort(Comparator.comparingInt(failures::indexOf));
        return ordered;
    }

    private final class Race<C> {
        private final CompletableFuture<Winner<C>> result;
        private final List<InetSocketAddress> addresses;
        private final InetSocketAddress preferred;
        private final ConnectAttempt<C> attempt;
        private final AtomicInteger started = new AtomicInteger();
        private final AtomicInteger lost = new AtomicInteger();
        private final AtomicReference<Throwable> cause = new AtomicReference<>();

        Race(List<InetSocketAddress> addresses, ConnectAttempt<C> attempt, CompletableFuture<Winner<C>> result) {
            this.addresses = ordered(addresses);
            this.preferred = addresses.getFirst();
            this.attempt = attempt;
            this.result = result;
            var _ = result.whenComplete((winner, failure) -> {
                int overtaken = failure == null ? this.addresses.indexOf(winner.address()) : started.get();
                this.addresses.subList(0, overtaken).forEach(AddressRace.this::failed);
            });
        }

        /** Both the timer and the failure of the attempt before call this, and the second call does nothing. */
        void start(int index) {
            if (index == addresses.size() || result.isDone() || !started.compareAndSet(index, index + 1)) {
                return;
            }
            InetSocketAddress address = addresses.get(index);
            CompletableFuture<C> connected = new CompletableFuture<>();
            var _ = connected.whenComplete((connection, failure) -> {
                if (failure == null) {
                    result.complete(new Winner<>(address, connection));
                } else {
                    lose(index, failure);
                }
            });
            Runnable abort = begin(address, connected);
            var _ = result.whenComplete((winner, failure) -> {
                if (failure != null || !winner.address().equals(address)) {
                    abort.run();
                }
            });
            if (index + 1 < addresses.size()) {
                afterHeadStart.execute(() -> start(index + 1));
            }
        }

        private Runnable begin(InetSocketAddress address, CompletableFuture<C> connected) {
            try {
                return attempt.begin(address, connected);
            } catch (RuntimeException e) {
                connected.completeExceptionally(e);
                return () -> {};
            }
        }

        private void lose(int index, Throwable failure) {
            if (addresses.get(index).equals(preferred)) {
                cause.set(failure);
            }
            if (lost.incrementAndGet() == addresses.size()) {
                result.completeExceptionally(Objects.requireNonNull(cause.get()));
            } else {
                start(index + 1);
            }
        }
    }
}
