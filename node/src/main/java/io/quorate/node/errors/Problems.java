package io.quorate.node.errors;

import io.quorate.crypto.keystore.KeystoreException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Supplier;

/**
 * Collects the reasons why a daemon cannot start or a file cannot be used, so that the operator learns them all from
 * one attempt. A problem that is found twice is named once. Not thread-safe.
 */
public final class Problems {
    private final Map<String, RuntimeException> byMessage = new LinkedHashMap<>();

    /** Adds an error in an option or a setting. */
    public void add(String problem) {
        add(OperatorException.usage(problem));
    }

    /**
     * Adds an {@link OperatorException} or a {@link KeystoreException}. Of a {@link #refusal}, it adds each problem.
     */
    public void add(RuntimeException problem) {
        if (problem instanceof OperatorException several && !several.parts().isEmpty()) {
            several.parts().forEach(this::add);
            return;
        }
        byMessage.putIfAbsent(String.valueOf(problem.getMessage()), problem);
    }

    /** Returns the result of a step, or adds its failure. */
    public <T> Optional<T> attempt(Supplier<T> step) {
        try {
            return Optional.of(step.get());
        } catch (OperatorException | KeystoreException e) {
            add(e);
            return Optional.empty();
        }
    }

    /** Runs a check, and adds its failure. */
    public void check(Runnable check) {
        var _ = attempt(() -> {
            check.run();
            return true;
        });
    }

    public boolean isEmpty() {
        return byMessage.isEmpty();
    }

    /** Throws the {@link #refusal} if there is a problem. */
    public void requireNone() {
        if (!isEmpty()) {
            throw refusal();
        }
    }

    /**
     * One exception for all problems, of which there must be at least one. Its exit status is 2 if any of them has that
     * status, because a restart cannot succeed until the operator has corrected that one.
     */
    public RuntimeException refusal() {
        if (byMessage.size() == 1) {
            return byMessage.values().iterator().next();
        }
        StringJoiner text = new StringJoiner("; ", byMessage.size() + " problems: ", "");
        int number = 0;
        for (String message : byMessage.keySet()) {
            text.add("(" + ++number + ") " + message);
        }
        boolean needsOperator = byMessage.values().stream()
                .anyMatch(problem -> problem instanceof OperatorException known && known.exitStatus() == 2);
        return OperatorException.of(needsOperator ? 2 : 1, text.toString(), List.copyOf(byMessage.values()));
    }
}
