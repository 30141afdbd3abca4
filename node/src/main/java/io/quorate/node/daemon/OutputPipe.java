package io.quorate.node.daemon;

import com.sun.jna.NativeLong;

/** Asks the kernel about this process's standard output. Java itself learns of a closed pipe only when it writes. */
public final class OutputPipe {
    private static final int STANDARD_OUTPUT = 1;
    private static final int POLLERR = 0x08;
    private static final int POLLHUP = 0x10;

    private OutputPipe() {}

    /** Whether its last reader has gone. False where the C library cannot be asked. */
    public static boolean isAbandoned() {
        // A struct pollfd that asks for no events. The upper half of its second word is revents.
        int[] entry = {STANDARD_OUTPUT, 0};
        try {
            return CLibrary.function("poll").invokeInt(new Object[] {entry, new NativeLong(1), 0}) > 0
                    && ((entry[1] >>> Short.SIZE) & (POLLERR | POLLHUP)) != 0;
        } catch (LinkageError e) {
            return false;
        }
    }
}
