package io.quorate.benchmarks.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * What processes have used.
 *
 * @param cpuMicros processor time, in user and system mode
 * @param replicaMicros the part of it on the replica's thread, which no further core can share
 * @param writtenBytes what they wrote to files; 0 on tmpfs
 */
record ProcessUsage(double cpuMicros, double replicaMicros, double writtenBytes) {
    static final ProcessUsage NONE = new ProcessUsage(0, 0, 0);

    /** The unit of times in {@code /proc}, whatever the kernel's own tick is. */
    private static final Duration CLOCK_TICK = Duration.ofMillis(10);

    /** The usage of a process since its start. Needs Linux. */
    static ProcessUsage of(ProcessHandle process) throws IOException {
        Duration cpu = process.info()
                .totalCpuDuration()
                .orElseThrow(() -> new IOException("process " + process.pid() + " has ended"));
        return new ProcessUsage(
                cpu.toNanos() / 1e3, replicaNanos(process.pid()) / 1e3, (double) writtenBytes(process.pid()));
    }

    /**
     * The processor time of a process, with that of the children that it has waited for, such as a launcher's. Needs
     * Linux.
     */
    static Duration cpuWithChildren(long pid) throws IOException {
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

    private static long replicaNanos(long pid) throws IOException {
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + pid, "task"))) {
            for (Path thread : threads) {
                if (isReplica(thread)) {
                    String times = Files.readString(thread.resolve("schedstat"));
                    return Long.parseLong(times.substring(0, times.indexOf(' ')));
                }
            }
        }
        throw new IOException("process " + pid + " has no thread named replica");
    }

    private static boolean isReplica(Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).strip().equals("replica");
        } catch (IOException e) {
            return false; // it has ended
        }
    }

    /**
     * Both of Linux's counters are too high. {@code wchar} includes sockets. {@code write_bytes} counts a whole folio
     * of the page cache for each write after a sync: 256 KiB for a vote in the journal, where the disk gets 4. No
     * thread of a node writes both sockets and files, so the lower one of each thread counts its files.
     */
    private static long writtenBytes(long pid) throws IOException {
        long sum = 0;
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + pid, "task"))) {
            for (Path thread : threads) {
                String io = "task/" + thread.getFileName() + "/io";
                try {
                    sum += Math.min(procField(pid, io, "wchar"), procField(pid, io, "write_bytes"));
                } catch (NoSuchFileException | UncheckedIOException e) {
                    // The thread has ended. Those that write the store and the journal never do.
                }
            }
        }
        return sum;
    }

    /** A number in a file of {@code /proc/PID}. */
    static long procField(long pid, String file, String name) throws IOException {
        try (Stream<String> lines = Files.lines(Path.of("/proc/" + pid, file))) {
            return lines.filter(line -> line.startsWith(name + ":"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
                    .sum();
        }
    }

    ProcessUsage plus(ProcessUsage other) {
        return new ProcessUsage(
                cpuMicros + other.cpuMicros, replicaMicros + other.replicaMicros, writtenBytes + other.writtenBytes);
    }

    ProcessUsage minus(ProcessUsage other) {
        return new ProcessUsage(
                cpuMicros - other.cpuMicros, replicaMicros - other.replicaMicros, writtenBytes - other.writtenBytes);
    }

    ProcessUsage per(long count) {
        return new ProcessUsage(cpuMicros / count, replicaMicros / count, writtenBytes / count);
    }
}
