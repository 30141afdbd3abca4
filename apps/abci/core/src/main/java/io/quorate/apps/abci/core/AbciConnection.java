package io.quorate.apps.abci.core;

/** The connections that an ABCI application expects, in the order in which they are opened. */
public enum AbciConnection {
    QUERY,
    /** Stays idle, because there is no state sync. */
    SNAPSHOT,
    MEMPOOL,
    CONSENSUS
}
