package io.quorate.cli.bench;

import java.util.function.Consumer;

/** Sends transactions to one node. Used only on the timeline's thread. */
interface NodeLink {
    /** Whether {@link #send} may be called now. */
    boolean free();

    /**
     * Submits the next transaction of the workload.
     *
     * @param ended is called once, after this method has returned, when the transaction is final or has failed
     */
    void send(Consumer<TransactionOutcome> ended);
}
