package io.quorate.node.runtime.core;

import io.quorate.node.transport.Clocks;
import io.quorate.node.transport.Origin;
import io.quorate.node.transport.WorkBudget;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;

/**
 * Keeps the threads that check untrusted peers' messages within a share of one core. To replay a certificate, or to repeat a
 * transaction in a made-up block, costs the sender nothing. Only a validator is limited: any other node may have nobody but
 * untrusted peers to learn the chain from. Thread-safe.
 */
final class CoreShare {
    private static final Origin UNTRUSTED = Origin.named("untrusted");

    private final int price;
    private final BooleanSupplier isValidator;
    private final WorkBudget budget;
    private final LongConsumer sleep;

    /** @param price the share is half a core, divided by this and by {@code shedding} */
    CoreShare(int price, BooleanSupplier isValidator, IntSupplier shedding) {
        this(price, isValidator, shedding, Clocks.system(), LockSupport::parkNanos);
    }

    CoreShare(int price, BooleanSupplier isValidator, IntSupplier shedding, Clocks clocks, LongConsumer sleep) {
        this.price = price;
        this.isValidator = isValidator;
        this.budget = new WorkBudget(clocks, shedding);
        this.sleep = sleep;
    }

    /** Runs a task, and then keeps the thread waiting if the share is used up. An interrupt ends the wait. */
    void run(Runnable task) {
        if (isValidator.getAsBoolean()) {
            budget.run(UNTRUSTED, price, task);
            sleep.accept(budget.waitNanos(UNTRUSTED));
        } else {
            task.run();
        }
    }
}
