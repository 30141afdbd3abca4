package io.quorate.client;

import io.quorate.api.receipt.ReceiptEntries;
import io.quorate.chain.module.Table;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.TransactionId;
import java.util.Optional;

/** The subject of a request for a receipt. */
public sealed interface About {
    /** A decision, by its topic. The receipt may prove that there is none. */
    record Decision(String topic) implements About {}

    /** A key of the key-value store. The receipt may prove that it has no value. */
    record Key(String key) implements About {}

    /**
     * An entry of a module. The receipt may prove that there is none.
     *
     * @param table as {@code module/table}
     */
    record TableEntry(String table, String key) implements About {
        public TableEntry(Table<?> table, String key) {
            this(table.toString(), key);
        }
    }

    /**
     * A request or amendment of a policy, with the versions from a pin to the current one. The receipt may prove that there
     * is no such request, or no such pin.
     */
    record Attempts(Hash pin, String name, boolean amendment) implements About {
        /** A request. */
        public Attempts(Hash pin, String name) {
            this(pin, name, false);
        }
    }

    /** The history of a policy, and the state of its keys. */
    record PolicyHistory(Hash pin) implements About {}

    /**
     * A transaction: the receipt proves its outcome, or that it was never executed.
     *
     * @param expiry the transaction's expiry; needed for a proof that it was never executed
     */
    record OfTransaction(TransactionId id, Optional<BlockTime> expiry) implements About {
        public OfTransaction(TransactionId id) {
            this(id, Optional.empty());
        }
    }

    /** Whether a receipt's claim is about this subject. */
    default boolean fits(Receipt.Claim claim) {
        if (claim instanceof Receipt.Entries) {
            // Whoever reads the entries refuses the receipt if one is missing.
            return this instanceof Attempts || this instanceof PolicyHistory;
        }
        if (claim instanceof Receipt.Entry entry) {
            if (this instanceof TableEntry wanted) {
                return entry.kind().equals(wanted.table()) && entry.name().equals(wanted.key());
            }
            return this instanceof Decision decision
                    ? entry.kind().equals(ReceiptEntries.DECISION)
                            && entry.name().equals(decision.topic())
                    : this instanceof Key key
                            && entry.kind().equals(ReceiptEntries.KEY)
                            && entry.name().equals(key.key());
        }
        if (!(this instanceof OfTransaction transaction)) {
            return false;
        }
        if (claim instanceof Receipt.Unexecuted unexecuted) {
            return unexecuted.id().equals(transaction.id())
                    && transaction.expiry().filter(unexecuted.expiry()::equals).isPresent();
        }
        return ((Receipt.Execution) claim).result().transaction().equals(transaction.id());
    }
}
