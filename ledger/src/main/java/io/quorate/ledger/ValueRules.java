package io.quorate.ledger;

import io.quorate.chain.state.Bytes;
import io.quorate.chain.state.RecordWriter;
import io.quorate.ledger.Operation.DeleteValue;
import io.quorate.ledger.Operation.Expected;
import io.quorate.ledger.Operation.PutValue;
import io.quorate.ledger.accounts.Summary;
import io.quorate.ledger.accounts.Usage;
import io.quorate.ledger.values.StoredValue;
import java.util.Optional;

/**
 * Executes PutValue and DeleteValue: checks the owner, and the expected value of a compare-and-set. See ledger.md,
 * Transactions.
 */
final class ValueRules {
    private ValueRules() {}

    static Result put(OperationContext context, PutValue operation) {
        String key = operation.key();
        Optional<StoredValue> before = StoredValue.find(context.state(), key);
        if (before.isPresent() && !before.get().owner().equals(context.sender())) {
            throw notOwner();
        }
        Optional<Bytes> found = before.map(StoredValue::value);
        if (operation.expected().isPresent() && !matches(operation.expected().get(), found)) {
            throw mismatch(found);
        }
        long oldBytes = before.map(ValueRules::valueBytes).orElse(0L);
        long bytes = operation.value().length() - oldBytes + (before.isPresent() ? 0 : keyBytes(key));
        context.charge(new Usage(0, 0, before.isPresent() ? 0 : 1, bytes));
        new StoredValue(operation.value(), context.sender(), context.block().height()).store(context.state(), key);
        if (before.isEmpty()) {
            context.count(new Summary(0, 0, 0, 1));
        }
        return new Result.Put(key, before.isEmpty());
    }

    static Result delete(OperationContext context, DeleteValue operation) {
        String key = operation.key();
        StoredValue stored =
                StoredValue.find(context.state(), key).orElseThrow(() -> FailureReason.NO_SUCH_KEY.refusal());
        if (!stored.owner().equals(context.sender())) {
            throw notOwner();
        }
        if (operation.expected().filter(value -> !value.equals(stored.value())).isPresent()) {
            throw mismatch(Optional.of(stored.value()));
        }
        context.release(stored.owner(), new Usage(0, 0, -1, -valueBytes(stored) - keyBytes(key)));
        context.state().delete(StoredValue.keyOf(key));
        context.count(new Summary(0, 0, 0, -1));
        return new Result.Deleted(key);
    }

    private static boolean matches(Expected expected, Optional<Bytes> found) {
        return expected instanceof Expected.Present present
                ? found.filter(present.value()::equals).isPresent()
                : found.isEmpty();
    }

    private static RefusedException notOwner() {
        return FailureReason.NOT_KEY_OWNER.refusal();
    }

    private static RefusedException mismatch(Optional<Bytes> found) {
        return (found.isPresent() ? FailureReason.OTHER_VALUE : FailureReason.VALUE_ABSENT).refusal();
    }

    private static long keyBytes(String key) {
        return RecordWriter.utf8(key).length;
    }

    private static long valueBytes(StoredValue stored) {
        return stored.value().length();
    }
}
