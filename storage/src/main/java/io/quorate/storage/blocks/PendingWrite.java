package io.quorate.storage.blocks;

import java.util.Optional;

/** Shows other threads which write a thread is waiting for. One thread writes; any thread may read. */
public final class PendingWrite {
    /**
     * A write or sync that has not returned yet.
     *
     * @param sequence distinguishes it from the next one
     * @param target what it writes to, such as "the database"
     */
    public record Write(long sequence, String target) {}

    private long sequence;
    private volatile Optional<Write> current = Optional.empty();

    /** Runs a write, which is {@link #current} until it returns or throws. */
    public void run(String target, Runnable write) {
        current = Optional.of(new Write(++sequence, target));
        try {
            write.run();
        } finally {
            current = Optional.empty();
        }
    }

    public Optional<Write> current() {
        return current;
    }
}
