package io.quorate.protocol.receipt;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests with damaged receipts: no change of bytes can prove anything false, and each receipt has only one encoding. */
@Tag("full")
@Tag("sweep")
class ReceiptTamperingTest {
    /** The sweep with recomputed seals flips every so-manyth bit, and all of them from a depth of 4 on. */
    private static final int STRIDE = Integer.getInteger("sweep.depth", 1) < 4 ? 5 : 1;

    private static final EpochChain CHAIN = new EpochChain(new int[] {0, 1}, new int[] {1, 2}, new int[] {2, 3, 4});
    private static final ReceiptVerifier VERIFIER = CHAIN.verifier();

    private static Outcome verify(byte[] bytes) {
        return VERIFIER.verify(bytes, Optional.empty());
    }

    private static byte[] flipped(byte[] bytes, int bit) {
        byte[] flipped = bytes.clone();
        flipped[bit / 8] ^= (byte) (1 << (bit % 8));
        return flipped;
    }

    /** Flips each bit of a receipt, and counts how often each check refused the result. */
    private static Map<Check, Integer> eachBitFlipped(Receipt receipt, Optional<TrustedBlock> trustedBlock) {
        byte[] bytes = StoredForms.encode(receipt);
        assertThat(VERIFIER.verify(bytes, trustedBlock)).isInstanceOf(Outcome.Proven.class);
        Map<Check, Integer> refusals = new EnumMap<>(Check.class);
        for (int bit = 0; bit < 8 * bytes.length; bit++) {
            Outcome outcome = VERIFIER.verify(flipped(bytes, bit), trustedBlock);
            assertThat(outcome).as("bit %d of %d", bit, 8 * bytes.length).isInstanceOf(Outcome.Unproven.class);
            refusals.merge(((Outcome.Unproven) outcome).check(), 1, Integer::sum);
        }
        return refusals;
    }

    @Test
    void everyFlippedBitOfAnInclusionProofIsRefused() {
        Map<Check, Integer> refusals = eachBitFlipped(CHAIN.entry(5, "colour"), Optional.empty());

        assertThat(refusals)
                .containsKeys(Check.FORM, Check.CHAIN, Check.CERTIFICATE, Check.SET, Check.SIGNATURES)
                .containsKeys(Check.DESCENT, Check.NAME, Check.PROOF);
        assertThat(refusals.get(Check.SEAL))
                .as("only changes of the seal itself are left to the seal check")
                .isEqualTo(256);
    }

    @Test
    void everyFlippedBitOfAnExclusionProofIsRefused() {
        eachBitFlipped(CHAIN.entry(4, "q"), Optional.empty());
    }

    @Test
    void everyFlippedBitOfATransactionsReceiptIsRefused() {
        Map<Check, Integer> refusals = eachBitFlipped(CHAIN.execution(7, 1), Optional.empty());

        assertThat(refusals.get(Check.SEAL)).isEqualTo(256);
    }

    @Test
    void everyFlippedBitOfAReceiptThatBeginsAtAPinnedBlockIsRefused() {
        Height start = new Height(4);
        Receipt receipt = CHAIN.built(9, CHAIN.claim(9, "shape"), Optional.of(start));

        eachBitFlipped(
                receipt, Optional.of(new TrustedBlock(start, CHAIN.header(4).id())));
    }

    /** Anybody can recompute the seal, so whatever is accepted must be true. */
    @Test
    void aFlippedBitWithARecomputedSealProvesNothingFalse() {
        for (Receipt receipt : new Receipt[] {CHAIN.entry(5, "colour"), CHAIN.entry(4, "q"), CHAIN.execution(7, 1)}) {
            byte[] bytes = StoredForms.encode(receipt);
            for (int bit = 0; bit < 8 * bytes.length; bit += STRIDE) {
                Optional<Receipt> changed = read(flipped(bytes, bit));
                if (changed.isPresent() && !StoredForms.seal(changed.get()).equals(receipt.seal())) {
                    Outcome outcome = VERIFIER.verify(EpochChain.sealed(changed.get()), Optional.empty());
                    if (outcome instanceof Outcome.Proven proven) {
                        // An empty subtree proves the absence of every key whose path leads there.
                        Receipt.Entry entry = (Receipt.Entry) proven.claim();
                        assertThat(entry.value()).as("bit %d", bit).isEmpty();
                        assertThat(CHAIN.tree(proven.under().height().number()).has(entry.name()))
                                .isFalse();
                    }
                }
            }
        }
    }

