package io.quorate.benchmarks.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** Reads from Linux what a process uses. Each method throws an {@link IOException} if the process has ended. */
public final class ProcessUsage {
    /** The unit of times in {@code /proc}, whatever the kernel's own tick is. */
    private static final Duration CLOCK_TICK = Duration.ofMillis(10);

    private ProcessUsage() {}

    /** The processor time of a process, with that of the children that it has waited for, such as a launcher's. */
    public static Duration cpuWithChildren(long pid) throws IOException {
        return cpuWithChildren(Files.readString(Path.of("/proc/" + pid, "stat")));
    }

    /**
     * Adds utime, stime, cutime and cstime, which are fields 14 to 17. The second field is a name that may have spaces.
     */
    static Duration cpuWithChildren(String stat) {
        String[] fromThird = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return CLOCK_TICK.multipliedBy(Stream.of(fromThird)
                .skip(11)
                .limit(4)
                .mapToLong(Long::parseLong)
                .sum());
    }

    /** Resident memory, in millions of bytes. */
    public static long residentMegabytes(long pid) throws IOException {
        return status(pid, "VmRSS") * 1024 / 1_000_000;
    }

    /** A number in {@code /proc/PID/status}, such as {@code Threads}. Sizes are in KiB. */
    public static long status(long pid, String name) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + pid, "status")).stream()
                .filter(line -> line.startsWith(name + ":"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
                .sum();
    }
}
