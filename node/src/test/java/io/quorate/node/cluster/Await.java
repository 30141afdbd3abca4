package io.quorate.node.cluster;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Polls until a condition holds. The timeout counts polls, not time, so that a machine that freezes for a minute does
 * not fail the test.
 */
public final class Await {
    private static final long PAUSE_MS = 50;

    /** The polls of two minutes. */
    public static final int MAX_POLLS = 2_400;

    private Await() {}

    public interface Condition {
        boolean holds() throws InterruptedException;
    }

    /**
     * Returns when the condition holds. Fails after at least two minutes.
     *
     * @param what the expected event, for the failure's message
     * @param state supplies details for the failure's message
     */
    public static void until(String what, Supplier<String> state, Condition condition) throws InterruptedException {
        until(what, state, MAX_POLLS, condition);
    }

    /** The same with another number of polls, for a test that expects the failure. */
    public static void until(String what, Supplier<String> state, int maxPolls, Condition condition)
            throws InterruptedException {
        for (int polls = 0; !condition.holds(); polls++) {
            if (polls == maxPolls) {
                throw new AssertionError("waited in vain for " + what + "\n" + state.get());
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
    }
}
