package io.quorate.crypto.keystore;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DevelopmentKeysTest {
    @Test
    void seedsAreHashesOfThePublishedTexts() {
        assertThat(DevelopmentKeys.ALICE.consensus().seed())
                .isEqualTo(Sha256.hash("quorate development key: alice validator".getBytes(StandardCharsets.US_ASCII))
                        .toBytes());
        assertThat(DevelopmentKeys.FERDIE.operator().seed())
                .isEqualTo(Sha256.hash("quorate development key: ferdie instance".getBytes(StandardCharsets.US_ASCII))
                        .toBytes());
    }

    @Test
    void theKeysOfAliceNeverChange() {
        // Existing chains and bootnode addresses contain them.
        assertThat(DevelopmentKeys.ALICE.node().publicKey())
                .isEqualTo(PublicKey.fromHex("a27cd174a1ceaee250ecf7b0b40ec49e54c2135d69d349e5f8a405cea69d8e5b"));
        assertThat(DevelopmentKeys.ALICE.consensus().publicKey())
                .isEqualTo(PublicKey.fromHex("4ea33eb10e1aa6866b69a65bb705899bbc0ecd1afd2a34692183b69511292f9c"));
        assertThat(DevelopmentKeys.ALICE.operator().publicKey())
                .isEqualTo(PublicKey.fromHex("f08c81459b7139dc7d00c08312dbe703b6e4a01b6f7c5a8c0365ff782699b3ba"));
    }

    @Test
    void allKeysAreDifferentAndRecognized() {
        Set<PublicKey> keys = new HashSet<>();
        for (DevelopmentKeys person : DevelopmentKeys.values()) {
            for (KeyEntry key : new KeyEntry[] {person.node(), person.consensus(), person.operator()}) {
                assertThat(keys.add(key.publicKey())).isTrue();
                assertThat(DevelopmentKeys.isDevelopmentKey(SignatureSchemes.ed25519(), key.publicKey()))
                        .isTrue();
            }
        }
        assertThat(keys).hasSize(18);
    }

    @ParameterizedTest
    @MethodSource("schemes")
    void consensusKeysExistForEachScheme(String id) {
        SignatureScheme scheme = SignatureSchemes.byId(id).orElseThrow();
        KeyEntry key = DevelopmentKeys.BOB.consensus(scheme);
        assertThat(key.scheme()).isSameAs(scheme);
        assertThat(key.seed()).startsWith(DevelopmentKeys.BOB.consensus().seed());
        assertThat(DevelopmentKeys.isDevelopmentKey(scheme, key.publicKey())).isTrue();
    }

    static List<String> schemes() {
        return SignatureSchemes.IDS;
    }

    @Test
    void longSeedsAreExtendedWithFurtherHashes() {
        SignatureScheme falcon = SignatureSchemes.byId("falcon-1024-round3").orElseThrow();
        byte[] second = Sha256.hash("quorate development key: bob validator 2".getBytes(StandardCharsets.US_ASCII))
                .toBytes();
        assertThat(DevelopmentKeys.BOB.consensus(falcon).seed()).endsWith(Arrays.copyOf(second, 16));
    }

    @Test
    void otherKeysAreNotDevelopmentKeys() {
        PublicKey other = SignatureSchemes.ed25519().signer(new byte[32]).publicKey();
        assertThat(DevelopmentKeys.isDevelopmentKey(SignatureSchemes.ed25519(), other))
                .isFalse();
    }

    @Test
    void areFoundByTheirCommandLineNames() {
        assertThat(DevelopmentKeys.byName("alice")).contains(DevelopmentKeys.ALICE);
        assertThat(DevelopmentKeys.byName("ferdie")).contains(DevelopmentKeys.FERDIE);
        assertThat(DevelopmentKeys.byName("Alice")).isEmpty();
        assertThat(DevelopmentKeys.byName("mallory")).isEmpty();
    }
}
