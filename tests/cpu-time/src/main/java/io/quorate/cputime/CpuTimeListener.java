package io.quorate.cputime;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Writes the CPU seconds of each test class to {@code target/surefire-reports/CLASS.cpu}. They include all threads of the JVM and
 * every child process that has ended. The first class of a JVM also pays for the start of that JVM. The classes of one JVM must
 * run one after another. Nothing is written on a system other than Linux.
 */
public final class CpuTimeListener implements TestExecutionListener {
    private static final Path STAT = Path.of("/proc/self/stat");
    private static final double TICKS_PER_SECOND = 100;

    /** Static, because Surefire may create a new listener for each class. */
    private static final AtomicLong REPORTED_TICKS = new AtomicLong();

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        // The id of a top-level class consists of the engine and the class.
        if (test.getUniqueIdObject().getSegments().size() == 2
                && test.getSource().orElse(null) instanceof ClassSource source
                && Files.exists(STAT)) {
            try {
                long now = ticks(Files.readString(STAT));
                double seconds = (now - REPORTED_TICKS.getAndSet(now)) / TICKS_PER_SECOND;
                Path reports = Files.createDirectories(Path.of("target", "surefire-reports"));
                Files.writeString(reports.resolve(source.getClassName() + ".cpu"), seconds + "\n");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Adds up utime, stime, cutime and cstime, which are the fields 14 to 17 in proc_pid_stat(5). */
    private static long ticks(String stat) {
        // The second field is the program's name in parentheses, which may contain spaces.
        String[] fromThird = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        long sum = 0;
        for (int field = 14; field <= 17; field++) {
            sum += Long.parseLong(fromThird[field - 3]);
        }
        return sum;
    }
}
