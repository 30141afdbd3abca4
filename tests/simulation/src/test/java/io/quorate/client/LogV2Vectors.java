package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.receipt.ReceiptEntries;
import io.quorate.apps.log.client.AboutLog;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** log.md: version 2, and exports. */
final class LogV2Vectors {
    private static final String ORDERS = "alice/orders";
    private static final String BRIEF = "@brief";
    private static final String LINE = "quorate log export 1\n";
    private static final Signer ALICE = DevelopmentKeys.ALICE.operator().signer();
    private static final Signer BOB = DevelopmentKeys.BOB.operator().signer();

    private final VectorFiles out;
    private final VectorChain chain;

    LogV2Vectors(VectorFiles out) {
        this.out = out;
        ObjectNode file = GenesisFormat.tree(
                LedgerChain.specification(SignatureSchemes.ed25519(), DevelopmentKeys.ALICE, DevelopmentKeys.BOB));
        ObjectNode settings = file.putArray("modules")
                .addObject()
                .put("name", "log")
                .put("version", 2)
                .putObject("settings");
        settings.putArray("shared")
                .addObject()
                .put("name", BRIEF)
                .put("retentionMillis", 1)
                .putArray("members")
                .add("alice");
        settings.putArray("expiring").add(BRIEF);
        chain = new VectorChain(
                out, "log-v2", GenesisFormat.parse(file.toString().getBytes(UTF_8), "log-v2"));
    }

    void generate() {
        Operation share = LogCalls.share(ORDERS, List.of("bob"), Duration.ofDays(90), true);
        Operation underTerms =
                LogCalls.append(ORDERS, Bytes.ofText("two"), Optional.of("two"), Optional.empty(), Optional.of(1L));
        new EncodingVectors(out)
                .valid(
                        "log 2: share alice/orders with bob for 90 days with expiry, and append two with id two and if_revision 1",
                        chain,
                        share,
                        underTerms);
        Transaction sharing = chain.transaction(ALICE, share);
        chain.ledger.block(sharing);
        chain.proven("log 2: content: a share", chain.ledger.receiptWithContent(sharing));
        LogVectors.range(chain, "log 2: a log with terms and no entries", receipt(ORDERS, 1, 9), ORDERS + " 1 0");
        proven("a log without entries", ORDERS + " 1 0", receipt(ORDERS, 1, 9));

        chain.send(ALICE, append(ORDERS, "one"), append(BRIEF, "gone"));
        chain.send(BOB, underTerms);
        chain.send(ALICE, append(ORDERS, "three"), append(BRIEF, "kept"));
        LogVectors.range(chain, "log 2: the entries of the owner and a writer", receipt(ORDERS, 1, 9), ORDERS + " 1 3");
        LogVectors.range(chain, "log 2: after an expiry", receipt(BRIEF, 2, 9), BRIEF + " 2 2");
        chain.proven("log 2: the terms", row("log/terms", ORDERS));
        chain.proven("log 2: an id", row("log/ids", ORDERS + "/bob/two"));
        chain.proven("log 2: an id that another member has not used", row("log/ids", ORDERS + "/alice/two"));
        chain.proven("log 2: the id of an expired entry", row("log/ids", BRIEF + "/alice/gone"));
        exports();
    }

    private void exports() {
        Receipt first = receipt(ORDERS, 1, 2);
        Receipt third = receipt(ORDERS, 3, 1);
        byte[] whole = file(first, third);
        proven("one receipt", ORDERS + " 1 3", receipt(ORDERS, 1, 9));
        proven("two receipts", ORDERS + " 1 3", first, third);
        proven("a last receipt without entries", ORDERS + " 1 3", first, third, receipt(ORDERS, 4, 1));
        proven("a log whose first entry has expired", BRIEF + " 2 2", receipt(BRIEF, 2, 9));
        refused("the beginning is missing", "export", file(third));
        refused("the end is missing", "export", file(first));
        refused("an entry is missing", "export", file(receipt(ORDERS, 1, 1), third));
        refused("an entry is there twice", "export", file(first, receipt(ORDERS, 2, 2)));
        refused("only the log's bounds", "export", file(receipt(ORDERS, 4, 1)));
        refused("the end is of another log", "export", file(receipt(ORDERS, 1, 1), receipt(BRIEF, 2, 1), third));
        refused("a receipt is no range", "export", file(first, row("log/terms", ORDERS), third));
        refused("no receipt", "export", file());
        refused("cut off in a receipt", "export", Arrays.copyOf(whole, whole.length - 1));
        refused("cut off in a length", "export", Arrays.copyOf(whole, whole.length + 3));
        refused("a receipt of no bytes", Check.FORM.id(), Arrays.copyOf(whole, whole.length + 4));
        refused(
                "a length of 4 GiB",
                "export",
                ByteBuffer.wrap(whole.clone()).putInt(LINE.length(), -1).array());
        refused(
                "another version",
                "export",
                ByteBuffer.wrap(whole.clone())
                        .put(LINE.length() - 2, (byte) '2')
                        .array());
        refused(
                "an altered entry",
                Check.LINKS.id(),
                file(
                        StoredForms.receipt(VectorChain.edited(
                                first, wire -> wire.getEntriesBuilder().setPredecessors(0, ByteString.EMPTY))),
                        third));
        Entry unlinked = Entry.newBuilder()
                .setIndex(3)
                .setPreviousHash(ByteString.copyFrom(new byte[32]))
                .build();
        refused(
                "forged: the end is of another history",
                "export",
                file(
                        first,
                        new ForgedState(chain.ledger.genesis, receipt(ORDERS, 4, 1))
                                .put(LogTables.ENTRIES, LogTables.entryKey(ORDERS, 3), unlinked)
                                .receipt()));

        chain.send(ALICE, append(ORDERS, "four"));
        proven("a later block adds an entry", ORDERS + " 1 4", first, receipt(ORDERS, 3, 9));
        proven("all entries have expired", BRIEF + " 3 2", receipt(BRIEF, 3, 9));
    }

    private static Operation append(String log, String text) {
        return LogCalls.append(log, Bytes.ofText(text), Optional.of(text), Optional.empty());
    }

    private Receipt receipt(String log, long from, int limit) {
        return chain.ledger.receipt(new AboutLog(log, from, limit)::claim);
    }

    private Receipt row(String table, String key) {
        return chain.ledger.receipt(state -> new ReceiptEntries().claim(table, key, state));
    }

    static byte[] file(Receipt... receipts) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.writeBytes(LINE.getBytes(UTF_8));
        for (Receipt receipt : receipts) {
            byte[] encoded = StoredForms.encode(receipt);
            file.writeBytes(
                    ByteBuffer.allocate(Integer.BYTES).putInt(encoded.length).array());
            file.writeBytes(encoded);
        }
        return file.toByteArray();
    }

    private void proven(String title, String range, Receipt... receipts) {
        ArrayNode entries = add(title, "proven", range.substring(0, range.indexOf(' ')), file(receipts))
                .put("block", TrustedBlock.of(receipts[0].proven()).toString())
                .put("range", range)
                .putArray("entries");
        Stream.of(receipts).forEach(receipt -> LogVectors.addEntries(receipt, entries));
    }

    private void refused(String title, String check, byte[] file) {
        add(title, "refused", ORDERS, file).put("check", check);
    }

    private ObjectNode add(String title, String verdict, String log, byte[] file) {
        return out.add("exports", title)
                .put("genesis", chain.name)
                .put("log", log)
                .put("verdict", verdict)
                .put("exportHex", VectorFiles.hex(file));
    }
}
