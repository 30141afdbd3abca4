package io.quorate.apps.log.cli;

import io.quorate.apps.log.cli.InputLines.Line;
import io.quorate.apps.log.client.BatchAppender;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The lines that were read and have no outcome yet. A thread of its own reads about as many as can be under way, because nothing can
 * interrupt a read of standard input. Thread-safe.
 */
final class ReadAhead {
    private static final int MAX_BYTES = 3 << 20;

    private final Deque<Line> lines = new ArrayDeque<>();
    private int bytes;
    private boolean isWithinLine;
    private boolean hasEnded;
    private boolean isStopped;
    private Optional<RuntimeException> failure = Optional.empty();

    void start(InputLines input) {
        Thread reader = new Thread(() -> readAll(input), "read-lines");
        reader.setDaemon(true);
        reader.start();
    }

    private void readAll(InputLines input) {
        List<Line> read = new ArrayList<>();
        try {
            for (boolean hasMore = true; hasMore && awaitRoom(); read.clear()) {
                hasMore = input.read(read::add);
                // Ctrl-C also ends the program that writes, perhaps within a line.
                if (hasMore || !isStopped()) {
                    add(read, input.isWithinLine());
                }
            }
        } catch (RuntimeException e) {
            fail(read, e);
        } catch (InterruptedException | Error e) {
            fail(read, new IllegalStateException("cannot read the input", e));
        } finally {
            end();
        }
    }

    private synchronized boolean awaitRoom() throws InterruptedException {
        while (!isStopped && (lines.size() >= BatchAppender.MAX_ENTRIES || bytes >= MAX_BYTES)) {
            wait();
        }
        return !isStopped;
    }

    private synchronized void add(List<Line> read, boolean endsWithinLine) {
        lines.addAll(read);
        bytes += read.stream().mapToInt(line -> line.entry().data().length()).sum();
        isWithinLine = endsWithinLine;
        notifyAll();
    }

    private synchronized void fail(List<Line> before, RuntimeException cause) {
        add(before, false);
        failure = Optional.of(cause);
    }

    private synchronized void end() {
        hasEnded = true;
        notifyAll();
    }

    /** Waits for lines, and returns all without removing them. There are none only at the end of the input, or after a stop. */
    synchronized List<Line> await() throws InterruptedException {
        while (lines.isEmpty() && !hasEnded && !isStopped) {
            wait();
        }
        return present();
    }

    synchronized List<Line> present() {
        return List.copyOf(lines);
    }

    synchronized void removeFirst() {
        bytes -= lines.remove().entry().data().length();
        notifyAll();
    }

    /** Reads no more. */
    synchronized void stop() {
        isStopped = true;
        notifyAll();
    }

    synchronized boolean isStopped() {
        return isStopped;
    }

    synchronized boolean isWithinLine() {
        return isWithinLine;
    }

    /** Whether no line is left, and none will come. */
    synchronized boolean isExhausted() {
        return lines.isEmpty() && (hasEnded || isStopped);
    }

    /** Why the input has ended early. */
    synchronized Optional<RuntimeException> failure() {
        return failure;
    }
}
