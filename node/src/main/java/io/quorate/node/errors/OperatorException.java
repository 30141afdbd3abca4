package io.quorate.node.errors;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An error that the operator has to fix. The message is one line, names the option, key or file, and says what to do.
 * The command line prints it without a stack trace and exits with {@link #exitStatus()}.
 *
 * <p>A supervisor does not restart a daemon after status 2 (install.md, Exit status). Use {@link #usage} therefore only
 * if something that was read is wrong. If something is absent or does not answer, use {@link #failure}: a disk may not
 * be mounted yet, and a device may come back.
 */
public final class OperatorException extends RuntimeException {
    private final int exitStatus;
    private final List<RuntimeException> parts;
    private final boolean inDoubt;

    private OperatorException(int exitStatus, String message, @Nullable Throwable cause) {
        this(exitStatus, message, cause, List.of(), false);
    }

    private OperatorException(
            int exitStatus, String message, @Nullable Throwable cause, List<RuntimeException> parts, boolean inDoubt) {
        super(message, cause);
        this.exitStatus = exitStatus;
        this.parts = parts;
        this.inDoubt = inDoubt;
    }

    /** Several problems in one message. */
    static OperatorException of(int exitStatus, String message, List<RuntimeException> parts) {
        OperatorException all = new OperatorException(exitStatus, message, null, parts, false);
        parts.forEach(all::addSuppressed);
        return all;
    }

    /** The problems that the message lists; empty if it is a single one. */
    List<RuntimeException> parts() {
        return parts;
    }

    /** Options or settings are wrong: exit status 2. The message lists all problems. */
    public static OperatorException usage(List<String> problems) {
        return new OperatorException(2, String.join("; ", problems), null);
    }

    /** An option or a setting is wrong: exit status 2. */
    public static OperatorException usage(String problem) {
        return new OperatorException(2, problem, null);
    }

    /**
     * Parses the operator's input.
     *
     * @param given the prefix for the message of an IllegalArgumentException, such as "--name x: "
     * @throws OperatorException with exit status 2, if the input is invalid
     */
    public static <T> T check(String given, Supplier<T> value) {
        try {
            return value.get();
        } catch (IllegalArgumentException e) {
            throw usage(given + e.getMessage());
        }
    }

    /** The command failed: exit status 1. */
    public static OperatorException failure(String message) {
        return new OperatorException(1, message, null);
    }

    /** The command failed with a cause: exit status 1. */
    public static OperatorException failure(String message, Throwable cause) {
        return new OperatorException(1, message, cause);
    }

    /** The command has not learnt the outcome of a write: exit status 1. */
    public static OperatorException inDoubt(String problem, @Nullable Throwable cause) {
        return new OperatorException(
                1, problem + "; the write may have taken effect, or still may", cause, List.of(), true);
    }

    /** Whether this is {@link #inDoubt}, so that a command which can be repeated safely should say how. */
    public boolean isInDoubt() {
        return inDoubt;
    }

    /** The same failure with another exit status, for a command whose status 1 has a meaning of its own. */
    public OperatorException withExitStatus(int status) {
        return new OperatorException(status, String.valueOf(getMessage()), this);
    }

    /** 2 for wrong options or settings, otherwise 1 unless the command chose another. */
    public int exitStatus() {
        return exitStatus;
    }
}
