package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.receipt.ReceiptJson;
import io.quorate.chain.staking.StakingOperation;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.values.KvOperation;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.Pin;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A receipt may be reformatted, but one with a flipped bit is refused. */
class ReceiptJsonTest {
    /** A sweep flips every so-manyth bit. It is odd, so that all positions in a byte occur. The full tier flips all. */
    private static final int STRIDE = Integer.getInteger("receipt.stride", 37);

    private static final LedgerChain CHAIN = new LedgerChain();
    private static final OfflineVerifier VERIFIER = new OfflineVerifier(CHAIN.genesis);

    private static Receipt inclusion;
    private static Receipt exclusion;
    private static Receipt execution;
    private static Receipt failure;
    private static Receipt unexecuted;

    @BeforeAll
    static void aFewReceipts() {
        Signer alice = DevelopmentKeys.ALICE.operator().signer();
        Signer bob = DevelopmentKeys.BOB.operator().signer();
        Transaction good = CHAIN.transaction(
                alice, new KvOperation.PutValue("alice/farbe-\u00e4", Bytes.ofText("\"rot\"\n"), Optional.empty()));
        Transaction bad = CHAIN.transaction(bob, new KvOperation.DeleteValue("bob/farbe", Optional.empty()));
        CHAIN.block(good, bad);
        inclusion = CHAIN.receipt("key", "alice/farbe-\u00e4");
        exclusion = CHAIN.receipt("decision", "no such");
        execution = CHAIN.receipt(good.id());
        failure = CHAIN.receipt(bad.id());
        Transaction never = CHAIN.transaction(bob, new StakingOperation.Leave());
        for (int minute = 0; minute < 4; minute++) {
            CHAIN.endEpoch();
            CHAIN.endEpoch();
            CHAIN.endEpoch();
            CHAIN.block(CHAIN.transaction(alice, new KvOperation.DeleteValue("alice/none", Optional.empty())));
        }
        unexecuted = CHAIN.unexecuted(never.id(), never.expiry());
        assertThat(((Receipt.Unexecuted) unexecuted.claim()).gaps()).hasSizeGreaterThan(2);
    }

    private static List<Receipt> all() {
        return List.of(inclusion, exclusion, execution, failure, unexecuted);
    }

    private static Outcome verify(byte[] bytes) {
        return VERIFIER.verify(bytes, Optional.empty());
    }

    @Test
    void receiptsAreWrittenAndRead() {
        for (Receipt receipt : all()) {
            byte[] json = ReceiptJson.write(receipt);

            assertThat(StoredForms.encode(ReceiptJson.read(json))).isEqualTo(StoredForms.encode(receipt));
            assertThat(ReceiptJson.write(StoredForms.receipt(StoredForms.encode(receipt))))
                    .isEqualTo(json);
        }
    }

    @Test
    void theJsonIsIndentedByTwoSpacesAndEndsWithALineFeed() {
        String json = new String(ReceiptJson.write(exclusion), StandardCharsets.UTF_8);

        assertThat(json).startsWith("""
                        {
                          "format": "quorate-receipt-1",
                          "claim": {
                            "kind": "decision",
                            "name": "no such",
                            "present": false,
                            "siblings": [
                        """).contains("""

                          "descent": [],
                          "steps": [
                            {
                              "header": {
                        """).endsWith("\"\n}\n");
    }

    @Test
    void everyFlippedBitIsRefused() {
        Map<Check, Integer> refusals = new EnumMap<>(Check.class);
        for (Receipt receipt : List.of(inclusion, exclusion)) {
            byte[] json = ReceiptJson.write(receipt);
            assertThat(verify(json)).isInstanceOf(Outcome.Proven.class);
            for (int bit = 0; bit < 8 * json.length; bit += STRIDE) {
                byte[] flipped = json.clone();
                flipped[bit / 8] ^= (byte) (1 << (bit % 8));
                Outcome outcome = verify(flipped);
                assertThat(outcome)
                        .as("bit %d: %s", bit, new String(flipped, StandardCharsets.UTF_8))
                        .isInstanceOf(Outcome.Unproven.class);
                refusals.merge(((Outcome.Unproven) outcome).check(), 1, Integer::sum);
            }
        }
        assertThat(refusals)
                .containsKeys(Check.FORM, Check.CHAIN, Check.CERTIFICATE, Check.SET, Check.SIGNATURES)
                .containsKeys(Check.PROOF, Check.SEAL);
    }

