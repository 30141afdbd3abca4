package io.quorate.crypto.signature;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.Security;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class SignatureSchemesTest {
    @Test
    void schemesAreFoundByTheirIds() {
        assertThat(SignatureSchemes.byId("ed25519+falcon-1024").map(SignatureScheme::id))
                .contains("ed25519+falcon-1024-round3");
        assertThat(SignatureSchemes.byId("ed25519")).containsSame(SignatureSchemes.ed25519());
        for (String id : SignatureSchemes.IDS) {
            SignatureScheme scheme = SignatureSchemes.byId(id).orElseThrow();
            assertThat(scheme.id()).isEqualTo(id);
            assertThat(SignatureSchemes.byId(id)).containsSame(scheme);
        }
        for (String id : new String[] {
            "ed25519,",
            "ed25519,ed25519",
            "ed25519,rot13",
            "Ed25519",
            "",
            "+",
            "ml-dsa-65+ed25519",
            "ed25519+ed25519",
            "falcon-512",
            "falcon-1024,falcon-1024-round3"
        }) {
            assertThat(SignatureSchemes.byId(id)).as(id).isEmpty();
        }
    }

    /** The length of a key names its scheme. */
    @Test
    void severalSchemesAcceptKeysOfEach() {
        SignatureScheme all =
                SignatureSchemes.byId(String.join(",", SignatureSchemes.IDS)).orElseThrow();
        byte[] message = {1};
        for (String id : SignatureSchemes.IDS) {
            SignatureScheme one = SignatureSchemes.byId(id).orElseThrow();
            Signer signer = one.signer(new byte[one.seedLength()]);
            assertThat(all.members()).contains(one);
            assertThat(all.isCanonicalKey(signer.publicKey())).isTrue();
            assertThat(all.verify(signer.publicKey(), message, signer.sign(message)))
                    .isTrue();
            assertThat(all.verify(signer.publicKey(), new byte[0], signer.sign(message)))
                    .isFalse();
            assertThat(signer.publicKey().length()).isLessThanOrEqualTo(all.publicKeyLength());
            assertThat(signer.sign(message).length()).isLessThanOrEqualTo(all.signatureLength());
        }
        assertThat(SignatureSchemes.IDS.stream()
                        .map(id -> SignatureSchemes.byId(id).orElseThrow().publicKeyLength()))
                .doesNotHaveDuplicates();
    }

    @Test
    @EnabledOnOs(
            value = OS.LINUX,
            architectures = "amd64",
            disabledReason = "the native library is optional on other platforms")
    void theNativeLibraryIsUsedWhereItWorks() {
        assertThat(SignatureSchemes.library("ed25519")).matches("ACCP [0-9.]+");
        assertThat(SignatureSchemes.library("ml-dsa-65")).matches("ACCP [0-9.]+");
        assertThat(SignatureSchemes.library("ed25519+ml-dsa-65")).matches("ACCP [0-9.]+");
        assertThat(SignatureSchemes.library("ed25519+falcon-1024-round3"))
                .matches("ACCP [0-9.]+ and BouncyCastle [0-9.]+");
    }

    @Test
    void theReferenceNamesItsVersion() {
        assertThat(new BouncyCastleEd25519().library()).matches("BouncyCastle [0-9.]+");
    }

    @Test
    void noProviderIsInstalledForTheWholeProcess() {
        SignatureSchemes.IDS.forEach(SignatureSchemes::library);
        assertThat(Security.getProviders())
                .extracting(provider -> provider.getClass().getName())
                .allMatch(name -> name.startsWith("sun.")
                        || name.startsWith("com.sun.")
                        || name.startsWith("org.jcp.")
                        || name.startsWith("apple."));
    }
}
