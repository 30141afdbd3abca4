package io.quorate.cli.audit;

import io.quorate.cli.options.ExtendedCommand;
import io.quorate.cli.options.ReceiptTrust;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Something of an application that {@code quorate gate} waits for, as a part of an {@link ExtendedCommand}. */
public interface GateCondition {
    /** Whether the options choose this condition. They must choose exactly one. */
    boolean isChosen();

    /** How to choose it, as a phrase that follows the word "specify". */
    String usage();

    /** Throws a usage error if its options were given although it is not chosen. */
    void checkOptions();

    /** Adds the members that {@code --json} has whichever condition is chosen. */
    default void describe(ObjectNode answer) {}

    /**
     * Waits, and returns the result of {@link GateCommand#report}.
     *
     * @param given what to verify against; empty without {@code --chain}
     * @param limit empty to wait until the outcome is known
     */
    int await(GateCommand gate, Optional<ReceiptTrust> given, Optional<Duration> limit) throws InterruptedException;
}
