package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.ChainAnswers;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A receipt of a real ledger is refused after any change. */
@Tag("sweep")
class ChangedReceiptTest {
    /** A sweep flips every so-manyth bit, and all of them from a depth of 4 on. It is odd, so that all positions in a byte occur. */
    private static final int STRIDE = Integer.getInteger("sweep.depth", 1) < 4 ? 37 : 1;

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
        Transaction good = CHAIN.transaction(alice, KvCalls.put("alice/farbe-\u00e4", Bytes.ofText("\"rot\"\n")));
        Transaction bad = CHAIN.transaction(bob, KvCalls.delete("bob/farbe"));
        CHAIN.block(good, bad);
        inclusion = CHAIN.receipt("key", "alice/farbe-\u00e4");
        exclusion = CHAIN.receipt("key", "no such");
        execution = CHAIN.receipt(good.id());
        failure = CHAIN.receipt(bad.id());
        Transaction never = CHAIN.transaction(bob, StakingCalls.leave());
        for (int minute = 0; minute < 4; minute++) {
            CHAIN.endEpoch();
            CHAIN.endEpoch();
            CHAIN.endEpoch();
            CHAIN.block(CHAIN.transaction(alice, KvCalls.delete("alice/none")));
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
    void receiptsPassThroughAnRpcResultUnchanged() {
        for (Receipt receipt : all()) {
            JsonNode result = Json.of(ChainAnswers.EncodedReceipt.of(receipt));
            Receipt received =
                    Json.parseAnswer(result, ChainAnswers.EncodedReceipt.class).decode();

            assertThat(StoredForms.encode(received)).isEqualTo(StoredForms.encode(receipt));
        }
    }

    @Test
    void everyFlippedBitIsRefused() {
        Map<Check, Integer> refusals = new EnumMap<>(Check.class);
        for (Receipt receipt : List.of(inclusion, exclusion)) {
            byte[] bytes = StoredForms.encode(receipt);
            assertThat(verify(bytes)).isInstanceOf(Outcome.Proven.class);
            for (int bit = 0; bit < 8 * bytes.length; bit += STRIDE) {
                byte[] flipped = bytes.clone();
                flipped[bit / 8] ^= (byte) (1 << (bit % 8));
                Outcome outcome = verify(flipped);
                assertThat(outcome).as("bit %d", bit).isInstanceOf(Outcome.Unproven.class);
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
        chain.block(chain.transaction(DevelopmentKeys.ALICE.operator().signer(), StakingCalls.leave()));
        chain.endEpoch();
        chain.endEpoch();
        chain.block();
        Receipt stepped = chain.receipt("key", "none");
        assertThat(stepped.steps()).hasSizeGreaterThan(1);
        Height pinned = new Height(3);
        Receipt checked = chain.receipt("key", "none", Optional.of(pinned));
        assertThat(checked.checkpoint()).isPresent();
        OfflineVerifier other = new OfflineVerifier(chain.genesis);
        TrustedBlock trustedBlock =
                new TrustedBlock(pinned, chain.store.block(pinned).orElseThrow().id());

        assertEveryFlipIsRefused(StoredForms.encode(execution), ChangedReceiptTest::verify);
        assertEveryFlipIsRefused(StoredForms.encode(failure), ChangedReceiptTest::verify);
        assertEveryFlipIsRefused(StoredForms.encode(stepped), bytes -> other.verify(bytes, Optional.empty()));
        assertEveryFlipIsRefused(StoredForms.encode(checked), bytes -> other.verify(bytes, Optional.of(trustedBlock)));
    }

    @Test
    void everyFlippedBitOfAProofOfAbsenceIsRefused() {
        assertEveryFlipIsRefused(StoredForms.encode(unexecuted), ChangedReceiptTest::verify);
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

    private static void assertEveryFlipIsRefused(byte[] bytes, Function<byte[], Outcome> verify) {
        assertThat(verify.apply(bytes)).isInstanceOf(Outcome.Proven.class);
        for (int bit = 0; bit < 8 * bytes.length; bit += STRIDE) {
            byte[] flipped = bytes.clone();
            flipped[bit / 8] ^= (byte) (1 << (bit % 8));
            assertThat(verify.apply(flipped)).as("bit %d", bit).isInstanceOf(Outcome.Unproven.class);
        }
    }

    @Test
    void aRandomlyChangedReceiptIsRefused() {
        byte[][] honest = all().stream().map(StoredForms::encode).toArray(byte[][]::new);
        for (long seed = 1; seed <= 1_000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            byte[] original = honest[random.nextInt(honest.length)];
            byte[] bytes = changed(original, random);
            assertThat(verify(bytes) instanceof Outcome.Proven)
                    .as("seed %d", seed)
                    .isEqualTo(Arrays.equals(original, bytes));
        }
    }

    /** Removes or repeats a part. */
    private static byte[] changed(byte[] bytes, SplittableRandom random) {
        ByteString whole = ByteString.copyFrom(bytes);
        int at = random.nextInt(bytes.length);
        int to = Math.min(bytes.length, at + random.nextInt(60));
        ByteString changed = random.nextBoolean()
                ? whole.substring(0, at).concat(whole.substring(to))
                : whole.substring(0, to).concat(whole.substring(at));
        return changed.toByteArray();
    }

    @Test
    void anOversizedFileIsRefused() {
        assertThat(verify(new byte[Receipt.MAX_BYTES_WITH_PARTS + 1]))
                .isInstanceOfSatisfying(
                        Outcome.Unproven.class,
                        refused -> assertThat(refused.check()).isEqualTo(Check.FORM));
    }
}