    /** Covers the remaining parts of receipts: transaction results and failures, several steps, and a checkpoint. */
    @Test
    void everyFlippedBitOfOtherReceiptsIsRefused() {
        // Sets of one validator keep the receipts short.
        LedgerChain chain = new LedgerChain(DevelopmentKeys.ALICE);
        chain.admit(100, DevelopmentKeys.DAVE);
        chain.block(chain.transaction(DevelopmentKeys.DAVE.operator().signer(), chain.join(DevelopmentKeys.DAVE)));
        chain.endEpoch();
        chain.block(chain.transaction(DevelopmentKeys.ALICE.operator().signer(), new StakingOperation.Leave()));
        chain.endEpoch();
        chain.endEpoch();
        chain.block();
        Receipt stepped = chain.receipt("key", "none");
        assertThat(stepped.steps()).hasSizeGreaterThan(1);
        Height pinned = new Height(3);
        Receipt checked = chain.receipt("key", "none", Optional.of(pinned));
        assertThat(checked.checkpoint()).isPresent();
        OfflineVerifier other = new OfflineVerifier(chain.genesis);
        Pin pin = new Pin(pinned, chain.store.block(pinned).orElseThrow().id());

        assertEveryFlipIsRefused(ReceiptJson.write(execution), ReceiptJsonTest::verify);
        assertEveryFlipIsRefused(ReceiptJson.write(failure), ReceiptJsonTest::verify);
        assertEveryFlipIsRefused(ReceiptJson.write(stepped), json -> other.verify(json, Optional.empty()));
        assertEveryFlipIsRefused(ReceiptJson.write(checked), json -> other.verify(json, Optional.of(pin)));
    }

    @Test
    void everyFlippedBitOfAProofOfAbsenceIsRefused() {
        assertEveryFlipIsRefused(ReceiptJson.write(unexecuted), ReceiptJsonTest::verify);
        byte[] bytes = StoredForms.encode(unexecuted);
        for (int bit = 0; bit < 8 * bytes.length; bit += STRIDE) {
            byte[] flipped = bytes.clone();
            flipped[bit / 8] ^= (byte) (1 << (bit % 8));
            assertThat(verify(flipped)).as("bit %d", bit).isInstanceOf(Outcome.Unproven.class);
        }
    }

    /** Anyone can compute the seal of a forged receipt, so the proofs themselves must fail. */
    @Test
    void aProofOfAbsenceIsInvalidForAnotherTransaction() {
        Receipt.Unexecuted claim = (Receipt.Unexecuted) unexecuted.claim();
        TransactionId executed =
                ((Receipt.Execution) execution.claim()).result().transaction();
        List<Receipt.Claim> forged = List.of(
                new Receipt.Unexecuted(executed, claim.expiry(), claim.entry(), claim.gaps()),
                new Receipt.Unexecuted(claim.id(), new BlockTime(Long.MAX_VALUE), claim.entry(), claim.gaps()),
                new Receipt.Unexecuted(
                        claim.id(),
                        claim.expiry(),
                        claim.entry(),
                        claim.gaps().subList(1, claim.gaps().size())),
                new Receipt.Unexecuted(claim.id(), claim.expiry(), claim.entry(), List.of()),
                new Receipt.Unexecuted(claim.id(), claim.expiry(), (Receipt.Entry) inclusion.claim(), claim.gaps()),
                new Receipt.Unexecuted(claim.id(), claim.expiry(), (Receipt.Entry) exclusion.claim(), claim.gaps()));
        for (Receipt.Claim other : forged) {
            Receipt unsealed =
                    new Receipt(unexecuted.checkpoint(), unexecuted.steps(), unexecuted.descent(), other, Hash.ZERO);
            assertThat(VERIFIER.verify(unsealed.sealed(StoredForms.seal(unsealed)), Optional.empty()))
                    .as(other.toString())
                    .isInstanceOfSatisfying(
                            Outcome.Unproven.class,
                            refused -> assertThat(refused.check()).isEqualTo(Check.PROOF));
        }
    }

    private static void assertEveryFlipIsRefused(byte[] json, Function<byte[], Outcome> verify) {
        assertThat(verify.apply(json)).isInstanceOf(Outcome.Proven.class);
        for (int bit = 0; bit < 8 * json.length; bit += STRIDE) {
            byte[] flipped = json.clone();
            flipped[bit / 8] ^= (byte) (1 << (bit % 8));
            assertThat(verify.apply(flipped)).as("bit %d", bit).isInstanceOf(Outcome.Unproven.class);
        }
    }

