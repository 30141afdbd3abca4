package io.quorate.apps.abci.process;

import io.quorate.node.errors.OperatorException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * A running process, as {@code /proc} shows it. Java does not tell a process's session, counts zombies as alive, and
 * gives start times that change when the clock is set.
 *
 * @param started in clock ticks since the machine's start
 */
record LinuxProcess(long id, long parent, long session, long started) {
    private static final long POLL_NANOS = 20_000_000;

    /** Empty if the process has ended. */
    static Optional<LinuxProcess> find(long id) {
        String stat;
        try {
            stat = Files.readString(Path.of("/proc", Long.toString(id), "stat"), StandardCharsets.ISO_8859_1);
        } catch (IOException ended) {
            return Optional.empty();
        }
        // These are the fields of proc_pid_stat(5) from the third on. The name before them may contain anything.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
        // A zombie holds its files until its last thread has ended.
        if (fields.length < 20 || (fields[0].equals("Z") && fields[17].equals("1"))) {
            return Optional.empty();
        }
        return Optional.of(
                new LinuxProcess(id, Long.parseLong(fields[1]), Long.parseLong(fields[3]), Long.parseLong(fields[19])));
    }

    /**
     * Ends this process, the session that it leads, and their descendants. Returns when none of them is left.
     *
     * @param grace the time between SIGTERM and SIGKILL
     * @throws OperatorException if one still runs a minute after SIGKILL
     */
    void endTree(Duration grace) {
        List<LinuxProcess> left = tree(List.of(this));
        // The leader is the last, because its end makes the guard kill all that are left.
        left.stream().sorted(Comparator.comparing(this::isSame)).forEach(each -> each.signal(ProcessHandle::destroy));
        long killAt = System.nanoTime() + grace.toNanos();
        while (!left.isEmpty()) {
            long overdue = System.nanoTime() - killAt;
            if (overdue > TimeUnit.MINUTES.toNanos(1)) {
                throw OperatorException.failure("process " + left.getFirst().id
                        + " of the application cannot be killed: end it, and start the adapter again");
            }
            if (overdue >= 0) {
                left.forEach(each -> each.signal(ProcessHandle::destroyForcibly));
            }
            LockSupport.parkNanos(POLL_NANOS);
            left = tree(left);
        }
    }

    /** The known processes count even if they have left the session, and lost their parents. */
    private List<LinuxProcess> tree(List<LinuxProcess> known) {
        List<LinuxProcess> all = ProcessHandle.allProcesses()
                .flatMap(each -> find(each.pid()).stream())
                .toList();
        boolean idReused = all.stream().anyMatch(each -> each.id == id && !isSame(each));
        List<LinuxProcess> tree = new ArrayList<>();
        all.stream()
                .filter(each ->
                        (each.session == id && !idReused) || known.stream().anyMatch(each::isSame))
                .forEach(tree::add);
        for (int i = 0; i < tree.size(); i++) {
            long ancestor = tree.get(i).id;
            all.stream()
                    .filter(each -> each.parent == ancestor && !tree.contains(each))
                    .forEach(tree::add);
        }
        return tree;
    }

    private boolean isSame(LinuxProcess other) {
        return id == other.id && started == other.started;
    }

    private void signal(Consumer<ProcessHandle> signal) {
        ProcessHandle.of(id)
                .filter(handle -> find(id).filter(this::isSame).isPresent())
                .ifPresent(signal);
    }
}
