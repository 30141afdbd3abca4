package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.apps.log.client.AboutLog;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.proto.LogProto;
import io.quorate.modules.proto.LogV3Proto.Batch;
import io.quorate.modules.proto.LogV3Proto.NewEntry;
import io.quorate.modules.proto.LogV3Proto.Numbering;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.codec.wire.Wire;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** log.md: version 3, its trees, selections, and exports of a part. */
final class LogV3Vectors {
    private static final String ORDERS = "alice/orders";
    private static final String OTHER = "alice/other";
    private static final String TEMPORARY = "auto:1735732800:AAAAAAAAAAAAAAAA";
    private static final ByteString SESSION = ByteString.copyFromUtf8("0123456789abcdef");
    private static final ByteString UNKNOWN_FIELD = ByteString.fromHex("7801");
    private static final Signer ALICE = DevelopmentKeys.ALICE.operator().signer();

    private final VectorFiles out;
    private final VectorChain chain;

    LogV3Vectors(VectorFiles out) {
        this.out = out;
        ObjectNode file = GenesisFormat.tree(
                LedgerChain.specification(SignatureSchemes.ed25519(), DevelopmentKeys.ALICE, DevelopmentKeys.BOB));
        file.putArray("modules").addObject().put("name", "log").put("version", 3);
        out.genesis("log-v3-defaults", file);
        file = file.deepCopy();
        file.withObject("/modules/0").put("version", 2);
        chain = new VectorChain(
                out, "log-v3", GenesisFormat.parse(file.toString().getBytes(UTF_8), "log-v3"));
    }

    /** The log has 2 entries of version 2, 1 with an id, 3 of a named producer, and 31 of a temporary one. */
    void generate() {
        chain.send(ALICE, LogCalls.append(ORDERS, Bytes.ofText("old")), LogCalls.append(ORDERS, Bytes.ofText("older")));
        chain.ledger.upgrade("log", 3);
        NewEntry labelled = entry("one", "a")
                .setId("i".repeat(256))
                .addHeaders(header("type", ByteString.copyFromUtf8("placed")))
                .addHeaders(header("type", ByteString.fromHex("00ff")))
                .build();
        Operation append = BatchCalls.append(ORDERS, labelled, Optional.empty(), Optional.empty());
        chain.send(ALICE, append);
        range("the only leaf, with a long id, a key and headers", receipt(ORDERS, 3, 9), " 1 3");
        Operation open = BatchCalls.openProducer(ORDERS, "shop", SESSION);
        Operation named = batch(
                ORDERS,
                Numbering.newBuilder().setProducer("shop").setSession(SESSION),
                List.of(
                        entry("two", "b").setGap(9).build(),
                        entry("three", "a").build(),
                        entry("four", "a").setGap(1).build()));
        new EncodingVectors(out)
                .valid(
                        "log 3: open the producer shop of alice/orders, and append two, three and four with the numbers 10, 11 and 13",
                        chain,
                        open,
                        named);
        Transaction sent = chain.transaction(ALICE, open, named);
        chain.ledger.block(sent);
        chain.proven("log 3: content: a producer is opened, and appends", chain.ledger.receiptWithContent(sent));
        List<NewEntry> many = IntStream.rangeClosed(1, 31)
                .mapToObj(number ->
                        entry("n" + number, number % 10 == 0 ? "a" : "").build())
                .toList();
        chain.send(
                ALICE,
                batch(ORDERS, Numbering.newBuilder().setProducer(TEMPORARY), many),
                batch(OTHER, Numbering.newBuilder().setProducer(TEMPORARY), many.subList(0, 2)));
        ranges();
        brokenLinks(receipt(ORDERS, 4, 3));
        forged();
        exports();
        chain.send(ALICE, LogCalls.trim(ORDERS, 22));
        range("after a trim", receipt(ORDERS, 22, 2), " 22 37");
        proven("a trimmed log", 22, 37, receipt(ORDERS, 22, 99));
    }

