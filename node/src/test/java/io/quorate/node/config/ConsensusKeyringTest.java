package io.quorate.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** validators.md, Keys. */
class ConsensusKeyringTest {
    @TempDir
    private Path directory = Path.of("");

    /** The keyring of a node that starts. */
    private ConsensusKeyring open() {
        Keystore keystore = Keystore.open(directory);
        return ConsensusKeyring.open(
                keystore,
                Optional.empty(),
                keystore.loadOrGenerate(KeyPurpose.CONSENSUS.id(), KeyPurpose.CONSENSUS, Optional.empty()),
                SignatureSchemes.byId("ed25519,ml-dsa-65").orElseThrow());
    }

    private static ValidatorSet naming(PublicKey key) {
        return ValidatorSet.of(List.of(new Validator(key, new VotingPower(1))));
    }

    private static PublicKey key(Optional<Signer> signer) {
        return signer.orElseThrow().publicKey();
    }

    @Test
    void validatorSetDeterminesTheActiveKey() {
        ConsensusKeyring keyring = open();
        PublicKey first = keyring.active().orElseThrow();

        PublicKey next = key(keyring.next());

        assertThat(key(keyring.next())).as("asked again").isEqualTo(next);
        assertThat(List.of(first.length(), next.length()))
                .as("from the chain's first scheme to the last")
                .containsExactly(32, 1952);
        assertThat(keyring.begin(naming(first))).isFalse();
        assertThat(keyring.in(naming(first)).orElseThrow()).isEqualTo(first);
        assertThat(keyring.begin(naming(next))).isTrue();
        assertThat(keyring.active().orElseThrow()).isEqualTo(next);
        assertThat(keyring.begin(naming(next))).isFalse();
    }

    @Test
    void aRestartAtAnyMomentFindsTheKeyOfEachEpoch() {
        PublicKey first = open().active().orElseThrow();
        PublicKey next = key(open().next());

        assertThat(open().in(naming(first)).orElseThrow()).isEqualTo(first);
        // The epoch began while the node was down.
        assertThat(open().begin(naming(next))).isTrue();

        ConsensusKeyring later = open();
        assertThat(later.active().orElseThrow()).isEqualTo(next);
        assertThat(later.in(naming(first)).orElseThrow())
                .as("after a power failure")
                .isEqualTo(first);
        assertThat(later.begin(naming(next))).isFalse();
        assertThat(key(later.next())).as("the next rotation").isNotIn(first, next);
    }
}
