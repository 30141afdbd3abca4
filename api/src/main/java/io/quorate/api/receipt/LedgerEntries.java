package io.quorate.api.receipt;

import com.google.protobuf.Empty;
import io.quorate.chain.ChainQueries;
import io.quorate.chain.module.Table;
import io.quorate.chain.store.TableKeys;
import io.quorate.chain.window.Periods;
import io.quorate.crypto.hash.Hash;
import io.quorate.ledger.LedgerQueries;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.receipt.EntryNames;
import io.quorate.protocol.types.BlockTime;
import java.util.List;
import java.util.Optional;

/** Maps the kinds and names of entries in receipts to state keys. A kind is {@code module/table}, or one of the constants. */
public final class LedgerEntries implements EntryNames {
    /** A decision, by its topic. */
    public static final String DECISION = "decision";

    /** A value of the key-value store, by its key. */
    public static final String KEY = "key";

    /** A registered instance, by its id. */
    public static final String INSTANCE = "instance";

    /** The recently executed transactions. There is one entry of this kind; its name is empty. */
    public static final String EXECUTED = "executed";

    @Override
    public Optional<StateKey> key(String kind, String name) {
        try {
            return switch (kind) {
                case DECISION -> Optional.of(LedgerQueries.decisionKey(name));
                case KEY -> Optional.of(LedgerQueries.valueKey(name));
                case INSTANCE -> Optional.of(LedgerQueries.instanceKey(name));
                case EXECUTED -> name.isEmpty() ? Optional.of(ChainQueries.executedKey()) : Optional.empty();
                default -> ofTable(kind.split("/", -1), name);
            };
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // too long for a key, or malformed Unicode
        }
    }

    @Override
    public Optional<List<Hash>> executed(String kind, byte[] value, BlockTime expiry) {
        try {
            return kind.equals(EXECUTED) ? Periods.fromBytes(value).roots(expiry) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The key follows from the names alone, so a verifier needs neither a module's jar nor its schema. */
    private static Optional<StateKey> ofTable(String[] kind, String name) {
        return kind.length == 2
                ? TableKeys.find(Table.of(kind[0], kind[1], Empty.getDefaultInstance()), name)
                : Optional.empty();
    }
}
