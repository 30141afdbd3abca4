package io.quorate.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ledger.md, Work. */
class WorkSharesTest {
    private final Transaction ofAcme = transaction(1);
    private final Transaction ofBolt = transaction(2);

    private static Transaction transaction(int salt) {
        return new Transaction.Draft(
                        new ChainId(Hash.ZERO),
                        PublicKey.of(new byte[32]),
                        new Transaction.Salt(0, salt),
                        new BlockTime(1),
                        List.of())
                .signed(Signature.of(new byte[64]));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theLeadersOwnLimitEndsTheShareOfOneSourceOnly(int sources) {
        WorkShares shares = new WorkShares(
                List.of(ofAcme, ofBolt).subList(0, sources),
                () -> 1_000,
                transaction -> Optional.of(new Application.Share(
                        transaction.equals(ofAcme) ? "acme" : "bolt", Application.Share.Kind.GENERAL)));

        shares.add(ofAcme, 999);
        assertThat(shares.isUsedUp(ofAcme)).isFalse();

        shares.add(ofAcme, 1);
        assertThat(shares.isUsedUp(ofAcme)).isTrue();
        assertThat(shares.isUsedUp(ofBolt)).isFalse();
    }

    @Test
    void aLimitThatFallsDuringTheBlockEndsOnlyTheSharesThatExceedIt() {
        AtomicLong limit = new AtomicLong(1_000);
        WorkShares shares = new WorkShares(
                List.of(ofAcme, ofBolt),
                limit::get,
                transaction -> Optional.of(new Application.Share(
                        transaction.equals(ofAcme) ? "acme" : "bolt", Application.Share.Kind.GENERAL)));
        shares.add(ofAcme, 500);

        limit.set(100);

        assertThat(shares.isUsedUp(ofAcme)).isTrue();
        assertThat(shares.isUsedUp(ofBolt)).isFalse();
    }
}
