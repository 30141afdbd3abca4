package io.quorate.node.runtime.core;

import io.quorate.protocol.ingress.Input;
import org.jspecify.annotations.Nullable;

/** Takes inputs from an inbox for tests in which steps do not matter. */
public final class Inboxes {
    private Inboxes() {}

    /** The input that the replica would take next, in a step of its own; null if there is none. */
    public static @Nullable Input next(Inbox inbox) {
        inbox.beginStep();
        Input input = inbox.pollConsensus();
        if (input != null) {
            return input;
        }
        inbox.beginStep();
        return inbox.pollBulk();
    }
}
