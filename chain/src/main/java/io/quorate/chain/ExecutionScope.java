package io.quorate.chain;

import io.quorate.chain.state.Overlay;
import io.quorate.chain.work.Price;
import io.quorate.chain.work.WorkMeter;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StorageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The changes, events and work of one transaction, upkeep call or query. It also remembers a failed read of the state,
 * so that a module cannot turn a storage error into a result by catching it. Not thread-safe.
 */
final class ExecutionScope {
    private final Overlay state;
    private final List<Event> events = new ArrayList<>();
    private final ReadableState base;
    private long extraBytes;
    private boolean chargedAsUsual;
    private @Nullable Overlay onFailure;
    private @Nullable Throwable readFailure;

    /** A scope with the work limit of a transaction. */
    ExecutionScope(ReadableState base) {
        this(base, new WorkMeter(Chain.MAX_TRANSACTION_WORK));
    }

    ExecutionScope(ReadableState base, WorkMeter meter) {
        this.base = new Watched(base);
        this.state = new Overlay(this.base, meter);
    }

    private final class Watched implements ReadableState {
        private final ReadableState state;

        Watched(ReadableState state) {
            this.state = state;
        }

        @Override
        public Optional<byte[]> get(StateKey key) {
            try {
                return state.get(key);
            } catch (RuntimeException | Error e) {
                readFailure = e;
                throw e;
            }
        }

        @Override
        public StorageException damaged(String what) {
            StorageException damage = state.damaged(what);
            readFailure = damage;
            return damage;
        }
    }

    Overlay state() {
        return state;
    }

    /** Changes that take the place of those in {@link #state} if the scope fails. They are few, and not metered. */
    Overlay onFailure() {
        if (onFailure == null) {
            onFailure = new Overlay(base);
        }
        return onFailure;
    }

    WorkMeter meter() {
        return state.meter();
    }

    /** Adds bytes of storage budget that the transaction spends for later calls, if it succeeds. */
    void prepay(long bytes) {
        meter().charge(Price.KIB_PREPAID, (bytes + 1_023) / 1_024);
        spend(bytes);
    }

    /** Adds bytes of storage budget that the transaction spends if it succeeds. */
    void spend(long bytes) {
        extraBytes += bytes;
    }

    long extraBytes() {
        return extraBytes;
    }

    /** Notes that the module does not count the call as prepaid. */
    void chargeAsUsual() {
        chargedAsUsual = true;
    }

    boolean isChargedAsUsual() {
        return chargedAsUsual;
    }

    List<Event> events() {
        return events;
    }

    /** Throws what a module may have caught: the failure of a read, or the rejection for an exhausted limit. */
    void rethrow() {
        rethrowReadFailure();
        if (meter().isExhausted()) {
            throw ChainFailures.WORK_LIMIT_EXCEEDED.reject(Chain.MAX_TRANSACTION_WORK);
        }
    }

    void rethrowReadFailure() {
        if (readFailure instanceof Error error) {
            throw error;
        }
        if (readFailure instanceof RuntimeException exception) {
            throw exception;
        }
    }
}
