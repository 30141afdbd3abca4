package io.quorate.protocol.port;

import io.quorate.protocol.types.TransactionId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Observes what code of modules is running, and how long the transactions of blocks take. It tells execution nothing, so no result
 * can depend on it.
 */
@FunctionalInterface
public interface ExecutionTimer {
    ExecutionTimer NONE = () -> (member, work) -> {};

    /** Called before the first transaction of a block, on the thread that executes it. */
    Laps start();

    /** Called on any thread before it runs code of modules, which may never return. It must not throw or block. */
    default Running begin(Task task) {
        return () -> {};
    }

    /** A task that has begun. Its thread closes it, however it ends. */
    @FunctionalInterface
    interface Running extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * One use of the code of modules.
     *
     * @param modules names them; any thread may call it. It is lazy, because most tasks are never reported
     * @param block the block of which it is a part. All tasks of one execution have the same object
     * @param member the member of the transaction's sender
     */
    record Task(
            Kind kind,
            Supplier<List<String>> modules,
            Optional<Application.BlockContext> block,
            Optional<TransactionId> transaction,
            Optional<String> member) {
        public enum Kind {
            CALL,
            ADMISSION,
            BEGIN_BLOCK,
            MIGRATION,
            QUERY
        }
    }

    /** The measurement of one block. It must not throw or block. */
    @FunctionalInterface
    interface Laps {
        /** The time since the last call, or since the start, went into a member's transaction of this much work. */
        void executed(String member, long work);
    }
}