    private static Optional<Receipt> read(byte[] bytes) {
        try {
            return Optional.of(StoredForms.receipt(bytes));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    @Test
    void otherEncodingsOfAReceiptAreRefused() {
        byte[] bytes = StoredForms.encode(CHAIN.entry(5, "colour"));
        int first = 1 + 2; // the tag and the length of the first step
        byte[][] others = {
            concat(bytes, new byte[] {0x38, 1}), // a field that is not known
            concat(bytes, new byte[] {0x32, 0}), // the seal again
            concat(new byte[] {bytes[0], bytes[1], (byte) (bytes[2] | 0x80), 0}, tail(bytes, first)), // a longer length
            concat(tail(bytes, bytes.length - 34), head(bytes, bytes.length - 34)), // the seal first
            head(bytes, bytes.length - 1),
            concat(bytes, new byte[] {0}),
            new byte[0],
        };
        for (int i = 0; i < others.length; i++) {
            int at = i;
            assertThat(verify(others[i]))
                    .isInstanceOfSatisfying(
                            Outcome.Unproven.class,
                            refused -> assertThat(refused.check())
                                    .as("form %d", at)
                                    .isEqualTo(Check.FORM));
        }
    }

    @Test
    void randomChangesNeverProveAnythingAndNeverThrow() {
        byte[][] honest = {
            StoredForms.encode(CHAIN.entry(5, "colour")),
            StoredForms.encode(CHAIN.entry(8, "nothing")),
            StoredForms.encode(CHAIN.execution(7, 2)),
        };
        for (long seed = 1; seed <= 1_250 * Integer.getInteger("sweep.depth", 1); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            byte[] original = honest[random.nextInt(honest.length)];
            byte[] bytes = changed(original, honest[random.nextInt(honest.length)], random);
            Outcome outcome = verify(bytes);
            boolean same = false;
            for (byte[] each : honest) {
                same |= Arrays.equals(each, bytes);
            }
            assertThat(outcome instanceof Outcome.Proven).as("seed %d", seed).isEqualTo(same);
        }
    }

    private static byte[] changed(byte[] bytes, byte[] other, SplittableRandom random) {
        byte[] changed = bytes.clone();
        switch (random.nextInt(5)) {
            case 0 -> {
                for (int i = 0; i <= random.nextInt(8); i++) {
                    changed[random.nextInt(changed.length)] = (byte) random.nextInt();
                }
            }
            case 1 -> changed = head(changed, random.nextInt(changed.length));
            case 2 -> {
                int from = random.nextInt(changed.length);
                int to = from + random.nextInt(changed.length - from);
                changed = concat(head(changed, from), tail(changed, to));
            }
            case 3 -> {
                int at = random.nextInt(Math.min(changed.length, other.length));
                changed = concat(head(changed, at), tail(other, at));
            }
            default -> {
                int at = random.nextInt(changed.length);
                byte[] inserted = new byte[1 + random.nextInt(40)];
                random.nextBytes(inserted);
                changed = concat(concat(head(changed, at), inserted), tail(changed, at));
            }
        }
        return changed;
    }

    private static byte[] head(byte[] bytes, int length) {
        return Arrays.copyOf(bytes, length);
    }

    private static byte[] tail(byte[] bytes, int from) {
        return Arrays.copyOfRange(bytes, from, bytes.length);
    }

    private static byte[] concat(byte[] first, byte[] second) {
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }
}
