package io.quorate.storage.files;

import java.io.IOException;

/** Counts the operations of a {@link MemoryDirectory}, and crashes or fails at a chosen one. */
public final class CrashingDevice implements MemoryDirectory.Device {
    /** Thrown where the simulated machine crashes. */
    public static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private int operations;
    private int stopBefore = Integer.MAX_VALUE;
    private int failAt = Integer.MAX_VALUE;

    /** Crashes before the given operation, counted from now. */
    public void stopBefore(int operation) {
        operations = 0;
        stopBefore = operation;
    }

    /** Makes one operation fail, counted from now. */
    public void failAt(int operation) {
        operations = 0;
        failAt = operation;
    }

    public int operations() {
        return operations;
    }

    /** Ends the faults. */
    public void restart() {
        stopBefore = Integer.MAX_VALUE;
        failAt = Integer.MAX_VALUE;
    }

    @Override
    public void perform(Runnable operation) throws IOException {
        operations++;
        if (operations >= stopBefore) {
            throw new Crash();
        }
        if (operations == failAt) {
            throw new IOException("no space left on device");
        }
        operation.run();
    }
}
