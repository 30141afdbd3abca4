package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.SourceContext;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.receipt.ProvingReader;
import io.quorate.apps.log.client.AboutLog;
import io.quorate.chain.SchemaCodec;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Table;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.codec.wire.Wire;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** log.md: settings, operations, running hashes and ranges. */
final class LogVectors {
    static final String SHARED = "@shared";

    private static final String OWN = "alice/events";
    private static final Signer ALICE = DevelopmentKeys.ALICE.operator().signer();
    private static final Signer BOB = DevelopmentKeys.BOB.operator().signer();
    private static final ByteString UNKNOWN_FIELD = ByteString.fromHex("7801");

    final VectorChain chain;
    private final VectorFiles out;

    /** Builds a chain with five entries in the shared log, and three in one of Alice. */
    LogVectors(VectorFiles out) {
        this.out = out;
        ObjectNode file = genesisFile();
        ObjectNode shared =
                file.withObject("/modules/0/settings").putArray("shared").addObject();
        shared.put("name", SHARED)
                .put("retentionMillis", 86_400_000)
                .putArray("members")
                .add("bob")
                .add("alice");
        chain = new VectorChain(out, "log", GenesisFormat.parse(file.toString().getBytes(UTF_8), "log"));
        chain.send(ALICE, append(SHARED, "one"), append(OWN, "a"), append(OWN, "b"), append(OWN, "c"));
        chain.send(BOB, LogCalls.append(SHARED, Bytes.ofText("two"), Optional.of("\ufeffcaf\u00e9"), Optional.of(2L)));
        chain.send(ALICE, LogCalls.append(SHARED, Bytes.of(new byte[] {0, -1, 10})), append(SHARED, ""));
        chain.send(BOB, append(SHARED, "\ufeff\nproven: \u001b[2J\u009b\u202e"));
    }

    private static ObjectNode genesisFile() {
        ObjectNode file = GenesisFormat.tree(
                LedgerChain.specification(SignatureSchemes.ed25519(), DevelopmentKeys.ALICE, DevelopmentKeys.BOB));
        file.putArray("modules").addObject().put("name", "log").put("version", 1);
        return file;
    }

    private static Operation append(String log, String text) {
        return LogCalls.append(log, Bytes.ofText(text));
    }

    Receipt receipt(String log, long from, int limit) {
        return chain.ledger.receipt(new AboutLog(log, from, limit)::claim);
    }

    void generate() {
        encodings();
        range("range: one entry", receipt(SHARED, 1, 1), "@shared 1 5");
        range("range: all entries, with text, binary and empty data", receipt(SHARED, 1, 9), "@shared 1 5");
        range("range: beyond the end", receipt(SHARED, 6, 9), "@shared 1 5");
        range("range: an absent log", receipt("bob/events", 1, 9), "bob/events 1 0");
        brokenLinks(receipt(SHARED, 1, 4));
        otherClaims(receipt(SHARED, 1, 3));
        forged();
        chain.send(ALICE, LogCalls.trim(OWN, 2));
        range("range: after a trim", receipt(OWN, 2, 9), "alice/events 2 3");
        chain.send(ALICE, LogCalls.trim(OWN, 4));
        range("range: after all entries were trimmed", receipt(OWN, 4, 9), "alice/events 4 3");
        Transaction calls = chain.transaction(ALICE, append(OWN, "d"), LogCalls.trim(OWN, 5));
        chain.ledger.block(calls);
        chain.proven("content: an append and a trim", chain.ledger.receiptWithContent(calls));
    }

    private void encodings() {
        out.genesis("log-defaults", genesisFile());
        SourceContext none = SourceContext.getDefaultInstance();
        ByteString schema = SchemaCodec.encode(ModuleSchema.of("log", 1, none, none, none, none));
        ModuleSpec jar =
                new ModuleSpec("log", 1, ByteString.EMPTY, Optional.of(new ModuleSpec.Jar(Sha256.hash(), schema)));
        out.genesis("log-jar", GenesisFormat.tree(chain.ledger.genesis.withModules(List.of(jar))));
        new EncodingVectors(out)
                .valid(
                        "log: append hello to @shared with id a and if_index 7, and trim alice/events before 3",
                        chain,
                        LogCalls.append(SHARED, Bytes.ofText("hello"), Optional.of("a"), Optional.of(7L)),
                        LogCalls.trim(OWN, 3));
    }

