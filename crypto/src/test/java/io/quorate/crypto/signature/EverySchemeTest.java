package io.quorate.crypto.signature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.Collections;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What holds for every scheme by every library. */
class EverySchemeTest {
    private static final long SEED = 20251222;
    private static final byte[] MESSAGE = {1, 2, 3};

    @ParameterizedTest
    @MethodSource("io.quorate.crypto.signature.Schemes#all")
    void aSignatureHoldsForItsMessageAndKeyOnly(SignatureScheme scheme) {
        Signer signer = scheme.signer(new byte[scheme.seedLength()]);
        Signature signature = signer.sign(MESSAGE);
        byte[] otherSeed = new byte[scheme.seedLength()];
        otherSeed[0] = 1;
        PublicKey other = scheme.signer(otherSeed).publicKey();
        assertThat(signer.publicKey().length()).isEqualTo(scheme.publicKeyLength());
        assertThat(signature.length()).isEqualTo(scheme.signatureLength());
        assertThat(scheme.isCanonicalKey(signer.publicKey())).isTrue();
        assertThat(scheme.verify(signer.publicKey(), MESSAGE, signature)).isTrue();
        assertThat(scheme.verify(signer.publicKey(), new byte[0], signature)).isFalse();
        assertThat(scheme.verify(other, MESSAGE, signature)).isFalse();
    }

    @ParameterizedTest
    @MethodSource("io.quorate.crypto.signature.Schemes#all")
    void aFlippedBitMakesASignatureInvalid(SignatureScheme scheme) {
        Random random = new Random(SEED);
        Signer signer = scheme.signer(new byte[scheme.seedLength()]);
        byte[] signature = signer.sign(MESSAGE).toBytes();
        // The ends of signatures have padding and counters, where a second encoding would be.
        IntStream bits = IntStream.concat(
                IntStream.range(8 * (signature.length - 64), 8 * signature.length),
                random.ints(100, 0, 8 * signature.length));
        bits.forEach(bit -> {
            byte[] changed = signature.clone();
            changed[bit / 8] ^= (byte) (1 << bit % 8);
            assertThat(scheme.verify(signer.publicKey(), MESSAGE, Signature.of(changed)))
                    .as("bit %d", bit)
                    .isFalse();
        });
    }

    @ParameterizedTest
    @MethodSource("io.quorate.crypto.signature.Schemes#all")
    void malformedInputIsInvalidAndNeverAnError(SignatureScheme scheme) {
        Random random = new Random(SEED);
        Signer signer = scheme.signer(new byte[scheme.seedLength()]);
        PublicKey key = signer.publicKey();
        Signature signature = signer.sign(MESSAGE);
        for (int i = 0; i < 200; i++) {
            byte[] junk = new byte[random.nextBoolean() ? scheme.signatureLength() : 1 + random.nextInt(4096)];
            if (random.nextInt(8) > 0) {
                random.nextBytes(junk);
            }
            // the part that names the format is right now and then, so that the rest is parsed
            System.arraycopy(signature.toBytes(), 0, junk, 0, random.nextInt(Math.min(junk.length, 64)));
            assertThat(scheme.verify(key, MESSAGE, Signature.of(junk)))
                    .as("seed %d, case %d", SEED, i)
                    .isFalse();
            byte[] junkKey = Arrays.copyOf(junk, random.nextBoolean() ? scheme.publicKeyLength() : junk.length);
            assertThat(scheme.verify(PublicKey.of(junkKey), MESSAGE, signature))
                    .as("seed %d, case %d", SEED, i)
                    .isFalse();
        }
        for (int length = 1; length <= 4096; length++) {
            boolean right = length == scheme.signatureLength();
            assertThat(scheme.verify(key, MESSAGE, Signature.of(Arrays.copyOf(signature.toBytes(), length))))
                    .as("%d bytes", length)
                    .isEqualTo(right);
            if (length != scheme.publicKeyLength()) {
                assertThat(scheme.isCanonicalKey(PublicKey.of(Arrays.copyOf(key.toBytes(), length))))
                        .isFalse();
            }
        }
    }

    @Test
    void bothLibrariesOfMlDsaAgree() {
        Random random = new Random(SEED);
        SignatureScheme best = Schemes.of("ml-dsa-65");
        SignatureScheme reference = Schemes.ML_DSA_REFERENCE;
        for (int i = 0; i < 300; i++) {
            byte[] seed = new byte[32];
            byte[] message = new byte[random.nextInt(300)];
            random.nextBytes(seed);
            random.nextBytes(message);
            Signer signer = (i % 2 == 0 ? best : reference).signer(seed);
            byte[] key = signer.publicKey().toBytes();
            byte[] signature = signer.sign(message).toBytes();
            int change = random.nextInt(5);
            switch (change) {
                case 0 -> key[random.nextInt(key.length)] ^= 1;
                case 1 -> signature[random.nextInt(signature.length)] ^= 1;
                case 2 -> swapHints(random, signature);
                case 3 -> signature[signature.length - 7 - random.nextInt(3)]++;
                default -> {}
            }
            String name = "seed " + SEED + ", case " + i + ", change " + change;
            boolean valid = reference.verify(PublicKey.of(key), message, Signature.of(signature));
            assertThat(valid).as(name).isEqualTo(change == 4);
            assertThat(best.verify(PublicKey.of(key), message, Signature.of(signature)))
                    .as(name)
                    .isEqualTo(valid);
        }
    }

