package io.quorate.protocol.port;

/** Observes how long the transactions of blocks take. It tells execution nothing, so no result can depend on it. */
@FunctionalInterface
public interface ExecutionTimer {
    ExecutionTimer NONE = () -> (member, work) -> {};

    /** Called before the first transaction of a block, on the thread that executes it. */
    Laps start();

    /** The measurement of one block. It must not throw or block. */
    @FunctionalInterface
    interface Laps {
        /** The time since the last call, or since the start, went into a member's transaction of this much work. */
        void executed(String member, long work);
    }
}