    private void ranges() {
        range("entries from before the tree", receipt(ORDERS, 1, 9), " 1 37");
        range("the first leaf", receipt(ORDERS, 3, 1), " 1 37");
        range("entries of two producers", receipt(ORDERS, 4, 5), " 1 37");
        range("the last leaf", receipt(ORDERS, 37, 9), " 1 37");
        range("beyond the end", receipt(ORDERS, 38, 9), " 1 37");
        range("a key of one entry", ofKey("b"), " 1 37");
        range("a key of no entry", ofKey("c"), " 1 37");
        Receipt selection = ofKey("a");
        LogVectors.addEntries(
                selection,
                chain.proven("log 3: the entries with the key a", selection, Optional.empty())
                        .put("selection", ORDERS + " 1 37")
                        .putArray("entries"));
        chain.proven(
                "log 3: no selection: runs in the wrong order",
                LogVectors.edited(
                        selection, claim -> claim.addRuns(claim.getRuns(0)).removeRuns(0)));
        chain.proven(
                "log 3: no selection: a run twice",
                LogVectors.edited(selection, claim -> claim.addRuns(0, claim.getRuns(0))));
        chain.proven(
                "log 3: no selection: a run and a second entry",
                LogVectors.edited(receipt(ORDERS, 1, 2), claim -> claim.addRuns(run(selection))));
    }

    private void brokenLinks(Receipt honest) {
        Wire.Run run = run(honest);
        ByteString altered = LogTables.ENTRIES.decode(run.getValues(2).toByteArray()).toBuilder()
                .clearEntryKey()
                .build()
                .toByteString();
        refused("an altered last entry", Check.LINKS, honest, edit -> edit.setValues(2, altered));
        refused("an altered first entry", Check.LINKS, honest, edit -> edit.setValues(0, altered));
        refused(
                "a dropped entry",
                Check.LINKS,
                honest,
                edit -> edit.clearValues().addValues(run.getValues(0)).addValues(run.getValues(2)));
        refused(
                "the last entry dropped",
                Check.LINKS,
                honest,
                edit -> edit.clearValues().addValues(run.getValues(0)));
        refused(
                "a last entry that is not canonical",
                Check.LINKS,
                honest,
                edit -> edit.setValues(2, run.getValues(2).concat(UNKNOWN_FIELD)));
        refused("an altered sibling", Check.LINKS, honest, edit -> edit.setSiblings(0, run.getSiblings(1)));
        refused("a further sibling", Check.LINKS, honest, edit -> edit.addSiblings(run.getSiblings(0)));
        refused("no siblings", Check.LINKS, honest, Wire.Run.Builder::clearSiblings);
        refused(
                "the run of another log",
                Check.LINKS,
                honest,
                edit -> edit.clear().mergeFrom(run(receipt(OTHER, 1, 2))));
        refused("no values", Check.FORM, honest, Wire.Run.Builder::clearValues);
        refused("a short sibling", Check.FORM, honest, edit -> edit.setSiblings(0, SESSION));
        refused(
                "64 siblings",
                Check.FORM,
                honest,
                edit -> edit.clearSiblings().addAllSiblings(Collections.nCopies(64, run.getSiblings(0))));
        chain.refused(
                "log 3: 8,193 values in two runs",
                Check.FORM,
                honest,
                wire -> wire.getEntriesBuilder()
                        .addRunsBuilder()
                        .addAllValues(Collections.nCopies(8_190, ByteString.EMPTY)));
        chain.refused(
                "log 3: a run of an absent log",
                Check.LINKS,
                receipt("bob/none", 1, 1),
                wire -> wire.getEntriesBuilder().addRuns(run));
    }

    private void forged() {
        Receipt bounds = receipt(OTHER, 3, 1);
        Wire.Run run = run(receipt(OTHER, 1, 2));
        Map<String, UnaryOperator<LogProto.Log>> rows = new LinkedHashMap<>();
        rows.put("a row without a tree", row -> row.toBuilder().clearTree().build());
        rows.put(
                "a tree that begins at index 0",
                row -> row.toBuilder()
                        .setTree(row.getTree().toBuilder().setFirst(0))
                        .build());
        rows.put(
                "a tree that begins after the entry",
                row -> row.toBuilder()
                        .setNewest(4)
                        .setTree(row.getTree().toBuilder().setFirst(3))
                        .build());
        rows.put(
                "a log that ends before the entry",
                row -> row.toBuilder().setNewest(1).build());
        rows.put(
                "a log with the highest index",
                row -> row.toBuilder().setNewest(Long.MAX_VALUE).build());
        rows.forEach((title, edit) -> chain.refused(
                "forged: log 3: " + title,
                Check.LINKS,
                new ForgedState(chain.ledger.genesis, bounds)
                        .edit(LogTables.LOGS, OTHER, edit)
                        .receipt(),
                wire -> wire.getEntriesBuilder().addRuns(run)));
    }

