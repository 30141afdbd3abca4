package io.quorate.node.runtime.core;

import io.quorate.protocol.port.Timer;
import io.quorate.protocol.port.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.LongSupplier;

/**
 * The timers of one replica, used only by the replica's thread. Of each kind of round timer only the newest is kept,
 * because the replica would ignore those of earlier rounds and wake up for nothing.
 */
public final class TimerQueue implements Timers {
    private final PriorityQueue<Armed> armed = new PriorityQueue<>();
    private final Map<Class<?>, Armed> roundTimers = new HashMap<>();
    private final LongSupplier nanoClock;
    private long sequence;

    private record Armed(long atNanos, long sequence, Timer timer) implements Comparable<Armed> {
        @Override
        public int compareTo(Armed other) {
            int byTime = Long.compare(atNanos - other.atNanos, 0);
            return byTime != 0 ? byTime : Long.compare(sequence, other.sequence);
        }
    }

    public TimerQueue(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    @Override
    public void arm(Timer timer, Duration delay) {
        long at = nanoClock.getAsLong() + delay.toNanos();
        if (timer instanceof Timer.OfRound of) {
            Armed other = roundTimers.get(of.getClass());
            if (other != null) {
                if (other.timer.equals(timer) && other.atNanos - at <= 0) {
                    return;
                }
                armed.remove(other);
            }
        }
        Armed fresh = new Armed(at, sequence++, timer);
        if (timer instanceof Timer.OfRound of) {
            roundTimers.put(of.getClass(), fresh);
        }
        armed.add(fresh);
    }

    /** Removes the timers that are due, the earliest first. */
    List<Timer> takeDue() {
        List<Timer> due = new ArrayList<>();
        long now = nanoClock.getAsLong();
        while (!armed.isEmpty() && armed.element().atNanos - now <= 0) {
            Timer timer = armed.remove().timer;
            roundTimers.remove(timer.getClass());
            due.add(timer);
        }
        return due;
    }

    /** Nanoseconds until the next timer is due; {@code otherwise} if there is none. */
    long nanosToNext(long otherwise) {
        Armed first = armed.peek();
        return first == null ? otherwise : Math.max(0, first.atNanos - nanoClock.getAsLong());
    }
}
