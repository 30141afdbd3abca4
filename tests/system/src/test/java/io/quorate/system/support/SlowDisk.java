package io.quorate.system.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** Delays each sync of a process that has this {@link #environment}, through a preloaded library. It needs Linux and gcc. */
public final class SlowDisk {
    /** A sync waits while the file exists that the variable SLOW names, for at most MILLIS. */
    private static final String SHIM = """
            #include <stdlib.h>
            #include <sys/syscall.h>
            #include <unistd.h>
            static int delayed(long call, int file) {
              for (long waited = 0; waited < MILLIS && access(getenv("SLOW"), F_OK) == 0; waited += 20) usleep(20000);
              return syscall(call, file);
            }
            int fsync(int file) { return delayed(SYS_fsync, file); }
            int fdatasync(int file) { return delayed(SYS_fdatasync, file); }
            """;

    private final Path library;
    private final Path marker;

    public SlowDisk(Path directory, Duration sync) throws IOException, InterruptedException {
        this.library = PreloadedLibrary.build(
                directory.resolve("shim.so"), SHIM.replace("MILLIS", Long.toString(sync.toMillis())));
        this.marker = directory.resolve("slow");
    }

    public Map<String, String> environment() {
        return Map.of("LD_PRELOAD", library.toString(), "SLOW", marker.toString());
    }

    public void begin() throws IOException {
        Files.createFile(marker);
    }

    /** Also ends the syncs that wait. */
    public void end() throws IOException {
        Files.delete(marker);
    }
}
