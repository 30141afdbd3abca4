package io.quorate.node.memory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The memory that this process can get. Java's own report needs {@code jdk.management}, which a bare runtime lacks, and
 * does not tell a container from a machine.
 *
 * @param isContainer whether {@code bytes} is the limit of a control group, such as a container's or systemd's
 *     {@code MemoryMax}
 */
public record MachineMemory(long bytes, boolean isContainer) {
    /** Assumed on systems without {@code /proc}. */
    private static final long UNKNOWN_BYTES = 8L << 30;

    /** Reads it from the system. */
    public static MachineMemory read() {
        return read(Path.of("/"));
    }

    static MachineMemory read(Path root) {
        long machine = lines(root.resolve("proc/meminfo"))
                .filter(line -> line.startsWith("MemTotal:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) << 10)
                .findFirst()
                .orElse(UNKNOWN_BYTES);
        long limit = lines(root.resolve("proc/self/cgroup"))
                .map(line -> line.split(":", 3))
                .filter(fields -> fields.length == 3 && List.of("", "memory").contains(fields[1]))
                .flatMap(fields -> limitFiles(root.resolve("sys/fs/cgroup").resolve(fields[1]), fields[2]))
                .flatMap(MachineMemory::lines)
                .filter(line -> line.matches("[0-9]{1,18}"))
                .mapToLong(Long::parseLong)
                .reduce(machine, Math::min);
        return new MachineMemory(limit, limit < machine);
    }

    /** Those of a group and of its ancestors, in versions 2 and 1. */
    private static Stream<Path> limitFiles(Path mount, String group) {
        return Stream.iterate(
                        Path.of(mount + group),
                        path -> path.startsWith(mount),
                        path -> path.resolve("..").normalize())
                .flatMap(
                        path -> Stream.of("memory.max", "memory.limit_in_bytes").map(path::resolve));
    }

    private static Stream<String> lines(Path file) {
        try {
            return Files.readAllLines(file).stream();
        } catch (IOException e) {
            return Stream.empty();
        }
    }
}
