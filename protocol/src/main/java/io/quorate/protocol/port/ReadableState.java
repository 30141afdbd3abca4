package io.quorate.protocol.port;

import io.quorate.protocol.types.Transaction;
import java.util.Optional;

/** Read access to a state of the application. The arrays are shared: never change them. */
@FunctionalInterface
public interface ReadableState {
    Optional<byte[]> get(StateKey key);

    /**
     * Returns whether the {@linkplain IndexedTransaction index} has a transaction. A state on a disk can usually tell
     * from the expiry that it has not, without a read.
     */
    default boolean hasExecuted(Transaction transaction) {
        return get(IndexedTransaction.key(transaction.id())).isPresent();
    }

    /** Returns what to throw for a {@linkplain StateKey#isSideEntry side entry} that is wrong or missing. A store also tells the operator. */
    default StorageException damaged(String what) {
        return new StorageException("the state is damaged: " + what);
    }
}