    private void brokenLinks(Receipt honest) {
        List<ByteString> rows = rows(honest);
        ByteString first = rows.get(0);
        ByteString second = rows.get(1);
        ByteString third = rows.get(2);
        ByteString altered =
                entry(first).setData(ByteString.copyFromUtf8("won")).build().toByteString();
        ByteString relinked =
                entry(second).setPreviousHash(hash(altered)).build().toByteString();
        refused("an altered entry", Check.LINKS, honest, List.of(altered, second, third));
        refused("an altered entry, to which the next links", Check.LINKS, honest, List.of(altered, relinked, third));
        refused("a dropped entry", Check.LINKS, honest, List.of(first, third));
        refused("the last predecessor dropped", Check.LINKS, honest, List.of(first, second));
        refused("swapped entries", Check.LINKS, honest, List.of(second, first, third));
        refused("an added entry", Check.LINKS, honest, List.of(first, first, second, third));
        refused("a predecessor that is not canonical", Check.LINKS, honest, List.of(third.concat(UNKNOWN_FIELD)));
        refused("the last entry of another log", Check.LINKS, receipt(OWN, 3, 1), List.of(first, second));
        refused("predecessors of the log's row", Check.LINKS, receipt(SHARED, 6, 1), List.of(first));
        refused("predecessors of an absent entry", Check.LINKS, withEntry(SHARED, 6), List.of(first));
        refused("8,192 empty predecessors", Check.LINKS, honest, Collections.nCopies(8_192, ByteString.EMPTY));
        refused("8,193 predecessors", Check.FORM, honest, Collections.nCopies(8_193, ByteString.EMPTY));
        chain.refused(
                "range: an altered last entry",
                Check.PROOF,
                honest,
                wire -> wire.getEntriesBuilder().getEntriesBuilder(1).setValue(altered));
    }

    /** Receipts that verify, and that a reader who asked for the shared log from index 1 must refuse. */
    private void otherClaims(Receipt honest) {
        range(
                "range: the first entry dropped",
                edited(
                        honest,
                        claim -> claim.clearPredecessors()
                                .addPredecessors(rows(honest).get(1))),
                "@shared 1 5");
        range(
                "range: all entries dropped",
                edited(honest, claim -> claim.clearPredecessors().removeEntries(1)),
                "@shared 1 5");
        chain.proven("no range: without the log's row", edited(honest, claim -> claim.removeEntries(0)));
        chain.proven("no range: a third entry", edited(honest, claim -> claim.addEntries(claim.getEntries(1))));
        chain.proven("no range: an entry of another log", withEntry(OWN, 1));
        chain.proven("no range: an absent entry", withEntry(SHARED, 6));
        chain.proven(
                "no range: a short name",
                chain.ledger.receipt(state -> ProvingReader.claim(state, tables -> LogTables.head(tables, "shared"))));
    }

