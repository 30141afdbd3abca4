package io.quorate.node.daemon;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lowers the CPU priority of the threads that do storage work (storage.md, Background work). It finds them by their
 * names in Linux, because Java's priorities have no effect there, and RocksDB offers only the lowest one.
 *
 * <p>An unprivileged process cannot raise a priority again, and a new thread inherits that of its creator. So these
 * threads must run from the start of the node to its end, and must never start a thread that serves anything else.
 */
final class BackgroundPriority {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    /** On Linux it selects a single thread, and with the id 0 the calling one. */
    private static final int PRIO_PROCESS = 0;

    private BackgroundPriority() {}

    /** Lowers the priorities relative to that of the calling thread. Calling it again does not lower them further. */
    static void apply() {
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
            int own = CLibrary.call("getpriority", PRIO_PROCESS, 0);
            for (Path thread : threads) {
                String name = name(thread);
                int increment = niceIncrement(name);
                int id = Integer.parseInt(String.valueOf(thread.getFileName()));
                if (increment > 0 && !setNice(id, own + increment)) {
                    LOG.debug("the system refused to lower the priority of the thread {}", name);
                }
            }
        } catch (IOException | LinkageError e) {
            LOG.debug("storage work keeps the normal priority: {}", e.toString());
        }
    }

    /**
     * Five steps leave a thread a third of the normal weight, and ten a ninth. The lowest priority would leave it a
     * seventieth, which on a saturated machine is less than the work needs.
     */
    private static int niceIncrement(String thread) {
        return switch (thread) {
            // Checkpoints and flushes free buffers. The replica waits for them as soon as the next buffer is full.
            case "state", "rocksdb:high" -> 5;
            case "maintenance", "rocksdb:low" -> 10;
            default -> 0;
        };
    }

    private static boolean setNice(int thread, int nice) {
        return CLibrary.call("setpriority", PRIO_PROCESS, thread, nice) == 0;
    }

    private static String name(Path thread) {
        try {
            return Files.readString(thread.resolve("comm"), StandardCharsets.ISO_8859_1)
                    .strip();
        } catch (IOException e) {
            return ""; // the thread has ended
        }
    }
}
