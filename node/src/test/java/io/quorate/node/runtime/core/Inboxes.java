package io.quorate.node.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.scheduling.Inbox;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Takes inputs from an inbox for tests in which there is no replica. */
public final class Inboxes {
    private Inboxes() {}

    /** Waits until the inbox holds something, and returns the inputs of the next step. */
    public static List<Input> step(Inbox inbox) {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (inbox.isEmpty() && System.nanoTime() - end < 0) {
            Thread.yield();
        }
        List<Input> inputs = new ArrayList<>();
        inbox.takeStep(List::of, () -> 0, inputs::add);
        assertThat(inputs).isNotEmpty();
        return inputs;
    }

    /** Does the same for a step of one input. */
    public static Input next(Inbox inbox) {
        List<Input> inputs = step(inbox);
        assertThat(inputs).hasSize(1);
        return inputs.get(0);
    }
}