    @Test
    void aReformattedReceiptIsProven() {
        for (Receipt receipt : all()) {
            String json = new String(ReceiptJson.write(receipt), StandardCharsets.UTF_8);
            for (String other : List.of(
                    json.strip(),
                    "\n " + json + "\n",
                    json.replace("\n", "\r\n"),
                    json.replace("  ", "\t"),
                    json.replace("\u00e4", "\\u00e4"),
                    reversed(ReceiptJson.tree(receipt)).toString())) {
                assertThat(verify(other.getBytes(StandardCharsets.UTF_8)))
                        .as(other)
                        .isInstanceOf(Outcome.Proven.class);
            }
        }
    }

    /** The same JSON, with the members of each object in reverse order. */
    private static JsonNode reversed(JsonNode json) {
        if (json.isArray()) {
            return Json.array()
                    .addAll(json.valueStream().map(ReceiptJsonTest::reversed).toList());
        }
        if (!json.isObject()) {
            return json;
        }
        List<Map.Entry<String, JsonNode>> members = new ArrayList<>(json.properties());
        Collections.reverse(members);
        ObjectNode out = Json.object();
        members.forEach(member -> out.set(member.getKey(), reversed(member.getValue())));
        return out;
    }

    @Test
    void otherSpellingsOfItsValuesAreRefused() {
        String json = new String(ReceiptJson.write(inclusion), StandardCharsets.UTF_8);
        for (String other : List.of(
                json.replaceFirst("\"height\": (\\d+)", "\"height\": $1.0"),
                json.replaceFirst("\"power\": \"1", "\"power\": \"01"),
                json.replaceFirst("\"seal\": \"([0-9a-f]*)\"", "\"seal\": \"$1\",\n  \"more\": 1"),
                json.replaceFirst("\"descent\": \\[\\],", "\"descent\": [],\n  \"descent\": [],"),
                json.replaceFirst("\"descent\"", "\"checkpoint\": null,\n  \"descent\""),
                json.replaceFirst("\"present\": true", "\"present\": false"),
                json.substring(0, json.indexOf("\"stateRoot\"")) + upper(json.substring(json.indexOf("\"stateRoot\""))),
                "\ufeff" + json,
                "{}",
                "[]",
                "",
                "null")) {
            assertThat(verify(other.getBytes(StandardCharsets.UTF_8)))
                    .as(other)
                    .isInstanceOfSatisfying(
                            Outcome.Unproven.class,
                            refused -> assertThat(refused.check()).isEqualTo(Check.FORM));
        }
    }

    private static String upper(String json) {
        int from = json.indexOf(": \"") + 3;
        int to = json.indexOf('"', from);
        return json.substring(0, from) + json.substring(from, to).toUpperCase(Locale.ROOT) + json.substring(to);
    }

    @Test
    void randomlyChangedJsonIsProvenOnlyIfItMeansTheSame() {
        byte[][] honest = all().stream().map(ReceiptJson::write).toArray(byte[][]::new);
        for (long seed = 1; seed <= 1_000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            byte[] original = honest[random.nextInt(honest.length)];
            byte[] bytes = changed(original, random);
            assertThat(verify(bytes) instanceof Outcome.Proven)
                    .as("seed %d", seed)
                    .isEqualTo(isSameJson(original, bytes));
        }
    }

    private static boolean isSameJson(byte[] original, byte[] changed) {
        try {
            return Json.read(original).equals(Json.read(changed));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Removes or repeats a part, or replaces it by a JSON token. */
    private static byte[] changed(byte[] bytes, SplittableRandom random) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        int at = random.nextInt(text.length());
        int to = Math.min(text.length(), at + random.nextInt(60));
        String[] words = {
            "", "null", "-1", "9223372036854775808", "1e9", "{}", "[]", "\"\"", "true", "\\ud800", "\"", "0"
        };
        String changed = switch (random.nextInt(3)) {
            case 0 -> text.substring(0, at) + text.substring(to);
            case 1 -> text.substring(0, to) + text.substring(at);
            default -> text.substring(0, at) + words[random.nextInt(words.length)] + text.substring(to);
        };
        return changed.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void deeplyNestedAndLongDocumentsAreRefused() {
        assertThatThrownBy(() -> ReceiptJson.read(new byte[ReceiptJson.MAX_BYTES + 1]))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> ReceiptJson.read("[".repeat(100_000).getBytes(StandardCharsets.US_ASCII)))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
