package io.quorate.simulator.cluster;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.port.Timer;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;

/**
 * The verified messages and expired timers that wait for a node's next step. That step comes at once, or when the node
 * has finished the previous one.
 */
final class StepInputs {
    private final World world;
    private final SimulatedNode node;
    private final SeededRandom pauses;
    private final List<Arrival> messages = new ArrayList<>();
    private final List<Timer> timers = new ArrayList<>();
    /** Maximum time that the node is busy with a step. */
    private long busyMicros;

    private boolean wakeScheduled;
    private boolean blocked;
    /** The other inputs that came while the node was blocked. */
    private final List<Input> deferred = new ArrayList<>();

    /** A verified message. */
    record Arrival(SimulatedNode from, Input.Received input) {}

    StepInputs(World world, SimulatedNode node) {
        this.world = world;
        this.node = node;
        this.pauses = SeededRandom.of(world.scenario().seed(), "pauses " + node.number());
        this.busyMicros = world.scenario().busyMicros();
    }

    /**
     * Adds a message. One that is not urgent waits for the next step, at the latest that of a tick. Scenarios without
     * busy nodes have a step for each message.
     */
    void add(Arrival arrival) {
        messages.add(arrival);
        if (arrival.input().isUrgent() || world.scenario().busyMicros() == 0) {
            wake();
        }
    }

    void add(Timer timer) {
        timers.add(timer);
        wake();
    }

    /** Takes the waiting messages for a step. */
    List<Arrival> takeMessages() {
        List<Arrival> taken = List.copyOf(messages);
        messages.clear();
        return taken;
    }

    /** Takes the waiting timers for a step. */
    List<Timer> takeTimers() {
        List<Timer> taken = List.copyOf(timers);
        timers.clear();
        return taken;
    }

    /** The node takes no step until {@link #unblock}. */
    void block() {
        blocked = true;
    }

    boolean isBlocked() {
        return blocked;
    }

    void defer(List<Input> inputs) {
        deferred.addAll(inputs);
    }

    /** Returns the deferred inputs. */
    List<Input> unblock() {
        List<Input> taken = List.copyOf(deferred);
        deferred.clear();
        blocked = false;
        return taken;
    }

    /** Forgets everything, since the node stopped. */
    void clear() {
        unblock();
        messages.clear();
        timers.clear();
        wakeScheduled = false;
    }

    /** From now on the node is never busy. */
    void endBusyTimes() {
        busyMicros = 0;
    }

    private void wake() {
        if (busyMicros == 0) {
            stepIfWaiting();
        } else if (!wakeScheduled) {
            wakeScheduled = true;
            node.after(pauses.happens(0.5) ? 0 : pauses.below(busyMicros), () -> {
                wakeScheduled = false;
                stepIfWaiting();
            });
        }
    }

    private void stepIfWaiting() {
        if (!messages.isEmpty() || !timers.isEmpty()) {
            node.step();
        }
    }
}
