package io.quorate.crypto.signature;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.EdwardsOracle.Point;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Writes the signature vectors of the specification to target/vectors, and compares them with the published ones. */
class SignatureVectorsTest {
    private static final byte[] MESSAGE = "quorate test vector".getBytes(UTF_8);
    private static final HexFormat HEX = HexFormat.of();
    private static final BigInteger ORDER = EdwardsOracle.L;

    private final Random random = new Random(48);
    private final List<String> cases = new ArrayList<>();

    @Test
    void thisVersionStillWritesThePublishedVectors() throws IOException {
        SignatureSchemes.IDS.forEach(this::ordinaryCases);
        edgeCases();

        Path written = Files.createDirectories(Path.of("target/vectors")).resolve("signatures.json");
        Files.writeString(written, "[\n" + String.join(",\n", cases) + "\n]\n");
        assertThat(written).hasSameBinaryContentAs(Path.of("../docs/spec/vectors/signatures.json"));
    }

    private void ordinaryCases(String id) {
        SignatureScheme scheme = SignatureSchemes.deterministic(id).orElseThrow();
        byte[] seed = new byte[scheme.seedLength()];
        random.nextBytes(seed);
        Signer signer = scheme.signer(seed);
        byte[] key = signer.publicKey().toBytes();
        byte[] signature = signer.sign(MESSAGE).toBytes();
        add("from a seed", id, key, signature, true,
                member("seed", HEX.formatHex(seed)) + member("address", signer.publicKey().address().toHex()));
        add("with a byte appended", id, key, Arrays.copyOf(signature, signature.length + 1), false, "");
        // In a hybrid, each of the two leaves the other half valid.
        for (int at : new int[] {5, signature.length - 1}) {
            byte[] changed = signature.clone();
            changed[at] ^= 1;
            add("with byte " + at + " changed", id, key, changed, false, "");
        }
    }

    private void edgeCases() {
        BigInteger a = scalar();
        BigInteger r = scalar();
        Point key = EdwardsOracle.BASE.times(a);
        byte[] nonce = EdwardsOracle.BASE.times(r).encoded();
        Point small = EdwardsOracle.smallOrderGenerator();
        BigInteger s = solve(a, r, nonce, key);
        edge("with a random nonce", key.encoded(), nonce, s, true);
        edge("with S + L", key.encoded(), nonce, s.add(ORDER), false);

        byte[] mixed = EdwardsOracle.BASE.times(r).plus(small).encoded();
        edge("with R of mixed order", key.encoded(), mixed, solve(a, r, mixed, key), false);
        new TreeMap<>(Map.of(
                "neutral", EdwardsOracle.NEUTRAL.encoded(),
                "of order 8", small.encoded(),
                "neutral, as y = p + 1", EdwardsOracle.littleEndian(EdwardsOracle.P.add(BigInteger.ONE)),
                "neutral, as x = -0", EdwardsOracle.littleEndian(BigInteger.ONE.setBit(255))))
                .forEach((name, point) -> {
                    edge("with R " + name, key.encoded(), point, solve(a, BigInteger.ZERO, point, key), false);
                    edge("with A " + name, point, nonce, r, false);
                });

        // A challenge that is a multiple of 8 cancels the small part, so only the check of the key refuses this.
        Point mixedKey = key.plus(small);
        BigInteger lucky;
        byte[] luckyNonce;
        do {
            lucky = scalar();
            luckyNonce = EdwardsOracle.BASE.times(lucky).encoded();
        } while (EdwardsOracle.challenge(luckyNonce, mixedKey.encoded(), MESSAGE).getLowestSetBit() < 3);
        edge("with A of mixed order", mixedKey.encoded(), luckyNonce, solve(a, lucky, luckyNonce, mixedKey), false);
    }

    private BigInteger scalar() {
        return new BigInteger(250, random);
    }

    private static BigInteger solve(BigInteger a, BigInteger r, byte[] nonce, Point key) {
        return r.add(EdwardsOracle.challenge(nonce, key.encoded(), MESSAGE).multiply(a)).mod(ORDER);
    }

    private void edge(String name, byte[] key, byte[] nonce, BigInteger s, boolean valid) {
        byte[] signature = ByteBuffer.allocate(64).put(nonce).put(EdwardsOracle.littleEndian(s)).array();
        add(name, "ed25519", key, signature, valid, "");
    }

    private void add(String name, String scheme, byte[] key, byte[] signature, boolean valid, String more) {
        cases.add("{\n" + member("name", scheme + " " + name) + member("scheme", scheme) + more
                + member("key", HEX.formatHex(key)) + member("message", HEX.formatHex(MESSAGE))
                + member("signature", HEX.formatHex(signature)) + "  \"valid\": " + valid + "\n}");
    }

    private static String member(String name, String value) {
        return "  \"" + name + "\": \"" + value + "\",\n";
    }
}
