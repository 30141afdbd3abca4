package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.quorate.api.json.Json;
import io.quorate.apps.log.client.AboutLog;
import io.quorate.apps.log.client.EntryCipher;
import io.quorate.apps.log.secrets.GenerationSecret;
import io.quorate.apps.log.secrets.ReaderSecret;
import io.quorate.crypto.encryption.AesGcm;
import io.quorate.crypto.encryption.Hkdf;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.log.Envelope;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.PrivacyCalls;
import io.quorate.modules.proto.LogProto;
import io.quorate.modules.proto.LogV3Proto.Batch;
import io.quorate.modules.proto.LogV3Proto.Content;
import io.quorate.modules.proto.LogV3Proto.NewEntry;
import io.quorate.modules.proto.LogV3Proto.Numbering;
import io.quorate.modules.proto.LogV3Proto.SharePrivate;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Receipt;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** private-logs.md: disclosures. The chain cannot check a wrap, so these are zeros. */
final class PrivateLogVectors {
    private static final String LOG = "alice/+orders";
    private static final Signer ALICE = DevelopmentKeys.ALICE.operator().signer();
    private static final ReaderSecret KEY =
            new ReaderSecret(DevelopmentKeys.ALICE.key(KeyPurpose.READER).seed());
    private static final GenerationSecret SECRET =
            new GenerationSecret(LOG, 1, Sha256.hash().toBytes());

    private final VectorFiles out;
    private final VectorChain chain;
    private final List<NewEntry> plain = List.of(
            entry("one", "a")
                    .setId("first")
                    .addHeaders(LogProto.Header.newBuilder().setName("type").setValue(ByteString.fromHex("00ff")))
                    .build(),
            entry("", "").build(),
            entry("three", "a").build());

    PrivateLogVectors(VectorFiles out) {
        this.out = out;
        this.chain = new VectorChain(out, "log-v3-defaults", out.genesis("log-v3-defaults"));
    }

    /** The log has three good entries, of which a temporary producer has appended the third, and then four that no opening opens. */
    void generate() {
        chain.send(
                ALICE,
                PrivacyCalls.publishKey(KEY.publicKey(), false),
                PrivacyCalls.share(SharePrivate.newBuilder()
                        .setTerms(LogCalls.terms(LOG, List.of(), Duration.ofDays(1), false))
                        .setGeneration(1)
                        .setCheck(SECRET.check())
                        .addWraps(SECRET.wrap("alice", KEY.publicKey()).toBuilder()
                                .setSealed(ByteString.copyFrom(new byte[1_168])))
                        .build()));
        Batch.Builder numbered = batch(sealed(3))
                .setNumbering(Numbering.newBuilder()
                        .setProducer("auto:1735732800:AAAAAAAAAAAAAAAA")
                        .setLast(1));
        chain.send(ALICE, BatchCalls.batch(batch(sealed(1), sealed(2)).build()), BatchCalls.batch(numbered.build()));
        ByteString good = envelope(
                4,
                "alice",
                Content.newBuilder()
                        .setData(ByteString.copyFromUtf8("four"))
                        .build()
                        .toByteArray());
        chain.send(
                ALICE,
                BatchCalls.batch(batch(
                                stored(good.concat(ByteString.fromHex("00"))),
                                stored(envelope(5, "bob", new byte[0])),
                                stored(envelope(6, "alice", HexFormat.of().parseHex("0a00"))),
                                stored(withOtherCommitment(7)))
                        .build()),
                LogCalls.append("alice/plain", Bytes.of(good.toByteArray())));
        proven("nothing is disclosed", receipt(LOG, 1, 3), 1, false, false, false);
        proven("one entry with an id, a key and a header", opened(1, true), 1, true);
        proven("an empty entry, and one of a temporary producer", opened(2, true, true), 2, true, true);
        proven("one of three entries", opened(1, false, true, false), 1, false, true, false);
        proven("an unreadable entry after a good one", opened(3, true, false), 3, true, false);
        selection();
        refusals();
        Receipt whole = opened(1, true, true, true, false, false, false, false);
        ObjectNode export = out.add("exports", "private: a disclosed log")
                .put("genesis", chain.name)
                .put("log", LOG)
                .put("verdict", "proven")
                .put("exportHex", VectorFiles.hex(LogV2Vectors.file(whole)))
                .put("block", TrustedBlock.of(whole.proven()).toString())
                .put("range", LOG + " 1 7");
        LogVectors.addEntries(whole, export.putArray("entries"));
        addTexts(export, 1, true, true, true, false, false, false, false);
    }

    private void selection() {
        Bytes tag = Bytes.of(SECRET.tagOf(ByteString.copyFromUtf8("a")).toByteArray());
        Receipt both = LogVectors.edited(
                chain.ledger.receipt(new AboutLog(LOG, Optional.empty(), 9, Optional.of(tag), false)::claim), claim -> {
                    claim.getRunsBuilder(0).addOpenings(opening(1));
                    claim.getRunsBuilder(1).addOpenings(opening(3));
                });
        ObjectNode vector = chain.proven("private: the entries with the key a", both, Optional.empty())
                .put("selection", LOG + " 1 7");
        LogVectors.addEntries(both, vector.putArray("entries"));
        vector.putArray("texts").add(text(1)).add(text(3));
    }

