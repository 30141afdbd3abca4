package io.quorate.client;

import io.quorate.api.application.EntryKinds;
import io.quorate.api.json.Json;
import io.quorate.api.module.ProtoJson;
import io.quorate.api.receipt.CallDecoder;
import io.quorate.api.receipt.ReceiptEntries;
import io.quorate.api.rpc.HistoryJson.DecodedCall;
import io.quorate.api.text.Quoted;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.module.Operation;
import io.quorate.modules.values.StoredValue;
import io.quorate.protocol.receipt.BlockProof;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.VotingPower;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Describes in one line what a receipt proves. */
public final class ReceiptSummary {
    private ReceiptSummary() {}

    /**
     * The description as text. User-chosen values are escaped by {@link Quoted}, so they can neither control a terminal
     * nor pass for a part of the statement.
     *
     * @param schemas those of the genesis that the receipt was verified with: see {@link OfflineVerifier#schemas}.
     *     After an upgrade, those of the new modules decode more
     */
    public static String of(Outcome.Proven proven, ModuleSchemas schemas) {
        BlockHeader block = proven.under();
        return claim(proven, schemas) + ", as of block " + block.height()
                + finality(block, proven.signed(), proven.total());
    }

    /** The same for the proof of a block, which the caller has verified. */
    public static String of(BlockProof proof) {
        BlockHeader block = proof.proven();
        Receipt.Step last = proof.last();
        int count = block.transactionCount();
        return "block " + block.height() + " has the id " + block.id() + " and " + (count == 0 ? "no" : count)
                + (count == 1 ? " transaction" : " transactions")
                + finality(
                        block,
                        last.set().powerOf(last.certificate().signers()),
                        last.set().total());
    }

    private static String finality(BlockHeader block, VotingPower signed, VotingPower total) {
        return " (" + instant(block.time()) + "), finalized by voting power " + signed + " of " + total;
    }

    public static ObjectNode members(Outcome.Proven proven, ModuleSchemas schemas) {
        ObjectNode out = JsonNodeFactory.instance.objectNode();
        if (proven.claim() instanceof Receipt.Entry entry) {
            out.put("kind", entry.kind()).put("name", entry.name());
            out.put("present", entry.value().isPresent());
            entry.value()
                    .ifPresent(value ->
                            describe(entry.kind(), value, proven.under().time(), out));
            decoded(entry, schemas)
                    .ifPresentOrElse(
                            json -> out.set("value", json),
                            () -> entry.value()
                                    .filter(value -> entry.kind().contains("/"))
                                    .ifPresent(value ->
                                            out.put("entry", HexFormat.of().formatHex(value))));
            return out;
        }
        if (proven.claim() instanceof Receipt.Entries several) {
            return out.put("kind", "entries").put("count", several.entries().size());
        }
        if (proven.claim() instanceof Receipt.Unexecuted unexecuted) {
            return out.put("kind", "transaction")
                    .put("name", unexecuted.id().toString())
                    .put("absentIfExpiryMillis", unexecuted.expiry().millis());
        }
        Receipt.Execution execution = (Receipt.Execution) proven.claim();
        TransactionResult outcome = execution.result();
        out.put("kind", "transaction").put("name", outcome.transaction().toString());
        out.put("ok", outcome instanceof TransactionResult.Ok);
        if (outcome instanceof TransactionResult.Failed failed) {
            out.put("code", failed.code()).put("message", schemas.message(failed));
        } else if (outcome instanceof TransactionResult.Ok ok) {
            out.putArray("results")
                    .addAll(ok.results().stream()
                            .map(result -> ProtoJson.ofResult(schemas, result))
                            .toList());
            new CallDecoder(schemas).caveat(ok).ifPresent(caveat -> out.set("caveat", Json.of(caveat)));
        }
        execution.content().ifPresent(content -> {
            out.put("sender", content.sender().toHex());
            out.putArray("calls").addAll(calls(content, outcome, schemas));
        });
        return out;
    }

    /**
     * The calls of a transaction as {@code tx.inspect} gives them, with {@code name}, {@code call} and {@code result}.
     * Each well-formed one also has the {@code module} that the sender named, even if no schema describes it.
     */
    public static List<ObjectNode> calls(Transaction content, TransactionResult outcome, ModuleSchemas schemas) {
        List<ObjectNode> calls = new ArrayList<>();
        for (DecodedCall decoded : new CallDecoder(schemas).decode(content, outcome)) {
            ObjectNode call = Json.of(decoded).without("meaning");
            moduleOf(content.operations().get(calls.size())).ifPresent(module -> call.put("module", module));
            calls.add(call);
        }
        return calls;
    }

