package io.quorate.system.support;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Makes {@link Isolated} hold across the processes in which Maven runs this module's tests. Every test class holds a lock on one
 * file, and an isolated class holds it exclusively. Each process runs one class at a time.
 */
public final class IsolationAcrossProcesses implements TestExecutionListener {
    private static final Path FILE = Path.of("target", "isolation.lock");

    /** A class holds this byte while it waits for the other, so that later classes cannot overtake an isolated one. */
    private static final long QUEUE = 0;

    private static final long RUNNING = 1;

    private final Map<String, FileChannel> held = new ConcurrentHashMap<>();

    @Override
    public void executionStarted(TestIdentifier test) {
        if (held.isEmpty() && test.getSource().orElse(null) instanceof ClassSource source) {
            try {
                FileChannel file = FileChannel.open(FILE, CREATE, READ, WRITE);
                held.put(test.getUniqueId(), file);
                FileLock queue = file.lock(QUEUE, 1, false);
                file.lock(RUNNING, 1, !source.getJavaClass().isAnnotationPresent(Isolated.class));
                queue.release();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        FileChannel file = held.remove(test.getUniqueId());
        if (file != null) {
            try {
                file.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
