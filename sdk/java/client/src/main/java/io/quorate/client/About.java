package io.quorate.client;

import io.quorate.api.json.Json;
import io.quorate.api.receipt.ReceiptEntries;
import io.quorate.chain.module.Table;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.TransactionId;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Says what a receipt is asked for. An application adds implementations for the receipts that it defines. */
public interface About {
    /** Returns a new object with the parameters of {@code chain.receipt}. */
    ObjectNode parameters();

    /** Whether a receipt's claim is the one that was asked for. */
    boolean fits(Receipt.Claim claim);

    /** A key of the key-value store. The receipt may prove that it has no value. */
    record Key(String key) implements About {
        @Override
        public ObjectNode parameters() {
            return Json.object().put("key", key);
        }

        @Override
        public boolean fits(Receipt.Claim claim) {
            return isEntry(claim, ReceiptEntries.KEY, key);
        }
    }

    /**
     * An entry of a module. The receipt may prove that there is none.
     *
     * @param table as {@code module/table}
     */
    record TableEntry(String table, String key) implements About {
        public TableEntry(Table<?> table, String key) {
            this(table.toString(), key);
        }

        @Override
        public ObjectNode parameters() {
            return Json.object().put("table", table).put("key", key);
        }

        @Override
        public boolean fits(Receipt.Claim claim) {
            return isEntry(claim, table, key);
        }
    }

    /**
     * A transaction: the receipt proves its outcome, or that it was never executed.
     *
     * @param expiry the transaction's expiry; needed for a proof that it was never executed
     */
    record OfTransaction(TransactionId id, Optional<BlockTime> expiry) implements About {
        public OfTransaction(TransactionId id) {
            this(id, Optional.empty());
        }

        @Override
        public ObjectNode parameters() {
            ObjectNode parameters = Json.object().put("tx", id.toString());
            expiry.ifPresent(time -> parameters.put("expiryMillis", time.millis()));
            return parameters;
        }

        @Override
        public boolean fits(Receipt.Claim claim) {
            if (claim instanceof Receipt.Unexecuted unexecuted) {
                return unexecuted.id().equals(id) && expiry.equals(Optional.of(unexecuted.expiry()));
            }
            // Content that was not asked for would be disclosed to whoever gets the receipt.
            return claim instanceof Receipt.Execution execution
                    && execution.content().isEmpty()
                    && execution.result().transaction().equals(id);
        }
    }

    /**
     * A transaction with its sender and calls: see {@link Receipt.Execution#content()}. A receipt of the result alone
     * does not fit. If the node cannot give the content, the {@code data("parameter")} of its error is
     * {@link #PARAMETER}.
     */
    record WithContent(OfTransaction transaction) implements About {
        /** The parameter of {@code chain.receipt} that asks for the content. */
        public static final String PARAMETER = "content";

        @Override
        public ObjectNode parameters() {
            return transaction.parameters().put(PARAMETER, true);
        }

        @Override
        public boolean fits(Receipt.Claim claim) {
            if (claim instanceof Receipt.Execution execution) {
                return execution.content().isPresent()
                        && execution.result().transaction().equals(transaction.id());
            }
            return transaction.fits(claim);
        }
    }

    /** Whether a claim is of the entry with this kind and name, or of its absence. */
    static boolean isEntry(Receipt.Claim claim, String kind, String name) {
        return claim instanceof Receipt.Entry entry
                && entry.kind().equals(kind)
                && entry.name().equals(name);
    }
}