    private static Optional<String> moduleOf(byte[] operation) {
        try {
            return Optional.of(Operation.envelope(operation).getModule());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Whether the receipt proves an entry of a table that these schemas cannot decode, so that it is shown in hex. */
    public static boolean isUndecoded(Outcome.Proven proven, ModuleSchemas schemas) {
        return proven.claim() instanceof Receipt.Entry entry
                && entry.kind().contains("/")
                && entry.value().isPresent()
                && decoded(entry, schemas).isEmpty();
    }

    private static void describe(String kind, byte[] value, BlockTime time, ObjectNode out) {
        try {
            ReceiptEntries.OF_APPLICATIONS.forEach(kinds -> kinds.addFields(kind, value, time, out));
            if (kind.equals(ReceiptEntries.KEY)) {
                StoredValue stored = StoredValue.fromBytes(value);
                out.put("valueHex", stored.value().toString())
                        .put("owner", stored.owner().toHex());
            }
        } catch (IllegalArgumentException e) {
            // The entry is proven, but this program does not know its format.
            out.put("entry", HexFormat.of().formatHex(value));
        }
    }

    private static String claim(Outcome.Proven proven, ModuleSchemas schemas) {
        Receipt.Claim claim = proven.claim();
        if (claim instanceof Receipt.Entry entry) {
            return entry.value()
                    .map(value -> decoded(entry, schemas)
                            .map(json -> entry.kind() + " " + Quoted.of(entry.name()) + " is " + Json.printable(json))
                            .orElseGet(() -> present(entry, value, proven)))
                    .orElseGet(() -> "there is no " + entry.kind() + " " + Quoted.of(entry.name()));
        }
        if (claim instanceof Receipt.Entries several) {
            int count = several.entries().size();
            return ReceiptEntries.OF_APPLICATIONS.stream()
                    .flatMap(kinds -> kinds.describeAll(several).stream())
                    .findFirst()
                    .orElse(count + (count == 1 ? " entry" : " entries") + " of the state");
        }
        if (claim instanceof Receipt.Unexecuted unexecuted) {
            // The receipt does not prove the expiry, so the statement depends on it.
            return "transaction " + unexecuted.id() + ", if its expiry is " + instant(unexecuted.expiry())
                    + ", was not executed and never will be";
        }
        TransactionResult outcome = ((Receipt.Execution) claim).result();
        if (outcome instanceof TransactionResult.Failed failed) {
            return "transaction " + failed.transaction() + " failed with " + failed.code() + " (operation "
                    + failed.operation() + ": " + Quoted.of(schemas.message(failed)) + ")";
        }
        return "transaction " + outcome.transaction() + " was executed"
                + new CallDecoder(schemas)
                        .caveat(outcome)
                        .map(caveat -> ": " + caveat.outcome())
                        .orElse(" and succeeded");
    }

    private static Instant instant(BlockTime time) {
        return Instant.ofEpochMilli(time.millis());
    }

    private static String present(Receipt.Entry entry, byte[] value, Outcome.Proven proven) {
        String name = entry.kind() + " " + Quoted.of(entry.name());
        try {
            if (entry.kind().equals(ReceiptEntries.KEY)) {
                return name + " " + stored(StoredValue.fromBytes(value));
            }
            for (EntryKinds kinds : ReceiptEntries.OF_APPLICATIONS) {
                Optional<String> description = kinds.describe(proven);
                if (description.isPresent()) {
                    return name + " " + description.get();
                }
            }
            return name + " has the entry " + HexFormat.of().formatHex(value) + " (no known schema describes it)";
        } catch (IllegalArgumentException e) {
            // The entry is proven, but this program does not know its format.
            return name + " has the entry " + HexFormat.of().formatHex(value);
        }
    }

    private static String stored(StoredValue stored) {
        return "has the value " + Quoted.of(stored.value().toBytes()) + ", written by " + stored.owner();
    }

    private static Optional<JsonNode> decoded(Receipt.Entry entry, ModuleSchemas schemas) {
        return schemas.table(entry.kind())
                .flatMap(table -> entry.value().flatMap(value -> ProtoJson.of(table.prototype(), value)));
    }
}
