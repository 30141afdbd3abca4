package io.quorate.system.harness;

import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import com.sun.jna.Platform;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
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
    private static final int TUNSETIFF = 0x400454ca;
    private static final short IFF_TUN_AND_NO_PI = 0x1001;

    static {
        Native.register(Platform.C_LIBRARY_NAME);
    }

    private final int descriptor;
    private final byte[] buffer = new byte[MTU];

    TunDevice(String name) throws IOException {
        byte[] request = ByteBuffer.allocate(IFREQ_BYTES)
                .order(ByteOrder.nativeOrder())
                .put(name.getBytes(StandardCharsets.US_ASCII))
                .putShort(IFNAMSIZ, IFF_TUN_AND_NO_PI)
                .array();
        descriptor = open("/dev/net/tun", O_RDWR);
        if (descriptor < 0 || ioctl(descriptor, new NativeLong(TUNSETIFF), request) < 0) {
            throw new IOException("cannot create the TUN device " + name + ": errno " + Native.getLastError());
        }
    }

    /** Waits for the next packet that the kernel sends. Returns nothing once the interface is gone. */
    Optional<byte[]> receive() {
        int length;
        do {
            length = read(descriptor, buffer, new NativeLong(buffer.length)).intValue();
        } while (length < 0 && Native.getLastError() == EINTR);
        return length < 0 ? Optional.empty() : Optional.of(Arrays.copyOf(buffer, length));
    }

    /** Hands a packet to the kernel. It is lost if the interface is down or gone. */
    void deliver(byte[] packet) {
        write(descriptor, packet, new NativeLong(packet.length));
    }

    private static native int open(String path, int flags);

    private static native int ioctl(int descriptor, NativeLong request, byte[] argument);

    private static native NativeLong read(int descriptor, byte[] buffer, NativeLong length);

    private static native NativeLong write(int descriptor, byte[] buffer, NativeLong length);
}