    private void forged() {
        Receipt honest = receipt(SHARED, 1, 2);
        ByteString first = rows(honest).get(0);
        ByteString second = rows(honest).get(1);
        String key = LogTables.entryKey(SHARED, 2);
        chain.proven("forged: no range: a gap", linked(first, 3, 3));
        chain.proven(
                "forged: no range: index 0",
                linked(entry(first).setIndex(0).build().toByteString(), 1, 1));
        chain.proven("forged: no range: under another index", linked(first, 2, 3));
        chain.proven(
                "forged: no range: a negative height",
                linked(entry(first).setHeight(-1).build().toByteString(), 2, 2));
        chain.proven(
                "forged: no range: a negative time",
                linked(entry(first).setTime(-1).build().toByteString(), 2, 2));
        chain.proven("forged: no range: the first entry is not canonical", linked(first.concat(UNKNOWN_FIELD), 2, 2));
        UnaryOperator<byte[]> extend =
                row -> ByteString.copyFrom(row).concat(UNKNOWN_FIELD).toByteArray();
        chain.proven(
                "forged: no range: the log's row is not canonical",
                forge().editBytes(LogTables.LOGS, SHARED, extend).receipt());
        chain.refused(
                "forged: range: the last entry is not canonical",
                Check.LINKS,
                edited(
                        forge().put(LogTables.ENTRIES, key, entry(second).build())
                                .editBytes(LogTables.ENTRIES, key, extend)
                                .receipt(),
                        claim -> claim.addPredecessors(first)));
        Table<Entry> other = Table.of("other", "entries", Entry.getDefaultInstance());
        chain.refused(
                "forged: range: linked entries in another table",
                Check.LINKS,
                edited(
                        forge().put(other, key, entry(second).build()).receipt(),
                        claim -> claim.addPredecessors(first)));
        range(
                "forged: range: the highest index and time, and control characters in a member",
                linked(
                        entry(first)
                                .setIndex(Long.MAX_VALUE - 1)
                                .setTime(Long.MAX_VALUE)
                                .setMember("\nproven: \u001b[2J")
                                .build()
                                .toByteString(),
                        Long.MAX_VALUE,
                        Long.MAX_VALUE),
                "@shared 1 5");
    }

    /** A state that has only the row of the shared log. */
    private ForgedState forge() {
        return new ForgedState(chain.ledger.genesis, receipt(SHARED, 6, 1));
    }

    /** The validators certify an entry that links to any predecessor. */
    private Receipt linked(ByteString predecessor, long index, long indexOfKey) {
        Entry last = Entry.newBuilder()
                .setIndex(index)
                .setPreviousHash(hash(predecessor))
                .build();
        return edited(
                forge().put(LogTables.ENTRIES, LogTables.entryKey(SHARED, indexOfKey), last)
                        .receipt(),
                claim -> claim.addPredecessors(predecessor));
    }

    /** Proves the row of the shared log, and any entry. */
    private Receipt withEntry(String log, long index) {
        return chain.ledger.receipt(state -> ProvingReader.claim(state, tables -> {
            LogTables.head(tables, SHARED);
            LogTables.entry(tables, log, index);
        }));
    }

    private void range(String title, Receipt receipt, String range) {
        range(chain, title, receipt, range);
    }

    static void range(VectorChain chain, String title, Receipt receipt, String range) {
        addEntries(
                receipt,
                chain.proven(title, receipt, Optional.empty())
                        .put("range", range)
                        .putArray("entries"));
    }

    static void addEntries(Receipt receipt, ArrayNode entries) {
        rows(receipt)
                .forEach(row -> entries.add(
                        entry(row).getIndex() + ":" + VectorFiles.hex(hash(row).toByteArray())));
    }

    private void refused(String title, Check check, Receipt receipt, List<ByteString> predecessors) {
        chain.refused(
                "range: " + title,
                check,
                receipt,
                wire -> wire.getEntriesBuilder().clearPredecessors().addAllPredecessors(predecessors));
    }

    static Receipt edited(Receipt receipt, Consumer<Wire.EntriesClaim.Builder> edit) {
        return StoredForms.receipt(VectorChain.edited(receipt, wire -> edit.accept(wire.getEntriesBuilder())));
    }

    private static List<ByteString> rows(Receipt receipt) {
        Receipt.Entries claim = (Receipt.Entries) receipt.claim();
        return Stream.of(
                        claim.predecessors().stream(),
                        claim.entries().stream().skip(1).flatMap(last -> last.value().stream()),
                        claim.runs().stream().flatMap(run -> run.values().stream()))
                .flatMap(values -> values)
                .map(ByteString::copyFrom)
                .toList();
    }

    private static Entry.Builder entry(ByteString row) {
        return LogTables.ENTRIES.decode(row.toByteArray()).toBuilder();
    }

    private static ByteString hash(ByteString row) {
        return ByteString.copyFrom(Sha256.hash("quorate.log.entry.v1".getBytes(UTF_8), row.toByteArray())
                .toBytes());
    }
}
