package io.quorate.cli;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains unexpected failures, mainly JVM errors. */
final class UnexpectedFailure {
    private static final int MAX_CAUSES = 16;

    private UnexpectedFailure() {}

    /** What happened and what to do, by the deepest cause for which there is advice. */
    static String explain(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .flatMap(cause -> advice(cause).stream())
                .reduce((outer, inner) -> inner)
                .orElseGet(() -> "failed unexpectedly: " + failure);
    }

    private static Optional<String> advice(Throwable cause) {
        String message = String.valueOf(cause.getMessage());
        if (cause instanceof OutOfMemoryError) {
            return Optional.of(
                    message.contains("native thread")
                            ? "cannot create a thread: raise ulimit -u, TasksMax, or the container's"
                                    + " limits for processes and memory"
                            : "Java is out of memory (" + message
                                    + "): raise --memory for a node, or the heap of another command with QUORATE_JAVA_OPTS=-Xmx2g");
        }
        if (cause instanceof UnsatisfiedLinkError) {
            return Optional.of("cannot load a native library (" + message
                    + "): set a writable directory without noexec in QUORATE_JAVA_OPTS=-Djava.io.tmpdir=DIR");
        }
        if (cause instanceof ExceptionInInitializerError) {
            return Optional.of("failed unexpectedly: " + Objects.requireNonNullElse(cause.getCause(), cause));
        }
        if (cause instanceof LinkageError) {
            return Optional.of("a class is missing or incompatible (" + cause
                    + "): reinstall Quorate, and use a full Java 25 runtime or newer");
        }
        return Optional.empty();
    }
}