    private void refusals() {
        refused("the opening of another entry", Check.OPENING, receipt(LOG, 1, 1), opening(2));
        refused("a changed ciphertext", Check.OPENING, receipt(LOG, 4, 1), opening(4));
        refused("the envelope of another member", Check.OPENING, receipt(LOG, 5, 1), opening(5));
        refused("a plain text that is not canonical", Check.OPENING, receipt(LOG, 6, 1), opening(6));
        refused("a ciphertext that decrypts, with another commitment", Check.OPENING, receipt(LOG, 7, 1), opening(7));
        refused("an opening in a log that is not private", Check.OPENING, receipt("alice/plain", 1, 1), opening(4));
        refused("too few openings", Check.FORM, receipt(LOG, 1, 2), opening(1));
        refused("too many openings", Check.FORM, receipt(LOG, 1, 1), opening(1), ByteString.EMPTY);
        refused("a short opening", Check.FORM, receipt(LOG, 1, 1), opening(1).substring(1));
        refused("a long opening", Check.FORM, receipt(LOG, 1, 1), opening(1).concat(ByteString.fromHex("00")));
    }

    private static NewEntry.Builder entry(String data, String key) {
        return NewEntry.newBuilder().setData(ByteString.copyFromUtf8(data)).setEntryKey(ByteString.copyFromUtf8(key));
    }

    private static byte[] salt(int index) {
        return Arrays.copyOf(new byte[] {(byte) index}, Envelope.SALT_BYTES);
    }

    private static ByteString opening(int index) {
        return ByteString.copyFrom(SECRET.opening("alice", salt(index)));
    }

    private NewEntry sealed(int index) {
        return SECRET.seal("alice", KEY, plain.get(index - 1), salt(index));
    }

    private static ByteString envelope(int index, String member, byte[] content) {
        return new EntryCipher(LOG, member, opening(index).toByteArray()).seal(1, salt(index), new byte[0], content);
    }

    private static ByteString withOtherCommitment(int index) {
        byte[] head = Envelope.headOf(1, salt(index), new byte[Envelope.COMMITMENT_BYTES], new byte[0]);
        byte[] key = Hkdf.expand(opening(index).toByteArray(), 32, "quorate.log.seal.v1".getBytes(UTF_8));
        byte[] associated = ByteString.copyFrom(head)
                .concat(ByteString.copyFromUtf8(LOG + "/alice"))
                .toByteArray();
        return ByteString.copyFrom(head)
                .concat(ByteString.copyFrom(
                        AesGcm.encrypt(key, new byte[AesGcm.NONCE_BYTES], associated, new byte[0])));
    }

    private static NewEntry stored(ByteString envelope) {
        return NewEntry.newBuilder().setData(envelope).build();
    }

    private static Batch.Builder batch(NewEntry... entries) {
        return Batch.newBuilder().setLog(LOG).setGeneration(1).addAllEntries(List.of(entries));
    }

    private Receipt receipt(String log, long from, int limit) {
        return chain.ledger.receipt(new AboutLog(log, from, limit)::claim);
    }

    private Receipt opened(int from, boolean... disclosed) {
        return LogVectors.edited(
                receipt(LOG, from, disclosed.length),
                claim -> IntStream.range(0, disclosed.length)
                        .forEach(at -> claim.getRunsBuilder(0)
                                .addOpenings(disclosed[at] ? opening(from + at) : ByteString.EMPTY)));
    }

    private void proven(String title, Receipt receipt, int from, boolean... disclosed) {
        ObjectNode vector =
                chain.proven("private: " + title, receipt, Optional.empty()).put("range", LOG + " 1 7");
        LogVectors.addEntries(receipt, vector.putArray("entries"));
        addTexts(vector, from, disclosed);
    }

    private void addTexts(ObjectNode vector, int from, boolean... disclosed) {
        ArrayNode texts = vector.putArray("texts");
        IntStream.range(0, disclosed.length)
                .forEach(at -> texts.add(disclosed[at] ? text(from + at) : texts.nullNode()));
    }

    private JsonNode text(int index) {
        NewEntry entry = plain.get(index - 1);
        ObjectNode text = Json.object()
                .put("data", VectorFiles.hex(entry.getData().toByteArray()))
                .put("key", VectorFiles.hex(entry.getEntryKey().toByteArray()));
        ArrayNode headers = text.putArray("headers");
        entry.getHeadersList()
                .forEach(header -> headers.add(header.getName() + "="
                        + VectorFiles.hex(header.getValue().toByteArray())));
        return text;
    }

    private void refused(String title, Check check, Receipt receipt, ByteString... openings) {
        chain.refused(
                "private: " + title,
                check,
                receipt,
                wire -> wire.getEntriesBuilder().getRunsBuilder(0).addAllOpenings(List.of(openings)));
    }
}