    private void exports() {
        Receipt old = receipt(ORDERS, 1, 9);
        Receipt middle = receipt(ORDERS, 3, 4);
        proven("entries of two versions", 1, 37, old, receipt(ORDERS, 3, 99));
        proven("a part", 3, 6, middle).put("from", 3).put("to", 6);
        proven("a part that is larger than the demanded one", 3, 6, middle)
                .put("from", 4)
                .put("to", 5);
        proven("the beginning", 1, 6, old, middle).put("to", 6);
        proven("the end", 36, 37, receipt(ORDERS, 36, 9)).put("from", 36);
        refusedExport("a part in place of the whole", middle);
        refusedExport("a part without the end that is not named", middle).put("from", 3);
        refusedExport("a part without the beginning that is not named", middle).put("to", 6);
        refusedExport("a part that begins too late", middle).put("from", 2).put("to", 6);
        refusedExport("a part that ends too early", middle).put("from", 3).put("to", 7);
        refusedExport("a selection", ofKey("a")).put("from", 3).put("to", 3);
    }

    private static NewEntry.Builder entry(String data, String key) {
        return NewEntry.newBuilder().setData(ByteString.copyFromUtf8(data)).setEntryKey(ByteString.copyFromUtf8(key));
    }

    private static LogProto.Header header(String name, ByteString value) {
        return LogProto.Header.newBuilder().setName(name).setValue(value).build();
    }

    private static Operation batch(String log, Numbering.Builder numbering, List<NewEntry> entries) {
        return BatchCalls.batch(BatchCalls.divide(
                        Batch.newBuilder().setLog(log).setNumbering(numbering).build(), entries, ALICE.publicKey())
                .getFirst());
    }

    private Receipt receipt(String log, long from, int limit) {
        return chain.ledger.receipt(new AboutLog(log, from, limit)::claim);
    }

    private Receipt ofKey(String key) {
        return chain.ledger.receipt(
                new AboutLog(ORDERS, Optional.empty(), 99, Optional.of(Bytes.ofText(key)), false)::claim);
    }

    private static Wire.Run run(Receipt receipt) {
        return Encoding.decode(Wire.Receipt.getDefaultInstance(), StoredForms.encode(receipt))
                .getEntries()
                .getRuns(0);
    }

    private void range(String title, Receipt receipt, String bounds) {
        LogVectors.range(chain, "log 3: " + title, receipt, ORDERS + bounds);
    }

    private void refused(String title, Check check, Receipt receipt, Consumer<Wire.Run.Builder> edit) {
        chain.refused(
                "log 3: " + title,
                check,
                receipt,
                wire -> edit.accept(wire.getEntriesBuilder().getRunsBuilder(0)));
    }

    private ObjectNode proven(String title, long first, long last, Receipt... receipts) {
        ObjectNode vector = export(title, "proven", receipts)
                .put("block", TrustedBlock.of(receipts[0].proven()).toString())
                .put("range", ORDERS + " " + first + " " + last);
        ArrayNode entries = vector.putArray("entries");
        Stream.of(receipts).forEach(receipt -> LogVectors.addEntries(receipt, entries));
        return vector;
    }

    private ObjectNode refusedExport(String title, Receipt receipt) {
        return export(title, "refused", receipt).put("check", "export");
    }

    private ObjectNode export(String title, String verdict, Receipt... receipts) {
        return out.add("exports", "log 3: " + title)
                .put("genesis", chain.name)
                .put("log", ORDERS)
                .put("verdict", verdict)
                .put("exportHex", VectorFiles.hex(LogV2Vectors.file(receipts)));
    }
}
