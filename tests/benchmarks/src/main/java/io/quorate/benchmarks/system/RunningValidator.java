package io.quorate.benchmarks.system;

import java.io.IOException;

/** A validator that a {@link MeasuredCluster} has started. */
sealed interface RunningValidator permits ChildValidator, EmbeddedValidator {
    /** The height of a validator's last final block, the number of its peers, and whether it votes. */
    record Progress(long height, int peers, boolean signs) {}

    /** The height is -1 while the validator does not answer. */
    Progress progress() throws InterruptedException;

    /** Tells the validator that all are connected to each other. */
    default void allConnected() throws InterruptedException {}

    boolean isAlive();

    boolean servesRpc();

    /** What may explain why the validator has ended or does not advance. */
    String diagnosis() throws IOException;
}
