package io.quorate.client;

import java.io.IOException;

/** A reader cannot resume, because the chain or the log is not the one that it has read so far. Trying again does not help. */
public final class HistoryChangedException extends IOException {
    public HistoryChangedException(String message) {
        super(message);
    }

    /** The exception for a node that is on another chain. Both ids are in hex. */
    public static HistoryChangedException ofChain(String expected, String found) {
        return new HistoryChangedException("the node is on the chain " + found + ", but the position is of the chain "
                + expected + ": the chain was restarted, or this node belongs to another network. What was read before"
                + " may be lost, so compare it with this chain before you start again");
    }
}
