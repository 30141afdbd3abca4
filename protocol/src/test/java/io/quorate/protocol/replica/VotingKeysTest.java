package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.types.ValidatorSet;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** validators.md, Keys: a node switches to a key in the epoch whose set names it. */
class VotingKeysTest {
    private final ValidatorSet set = new TestChain(Duration.ofHours(1), 1, 1).set;
    private final Signer member = TestChain.signer(1);
    private final Signer outsider = TestChain.signer(7);

    @Test
    void theKeyInTheSetReplacesTheActiveOne() {
        assertThat(VotingKeys.of(outsider, member).replacementFor(outsider.publicKey(), set))
                .contains(member.publicKey());
    }

    @Test
    void aPendingKeyWaitsForItsEpoch() {
        assertThat(VotingKeys.of(outsider, member).replacementFor(member.publicKey(), set))
                .isEmpty();
    }

    @Test
    void aNodeOutsideTheSetKeepsItsKey() {
        assertThat(VotingKeys.of(TestChain.signer(8), outsider).replacementFor(outsider.publicKey(), set))
                .isEmpty();
    }
}