    /** Exchanges two neighbours of the list of hints: the same hints in another order. Those of two polynomials can be equal. */
    private static void swapHints(Random random, byte[] signature) {
        int hints = signature.length - 61;
        int at = hints + random.nextInt(Math.max(1, signature[signature.length - 6] - 1));
        while (signature[at] == signature[at + 1] && at > hints) {
            at--;
        }
        while (signature[at] == signature[at + 1]) {
            at++;
        }
        byte first = signature[at];
        signature[at] = signature[at + 1];
        signature[at + 1] = first;
    }

    @Test
    void aFalconKeyWithACoefficientOverTheModulusIsRefused() {
        SignatureScheme scheme = Schemes.of("falcon-1024-round3");
        byte[] key = scheme.signer(new byte[48]).publicKey().toBytes();
        byte[] header = key.clone();
        header[0]++;
        assertThat(scheme.isCanonicalKey(PublicKey.of(header))).isFalse();
        for (int first : new int[] {12_288, 12_289, (1 << 14) - 1}) {
            byte[] changed = key.clone();
            changed[1] = (byte) (first >> 6);
            changed[2] = (byte) ((first << 2) | (changed[2] & 3));
            assertThat(scheme.isCanonicalKey(PublicKey.of(changed)))
                    .as("%d", first)
                    .isEqualTo(first < 12_289);
            byte[] last = key.clone();
            last[last.length - 1] = (byte) first;
            last[last.length - 2] = (byte) ((first >> 8) | (last[last.length - 2] & 0xc0));
            assertThat(scheme.isCanonicalKey(PublicKey.of(last)))
                    .as("%d", first)
                    .isEqualTo(first < 12_289);
        }
    }

    @ParameterizedTest
    @MethodSource("io.quorate.crypto.signature.Schemes#all")
    void repeatableSignaturesAreValidSignatures(SignatureScheme scheme) {
        SignatureScheme repeatable = SignatureSchemes.deterministic(scheme.id()).orElseThrow();
        byte[] seed = new byte[scheme.seedLength()];
        Signature signature = repeatable.signer(seed).sign(MESSAGE);
        assertThat(repeatable.signer(seed).sign(MESSAGE)).isEqualTo(signature);
        assertThat(scheme.verify(scheme.signer(seed).publicKey(), MESSAGE, signature))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ed25519+ml-dsa-65", "ed25519+falcon-1024-round3"})
    void bothHalvesOfAHybridMustHold(String id) {
        SignatureScheme scheme = Schemes.of(id);
        SignatureScheme second = Schemes.of(id.substring(id.indexOf('+') + 1));
        Signer signer = scheme.signer(new byte[scheme.seedLength()]);
        byte[] good = signer.sign(MESSAGE).toBytes();
        byte[] other = signer.sign(new byte[0]).toBytes();
        for (int from : new int[] {0, 64}) {
            byte[] half = good.clone();
            System.arraycopy(other, from, half, from, from == 0 ? 64 : second.signatureLength());
            assertThat(scheme.verify(signer.publicKey(), MESSAGE, Signature.of(half)))
                    .isFalse();
        }
        // each half is a signature of its scheme
        byte[] key = signer.publicKey().toBytes();
        assertThat(second.verify(
                        PublicKey.of(Arrays.copyOfRange(key, 32, key.length)),
                        MESSAGE,
                        Signature.of(Arrays.copyOfRange(good, 64, good.length))))
                .isTrue();
        byte[] neutral = key.clone();
        Arrays.fill(neutral, 0, 32, (byte) 0);
        neutral[0] = 1;
        assertThat(scheme.isCanonicalKey(PublicKey.of(neutral))).isFalse();
    }

    @ParameterizedTest
    @MethodSource("io.quorate.crypto.signature.Schemes#all")
    void aSeedOfAWrongLengthIsRefused(SignatureScheme scheme) {
        assertThatThrownBy(() -> scheme.signer(new byte[31]))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("a seed of " + scheme.id() + " has " + scheme.seedLength() + " bytes, not 31");
    }

    @ParameterizedTest
    @MethodSource("io.quorate.crypto.signature.Schemes#all")
    void aSignerCopiesItsSeed(SignatureScheme scheme) {
        byte[] seed = new byte[scheme.seedLength()];
        Signer signer = scheme.signer(seed);
        PublicKey key = scheme.signer(seed).publicKey();
        Arrays.fill(seed, (byte) 1);
        assertThat(signer.publicKey()).isEqualTo(key);
        assertThat(scheme.verify(key, MESSAGE, signer.sign(MESSAGE))).isTrue();
    }

    @ParameterizedTest
    @MethodSource("io.quorate.crypto.signature.Schemes#all")
    void oneSignerServesManyThreads(SignatureScheme scheme) throws Exception {
        Signer signer = scheme.signer(new byte[scheme.seedLength()]);
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            Callable<Boolean> work = () -> IntStream.range(0, 20).allMatch(i -> {
                byte[] message = {(byte) i};
                return scheme.verify(signer.publicKey(), message, signer.sign(message));
            });
            for (Future<Boolean> done : threads.invokeAll(Collections.nCopies(4, work))) {
                assertThat(done.get()).isTrue();
            }
        } finally {
            threads.shutdownNow();
        }
    }
}
