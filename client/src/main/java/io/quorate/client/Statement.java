package io.quorate.client;

import io.quorate.api.receipt.LedgerEntries;
import io.quorate.api.text.Quoted;
import io.quorate.ledger.Ledger;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.ledger.decisions.Decision;
import io.quorate.ledger.decisions.Instance;
import io.quorate.ledger.values.StoredValue;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.TransactionResult;
import java.time.Instant;
import java.util.HexFormat;

/** Describes in one line what a receipt proves. */
public final class Statement {
    private Statement() {}

    /**
     * The description as text. User-chosen values are escaped by {@link Quoted}, so they can neither control a terminal
     * nor pass for a part of the statement.
     */
    public static String of(Outcome.Proven proven) {
        BlockHeader block = proven.under();
        return claim(proven.claim(), block.time()) + ", as of block " + block.height() + " ("
                + instant(block.time()) + "), final by power " + proven.signed() + " of "
                + proven.total();
    }

    public static ObjectNode members(Outcome.Proven proven) {
        ObjectNode out = JsonNodeFactory.instance.objectNode();
        if (proven.claim() instanceof Receipt.Entry entry) {
            out.put("kind", entry.kind()).put("name", entry.name());
            out.put("present", entry.value().isPresent());
            entry.value()
                    .ifPresent(value ->
                            describe(entry.kind(), value, proven.under().time(), out));
            return out;
        }
        if (proven.claim() instanceof Receipt.Unexecuted unexecuted) {
            return out.put("kind", "transaction")
                    .put("name", unexecuted.id().toString())
                    .put("absentIfExpiryMillis", unexecuted.expiry().millis());
        }
        TransactionResult receipt = ((Receipt.Execution) proven.claim()).receipt();
        out.put("kind", "transaction").put("name", receipt.transaction().toString());
        out.put("ok", receipt instanceof TransactionResult.Ok);
        if (receipt instanceof TransactionResult.Failed failed) {
            out.put("code", failed.code()).put("message", Ledger.SCHEMAS.message(failed));
        }
        return out;
    }

    private static void describe(String kind, byte[] value, BlockTime time, ObjectNode out) {
        try {
            if (kind.equals(LedgerEntries.DECISION)) {
                Decision decision = Decision.fromBytes(value);
                out.put("status", decision.status(time).name()).put("voteCount", decision.voteCount());
                decision.result(time).ifPresent(result -> out.put("result", result));
            } else if (kind.equals(LedgerEntries.KEY)) {
                StoredValue stored = StoredValue.fromBytes(value);
                out.put("valueHex", stored.value().toString())
                        .put("owner", stored.owner().toHex());
            }
        } catch (IllegalArgumentException e) {
            // The entry is proven, but this program does not know its format.
            out.put("entry", HexFormat.of().formatHex(value));
        }
    }

    private static String claim(Receipt.Claim claim, BlockTime time) {
        if (claim instanceof Receipt.Entry entry) {
            return entry.value()
                    .map(value -> present(entry, value, time))
                    .orElseGet(() -> "there is no " + entry.kind() + " " + Quoted.of(entry.name()));
        }
        if (claim instanceof Receipt.Unexecuted unexecuted) {
            // The receipt does not prove the expiry, so the statement depends on it.
            return "transaction " + unexecuted.id() + ", if its expiry is " + instant(unexecuted.expiry())
                    + ", was not executed and never will be";
        }
        TransactionResult receipt = ((Receipt.Execution) claim).receipt();
        if (receipt instanceof TransactionResult.Failed failed) {
            return "transaction " + failed.transaction() + " failed with " + failed.code() + " (operation "
                    + failed.operation() + ": " + Quoted.of(Ledger.SCHEMAS.message(failed)) + ")";
        }
        return "transaction " + receipt.transaction() + " was executed and succeeded";
    }

    private static Instant instant(BlockTime time) {
        return Instant.ofEpochMilli(time.millis());
    }

    private static String present(Receipt.Entry entry, byte[] value, BlockTime time) {
        String name = entry.kind() + " " + Quoted.of(entry.name());
        try {
            return switch (entry.kind()) {
                case LedgerEntries.DECISION -> name + " " + decision(Decision.fromBytes(value), time);
                case LedgerEntries.KEY -> name + " " + stored(StoredValue.fromBytes(value));
                case LedgerEntries.INSTANCE ->
                    name + " is registered by key " + Instance.fromBytes(value).key();
                default -> name + " has the entry " + HexFormat.of().formatHex(value);
            };
        } catch (IllegalArgumentException e) {
            // The entry is proven, but this program does not know its format.
            return name + " has the entry " + HexFormat.of().formatHex(value);
        }
    }

    /** Evaluates the decision at the block's time, since its record may not show yet that a deadline has passed. */
    private static String decision(Decision decision, BlockTime time) {
        String is = "is " + decision.status(time);
        String votes = " with " + decision.voteCount() + (decision.voteCount() == 1 ? " vote" : " votes");
        return decision.result(time)
                .map(result -> is + ": " + Quoted.of(result) + votes)
                .orElseGet(() -> is + votes);
    }

    private static String stored(StoredValue stored) {
        return "has the value " + Quoted.of(stored.value().toBytes()) + ", written by " + stored.owner();
    }
}
