package io.quorate.benchmarks.system;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The processor time of this process in nanoseconds, in user and system mode, divided by who used it. Needs Linux.
 *
 * @param nodes that of all threads except the compilers and the caller's, so also that of the garbage collector
 * @param compilers that of Java's compiler threads
 * @param compilersWaiting the time for which those had work and waited for a core
 */
record ThreadTimes(long nodes, long compilers, long compilersWaiting) {
    /** The times since the start of the process. Always call it from the benchmark's own thread. */
    static ThreadTimes now() throws IOException {
        long compilers = 0;
        long waiting = 0;
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
            for (Path thread : threads) {
                if (isCompiler(thread)) {
                    String[] nanos =
                            Files.readString(thread.resolve("schedstat")).split(" ", -1);
                    compilers += Long.parseLong(nanos[0]);
                    waiting += Long.parseLong(nanos[1]);
                }
            }
        }
        long process =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
        long caller = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        return new ThreadTimes(process - compilers - caller, compilers, waiting);
    }

    private static boolean isCompiler(Path thread) {
        try {
            // The first thread of each of the two compilers never ends. With the options of scripts/benchmark, none
            // does.
            return Files.readString(thread.resolve("comm")).matches("C[12] CompilerThre\\s*");
        } catch (IOException e) {
            return false; // it has ended
        }
    }

    ThreadTimes minus(ThreadTimes earlier) {
        return new ThreadTimes(
                nodes - earlier.nodes, compilers - earlier.compilers, compilersWaiting - earlier.compilersWaiting);
    }

    /**
     * The time for which the compilers had work, in percent of the elapsed time. Their processor time would not show
     * that, because among the threads of a hundred nodes they get little of it.
     */
    double compilersBusyPercent(long elapsedNanos) {
        return 100.0 * (compilers + compilersWaiting) / elapsedNanos;
    }
}
