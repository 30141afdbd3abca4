package io.quorate.cli.audit;

import io.quorate.api.text.Quoted;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.TransactionId;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code quorate verify} that name a key or a transaction, as those of {@code quorate receipt} do. */
final class SubjectCheck implements ReceiptCheck {
    @Option(names = "--key", paramLabel = "KEY", description = "Require a proof about the key with this full name.")
    private Optional<String> key = Optional.empty();

    @Option(
            names = "--table",
            paramLabel = "MODULE/TABLE",
            description = "The table that contains --key. Default: the key-value store.")
    private Optional<String> table = Optional.empty();

    @Option(names = "--tx", paramLabel = "ID", description = "Require a proof about the transaction with this id.")
    private Optional<String> transaction = Optional.empty();

    @Option(
            names = "--expiry",
            paramLabel = "TIME",
            description = "With --tx: the expiry that was signed, which --expect absent requires.")
    private Optional<String> expiry = Optional.empty();

    @Override
    public void checkOptions(boolean hasReceipt) {
        if (table.isPresent() && key.isEmpty()) {
            throw OperatorException.usage("--table requires --key");
        }
        if (expiry.isPresent() && transaction.isEmpty()) {
            throw OperatorException.usage("--expiry requires --tx");
        }
        if (key.isPresent() && transaction.isPresent()) {
            throw OperatorException.usage("a file proves one thing: give only one of --key and --tx");
        }
        var _ = transaction.map(ReceiptCommand.Selection::transactionId);
        var _ = expiry.map(ReceiptCommand.Selection::time);
    }

    @Override
    public Optional<String> question() {
        return key.map(given -> "--key").or(() -> transaction.map(given -> "--tx"));
    }

    @Override
    public void checkExpected(String expected) {
        if (key.isPresent()) {
            ReceiptCheck.requireOneOf(expected, List.of(Answer.PRESENT, Answer.ABSENT));
            return;
        }
        ReceiptCheck.requireOneOf(expected, List.of(Answer.SUCCEEDED, Answer.FAILED, Answer.REFUSED, Answer.ABSENT));
        if (expected.equals(Answer.ABSENT.word()) && expiry.isEmpty()) {
            // With another expiry, absence can be proven of a transaction that did execute.
            throw OperatorException.usage("--expect absent requires the transaction's signed --expiry");
        }
    }

    @Override
    public void admit(Outcome.Proven proven, boolean expectsAbsence) {
        key.ifPresent(name -> ReceiptCheck.requireEntry(proven, table.orElse("key"), name));
        transaction.map(ReceiptCommand.Selection::transactionId).ifPresent(id -> {
            if (!isAbout(proven.claim(), id)) {
                throw OperatorException.failure("the receipt is genuine, but it is not about the transaction " + id
                        + expiry.map(time -> " with the expiry " + Quoted.of(time))
                                .orElse(""));
            }
        });
    }

    private boolean isAbout(Receipt.Claim claim, TransactionId id) {
        if (claim instanceof Receipt.Unexecuted unexecuted) {
            return unexecuted.id().equals(id)
                    && expiry.map(ReceiptCommand.Selection::time).stream().allMatch(unexecuted.expiry()::equals);
        }
        return claim instanceof Receipt.Execution execution
                && execution.result().transaction().equals(id);
    }
}
