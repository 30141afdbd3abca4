package io.quorate.system.harness;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Optional;

/**
 * A network interface of Linux whose IP packets this process reads and writes. It exists until this process or the
 * interface's namespace ends. One thread may read while others write.
 */
final class TunDevice {
    static final int MTU = 1_500;

    // From fcntl.h, errno.h, linux/if.h and linux/if_tun.h.
    private static final int O_RDWR = 2;
    private static final int EINTR = 4;
    private static final int IFNAMSIZ = 16;
    private static final int IFREQ_BYTES = 40;
    private static final long TUNSETIFF = 0x400454ca;
    private static final short IFF_TUN_AND_NO_PI = 0x1001;

    private static final Linker.Option ERRNO = Linker.Option.captureCallState("errno");
    private static final FunctionDescriptor TRANSFER = FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);
    private static final MethodHandle OPEN =
            link("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT), ERRNO, Linker.Option.firstVariadicArg(2));
    private static final MethodHandle IOCTL = link(
            "ioctl",
            FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS),
            ERRNO,
            Linker.Option.firstVariadicArg(2));
    private static final MethodHandle READ = link("read", TRANSFER, ERRNO);
    private static final MethodHandle WRITE = link("write", TRANSFER);

    private final int descriptor;
    private final MemorySegment buffer = Arena.ofAuto().allocate(MTU);
    private final MemorySegment state = Arena.ofAuto().allocate(Linker.Option.captureStateLayout());

    TunDevice(String name) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment request = arena.allocate(IFREQ_BYTES, Long.BYTES);
            request.setString(0, name);
            request.set(JAVA_SHORT, IFNAMSIZ, IFF_TUN_AND_NO_PI);
            descriptor = (int) call(() -> (int) OPEN.invokeExact(state, arena.allocateFrom("/dev/net/tun"), O_RDWR));
            int opened = descriptor;
            if (opened < 0 || call(() -> (int) IOCTL.invokeExact(state, opened, TUNSETIFF, request)) < 0) {
                throw new IOException("cannot create the TUN device " + name + ": errno " + errno());
            }
        }
    }

    /** Waits for the next packet that the kernel sends. Returns nothing once the interface is gone. */
    Optional<byte[]> receive() {
        long length;
        do {
            length = call(() -> (long) READ.invokeExact(state, descriptor, buffer, buffer.byteSize()));
        } while (length < 0 && errno() == EINTR);
        return length < 0
                ? Optional.empty()
                : Optional.of(buffer.asSlice(0, length).toArray(JAVA_BYTE));
    }

    /** Hands a packet to the kernel. It is lost if the interface is down or gone. */
    void deliver(byte[] packet) {
        try (Arena arena = Arena.ofConfined()) {
            call(() ->
                    (long) WRITE.invokeExact(descriptor, arena.allocateFrom(JAVA_BYTE, packet), (long) packet.length));
        }
    }

    /** On Linux, it is the only member of the state. */
    private int errno() {
        return state.get(JAVA_INT, 0);
    }

    @SuppressWarnings("restricted") // the tests enable native access
    private static MethodHandle link(String name, FunctionDescriptor type, Linker.Option... options) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, options);
    }

    private interface Call {
        long run() throws Throwable;
    }

    private static long call(Call function) {
        try {
            return function.run();
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
