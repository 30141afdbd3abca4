package io.quorate.crypto.signature;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import org.bouncycastle.crypto.params.ParametersWithRandom;
import org.bouncycastle.pqc.crypto.falcon.FalconKeyGenerationParameters;
import org.bouncycastle.pqc.crypto.falcon.FalconKeyPairGenerator;
import org.bouncycastle.pqc.crypto.falcon.FalconParameters;
import org.bouncycastle.pqc.crypto.falcon.FalconPrivateKeyParameters;
import org.bouncycastle.pqc.crypto.falcon.FalconSigner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Published vectors of the post-quantum schemes. Long values are compared by their SHA-256 hashes. */
class PublishedVectorsTest {
    /** The key generation of NIST's ACVP server for FIPS 204, test case 27. */
    @ParameterizedTest
    @MethodSource("io.quorate.crypto.signature.Schemes#mlDsa")
    void mlDsaMakesTheKeysOfAcvp(SignatureScheme scheme) {
        Signer signer = scheme.signer(hex("e67d4e94e36225f5e360dbe043099a96078174a054631bc673100d218a71c448"));
        assertThat(sha256(signer.publicKey().toBytes()))
                .isEqualTo("244e54052b0472b7dee049d0987f7578e409cc6962a0af8abe595bd9d256fe75");
    }

    /** Project Wycheproof, mldsa_65_sign_seed_test.json, test case 1. */
    @ParameterizedTest
    @MethodSource("io.quorate.crypto.signature.Schemes#mlDsa")
    void mlDsaMatchesWycheproof(SignatureScheme scheme) {
        byte[] seed = new byte[32];
        Arrays.fill(seed, (byte) 0x2a);
        byte[] message = "Hello world".getBytes(StandardCharsets.US_ASCII);
        Signer reference = Schemes.ML_DSA_REFERENCE.signer(seed);
        Signature signature = reference.sign(message);
        assertThat(sha256(reference.publicKey().toBytes()))
                .isEqualTo("b7acce2ddb11f8cc1aa46e2bafac6eacfa2b732ef192bd636ad8d3a56d649c66");
        assertThat(sha256(signature.toBytes()))
                .isEqualTo("39fbbb0d97a52c79844213b325af823a7f16a174e00a5b3daeb3e6e6d1c89681");
        assertThat(scheme.signer(seed).publicKey()).isEqualTo(reference.publicKey());
        assertThat(scheme.verify(reference.publicKey(), message, signature)).isTrue();
    }

    /**
     * The first known answer of the Falcon-1024 submission, whose hash liboqs publishes in tests/KATs/sig/kats.json.
     * The random bytes are those that NIST's generator draws from the seed.
     */
    @Test
    void falconMatchesItsSubmission() {
        byte[] seed = hex("7c9935a0b07694aa0c6d10e4db6b1add2fd81a25ccb148032dcd739936737f2d"
                + "b505d7cfad1b497499323c8686325e47");
        byte[] nonce = hex("33b3c07507e4201748494d832b6ee2a6c93bff9b0ee343b550d1f85a3d0de0d704c6d17842951309");
        byte[] sampler = hex("c4731c3819f29b78474da5eaa38b5e98b253547d766cf23d50e88731c01ca6e1"
                + "186cf7504e36ae12b4e9e814c06e68eb");
        byte[] message = hex("d81c4d8d734fcbfbeade3d3f8a039faa2a2c9957e835ad55b22e75bf57bb556ac8");
        FalconKeyPairGenerator generator = new FalconKeyPairGenerator();
        generator.init(new FalconKeyGenerationParameters(new Draws(seed), FalconParameters.falcon_1024));
        FalconPrivateKeyParameters secret =
                (FalconPrivateKeyParameters) generator.generateKeyPair().getPrivate();
        FalconSigner signer = new FalconSigner();
        signer.init(true, new ParametersWithRandom(secret, new Draws(nonce, sampler)));
        byte[] signature = signer.generateSignature(message);

        SignatureScheme scheme = Schemes.of("falcon-1024-round3");
        PublicKey key = scheme.signer(seed).publicKey();
        HexFormat upper = HexFormat.of().withUpperCase();
        String compressed = upper.formatHex(signature, 1 + nonce.length, signature.length);
        String answer = "count = 0\n"
                + "seed = 061550234D158C5EC95595FE04EF7A25767F2E24CC2BC479D09D86DC9ABCFDE7"
                + "056A8C266F9EF97ED08541DBD2E1FFA1\n"
                + "mlen = 33\n"
                + "msg = " + upper.formatHex(message) + "\n"
                + "pk = " + upper.formatHex(key.toBytes()) + "\n"
                + "sk = 5A" + upper.formatHex(secret.getEncoded()) + "\n"
                + "smlen = " + (2 + nonce.length + message.length + 1 + compressed.length() / 2) + "\n"
                + "sm = " + upper.toHexDigits((short) (1 + compressed.length() / 2)) + upper.formatHex(nonce)
                + upper.formatHex(message) + "2A" + compressed + "\n";
        assertThat(sha256(answer.getBytes(StandardCharsets.US_ASCII)))
                .isEqualTo("e699d88eb214fef30597385f40814baeb84ac505d5f05f5c257b0726fc4530b8");
        Signature padded = Signature.of(Arrays.copyOf(signature, scheme.signatureLength()));
        assertThat(scheme.verify(key, message, padded)).isTrue();
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }

    private static String sha256(byte[] bytes) {
        return Sha256.hash(bytes).toHex();
    }

    /** Returns given bytes, one array for each call. */
    private static final class Draws extends SecureRandom {
        private final byte[][] draws;
        private int next;

        Draws(byte[]... draws) {
            this.draws = draws;
        }

        @Override
        public void nextBytes(byte[] bytes) {
            System.arraycopy(draws[next++], 0, bytes, 0, bytes.length);
        }
    }
}
