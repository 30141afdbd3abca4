package io.quorate.crypto.ssh;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The published vectors of SSH keys and signatures. This package has made none of them. */
class SshVectorsTest {
    private static final HexFormat HEX = HexFormat.of();

    static List<Named<JsonNode>> signatures() throws IOException {
        return cases("ssh-signatures.json");
    }

    static List<Named<JsonNode>> keys() throws IOException {
        return cases("ssh-keys.json");
    }

    @ParameterizedTest
    @MethodSource("signatures")
    void aSignatureHasItsVerdict(JsonNode vector) {
        String text = text(vector, "signature");
        if (text(vector, "verdict").equals("malformed")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> SshSignature.parse(text))
                    .withMessageMatching("[ -~]+");
            return;
        }
        SshSignature signature = SshSignature.parse(text);
        boolean valid = signature.verifies(text(vector, "namespace"), HEX.parseHex(text(vector, "message")));

        assertThat(valid ? "valid" : "invalid").isEqualTo(text(vector, "verdict"));
        if (valid) {
            assertThat(signature.key()).hasToString(text(vector, "key"));
        }
    }

    @ParameterizedTest
    @MethodSource("keys")
    void aKeyHasItsVerdictAndFingerprint(JsonNode vector) {
        String line = text(vector, "line");
        if (text(vector, "verdict").equals("malformed")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> SshPublicKey.parse(line))
                    .withMessageMatching("[ -~]+");
            return;
        }
        SshPublicKey key = SshPublicKey.parse(line);

        assertThat(key.isValid() ? "valid" : "invalid").isEqualTo(text(vector, "verdict"));
        assertThat(HEX.formatHex(key.toBytes())).isEqualTo(text(vector, "key"));
        assertThat(key.fingerprint()).isEqualTo(text(vector, "fingerprint"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ssh-keygen: RSA | RSA keys are not accepted: create a key with ssh-keygen -t ed25519",
                "ssh-keygen: P-384 | only SSH keys of the types Ed25519 and ECDSA P-256 are accepted",
                "ssh-keygen: a certificate | SSH certificates are not accepted: use the key itself",
                "ssh-keygen: ed25519-sk without user presence | the security key signed without being touched",
                "no last line | a signature begins with -----BEGIN SSH SIGNATURE----- and ends with"
            })
    void aLikelyMistakeIsExplained(String name, String explanation) throws IOException {
        String text = text(signature(name), "signature");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> SshSignature.parse(text))
                .withMessageStartingWith(explanation);
    }

    @Test
    void aPrivateKeyIsRefusedWithoutBeingRepeated() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SshPublicKey.parse("-----BEGIN OPENSSH PRIVATE KEY-----\nc2VjcmV0\n"))
                .withMessage("this is a private key: use the public key, whose file ends with .pub");
    }

    @Test
    void ourOwnKeySignsAsAnSshKeyDoes() throws IOException {
        JsonNode vector = signature("Ed25519 from a seed");
        Signer signer = SignatureSchemes.ed25519().signer(HEX.parseHex(text(vector, "seed")));

        SshSignature signature =
                SshSignature.sign(signer, text(vector, "namespace"), HEX.parseHex(text(vector, "message")));

        assertThat(signature.toText()).isEqualTo(text(vector, "signature"));
    }

    @ParameterizedTest
    @CsvSource({"ed25519", "ecdsa", "ed25519-sk", "ecdsa-sk"})
    void aSignatureOfSshKeygenIsWrittenAsItWasReadAndHasNoSpareByte(String type) throws IOException {
        String text = text(signature("ssh-keygen: " + type + " with sha512"), "signature");
        SshSignature signature = SshSignature.parse(text);
        byte[] bytes = signature.toBytes();

        assertThat(signature.toText()).isEqualTo(text);
        assertThat(isValid(bytes)).isTrue();
        for (int at = 0; at < bytes.length; at++) {
            byte[] changed = bytes.clone();
            changed[at] ^= 2;
            assertThat(isValid(changed)).as("with byte %d changed", at).isFalse();
            assertThat(isValid(Arrays.copyOf(bytes, at))).as("cut at %d", at).isFalse();
        }
    }

    private static boolean isValid(byte[] bytes) {
        SshSignature signature;
        try {
            signature = SshSignature.decode(bytes);
        } catch (IllegalArgumentException malformed) {
            return false;
        }
        return signature.verifies("quorate-vote", "quorate test vector".getBytes(US_ASCII));
    }

    private static JsonNode signature(String name) throws IOException {
        return signatures().stream()
                .filter(vector -> vector.getName().equals(name))
                .findFirst()
                .orElseThrow()
                .getPayload();
    }

    private static List<Named<JsonNode>> cases(String file) throws IOException {
        return new ObjectMapper()
                .readTree(Path.of("../docs/spec/vectors", file).toFile())
                .valueStream()
                .map(vector -> Named.of(text(vector, "name"), vector))
                .toList();
    }

    private static String text(JsonNode vector, String member) {
        return vector.required(member).asString();
    }
}
