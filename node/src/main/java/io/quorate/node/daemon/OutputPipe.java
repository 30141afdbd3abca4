package io.quorate.node.daemon;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/** Asks the kernel about this process's standard output. Java itself learns of a closed pipe only when it writes. */
public final class OutputPipe {
    private static final int STANDARD_OUTPUT = 1;
    private static final int REVENTS_OFFSET = 6;
    private static final int POLLERR = 0x08;
    private static final int POLLHUP = 0x10;

    private OutputPipe() {}

    /** Whether its last reader has gone. False where the C library cannot be asked. */
    public static boolean isAbandoned() {
        try (Arena arena = Arena.ofConfined()) {
            // A struct pollfd that asks for no events.
            MemorySegment entry = arena.allocateFrom(ValueLayout.JAVA_INT, STANDARD_OUTPUT, 0);
            return CLibrary.call("poll", entry, 1L, 0) > 0
                    && (entry.get(ValueLayout.JAVA_SHORT, REVENTS_OFFSET) & (POLLERR | POLLHUP)) != 0;
        } catch (LinkageError e) {
            return false;
        }
    }
}
