package io.quorate.node.daemon;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the RPC from taking the file descriptors that the database needs. Without one, the node would stop. */
final class OpenFiles {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.rpc");

    /** For 256 tables, the jars, peers, handshakes, metrics, and connections that are being closed. */
    private static final int RESERVED = 896;

    private OpenFiles() {}

    /** How many of the wanted connections this process can afford. */
    static int connections(int wanted) {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? connections(wanted, system.getMaxFileDescriptorCount())
                : wanted;
    }

    static int connections(int wanted, long limit) {
        if (limit < 0 || limit - RESERVED >= wanted) {
            return wanted;
        }
        int possible = (int) Math.max(1, limit - RESERVED);
        LOG.warn(
                "RPC is limited to {} connections instead of {}, because this process may open only {} files:"
                        + " raise ulimit -n or LimitNOFILE to {}",
                possible,
                wanted,
                limit,
                (long) wanted + RESERVED);
        return possible;
    }
}
