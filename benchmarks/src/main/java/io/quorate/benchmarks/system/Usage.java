package io.quorate.benchmarks.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * What processes have used.
 *
 * @param cpuMicros processor time, in user and system mode
 * @param writtenBytes what they caused to be written to a disk, also through mapped files; 0 on tmpfs
 */
record Usage(double cpuMicros, double writtenBytes) {
    static final Usage NONE = new Usage(0, 0);

    /** The usage of a process since its start. Needs Linux. */
    static Usage of(ProcessHandle process) throws IOException {
        Duration cpu = process.info()
                .totalCpuDuration()
                .orElseThrow(() -> new IOException("process " + process.pid() + " has ended"));
        return new Usage(cpu.toNanos() / 1e3, (double) procField(process.pid(), "io", "write_bytes"));
    }

    /** A number in a file of {@code /proc/PID}. */
    static long procField(long pid, String file, String name) throws IOException {
        try (Stream<String> lines = Files.lines(Path.of("/proc/" + pid, file))) {
            return lines.filter(line -> line.startsWith(name + ":"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
                    .sum();
        }
    }

    Usage plus(Usage other) {
        return new Usage(cpuMicros + other.cpuMicros, writtenBytes + other.writtenBytes);
    }

    Usage minus(Usage other) {
        return new Usage(cpuMicros - other.cpuMicros, writtenBytes - other.writtenBytes);
    }

    Usage per(long count) {
        return new Usage(cpuMicros / count, writtenBytes / count);
    }
}
