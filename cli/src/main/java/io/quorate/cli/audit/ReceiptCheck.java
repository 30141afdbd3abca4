package io.quorate.cli.audit;

import io.quorate.api.text.Quoted;
import io.quorate.cli.options.ExtendedCommand;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.Receipt;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * What an application adds to {@code quorate verify}, as a part of an {@link ExtendedCommand}. The methods are called
 * in this order, for the receipts of all applications, and may end the command with an {@link OperatorException}.
 */
public interface ReceiptCheck {
    /**
     * Refuses options that do not fit together, before any file is read.
     *
     * @param hasReceipt false if the command checks the disk of a node
     */
    default void checkOptions(boolean hasReceipt) {}

    /** The option that says what the file must prove, if it was given. A file answers only one such question. */
    default Optional<String> question() {
        return Optional.empty();
    }

    /** Refuses a value of {@code --expect} that is no answer to the {@link #question}, which was given. */
    default void checkExpected(String expected) {
        throw OperatorException.usage(
                "--expect cannot be used with " + question().orElseThrow());
    }

    /**
     * If the options ask more than whether the receipt is genuine, verifies it, and prints the answer.
     *
     * @param receipt reads the file, of which nothing has been verified
     * @return the exit status; empty to leave the receipt to the command
     */
    default OptionalInt judge(Supplier<byte[]> receipt, Optional<TrustedBlock> trusted, ReceiptReport report) {
        return OptionalInt.empty();
    }

    /**
     * If the file has a format of this application and is not a single receipt, verifies it, and prints the answer.
     *
     * @param file may be a pipe. To go on, {@linkplain BufferedInputStream#reset reset} it to its beginning
     * @return the exit status; empty to go on
     */
    default OptionalInt judgeFile(BufferedInputStream file, Optional<TrustedBlock> trusted, ReceiptReport report)
            throws IOException {
        return OptionalInt.empty();
    }

    /** Refuses a genuine receipt that is about something else than the options say. */
    default void admit(Outcome.Proven proven, boolean expectsAbsence) {}

    /** What the receipt says, if it is of this application and that is more than whether its entries exist. */
    default Optional<Answer> answer(Outcome.Proven proven) {
        return Optional.empty();
    }

    /** Prints details below the line that says what is proven. */
    default void print(Outcome.Proven proven, Terminal terminal) {}

    /** Adds those details to the result of {@code --json}. */
    default void describe(Outcome.Proven proven, ObjectNode result) {}

    /** For {@link #checkExpected}. */
    static void requireOneOf(String expected, List<Answer> possible) {
        List<String> words = possible.stream().map(Answer::word).toList();
        if (!words.contains(expected)) {
            throw OperatorException.usage(
                    "--expect " + Quoted.of(expected) + ": the possible answers are " + String.join(", ", words));
        }
    }

    /** For {@link #admit}: requires a proof of this entry, or of its absence. */
    static void requireEntry(Outcome.Proven proven, String kind, String name) {
        String problem = "the receipt is genuine, but it is not about the " + kind + " " + Quoted.of(name);
        if (!(proven.claim() instanceof Receipt.Entry entry)) {
            throw OperatorException.failure(problem);
        }
        if (!entry.kind().equals(kind) || !entry.name().equals(name)) {
            throw OperatorException.failure(
                    problem + ": it is about the " + entry.kind() + " " + Quoted.of(entry.name()));
        }
    }
}
