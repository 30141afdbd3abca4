package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SignatureLoadTest {
    private long nanos;
    /** A peer's id is the name of its validator and a digit. */
    private final SignatureLoad load = new SignatureLoad(
            peer -> DevelopmentKeys.byName(peer.text().substring(0, peer.text().length() - 1))
                    .map(keys -> keys.validator().publicKey()),
            PublicKey::brief,
            () -> nanos);

    private Map<PublicKey, Long> afterAPeriodOf(Map<String, Integer> signatures) {
        signatures.forEach((peer, count) -> load.received(new PeerId(peer), batch(count)));
        nanos += SignatureLoad.PERIOD.toNanos();
        load.check(4);
        return load.flooding();
    }

    private static Message batch(int count) {
        Transaction transaction = new Transaction.Draft(
                        new ChainId(Hash.ZERO),
                        PublicKey.of(new byte[32]),
                        new Transaction.Salt(0, 0),
                        BlockTime.EPOCH,
                        List.of(new byte[1]))
                .signed(Signature.of(new byte[64]));
        return new Message.TransactionsMessage(Optional.empty(), Collections.nCopies(count, transaction));
    }

    @Test
    void allNodesOfAValidatorCountTogetherUntilTheFloodEnds() {
        assertThat(afterAPeriodOf(
                        Map.of("bob1", 20, "charlie1", 20, "dave1", 9_000, "dave2", 9_000, "stranger1", 90_000)))
                .isEqualTo(Map.of(DevelopmentKeys.DAVE.validator().publicKey(), 3_600L));
        assertThat(afterAPeriodOf(Map.of("bob1", 20, "charlie1", 20, "dave1", 9_000)))
                .isEmpty();
    }

    @Test
    void aValidatorWithAllTheClientsIsNotNamedWhileThisNodeIsStalled() {
        assertThat(afterAPeriodOf(Map.of("bob1", 10_000, "charlie1", 10_000, "dave1", 50_000)))
                .isEmpty();
    }

    @Test
    void aValidatorThatServesOldBlocksIsNotNamed() {
        Certificate certificate = new Certificate(
                Subject.nullify(Round.of(1, 1)),
                Signers.none(1).with(new ValidatorIndex(0)),
                List.of(Signature.of(new byte[64])));
        Collections.nCopies(50_000, certificate).forEach(load::certified);

        assertThat(afterAPeriodOf(Map.of("bob1", 20, "charlie1", 20, "dave1", 50_000)))
                .isEmpty();
    }
}
