package io.quorate.node.runtime.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.mempool.DivergenceIsolation.Isolated;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeftOutTransactionsTest {
    private final Transaction held = transaction(1);
    private final Transaction other = transaction(2);
    private final List<Transaction> pending = new ArrayList<>(List.of(held, other));
    private final List<Isolated> isolated = new ArrayList<>();
    private Duration starvedFor = Duration.ZERO;
    private final LeftOutTransactions leftOut = new LeftOutTransactions(
            () -> pending,
            () -> isolated,
            () -> starvedFor,
            transaction -> Optional.of(transaction.equals(held) ? "acme" : "bob"));

    private static Transaction transaction(long salt) {
        Signer key = DevelopmentKeys.ALICE.operator().signer();
        Transaction.Draft draft = new Transaction.Draft(
                new ChainId(Hash.ZERO),
                key.publicKey(),
                new Transaction.Salt(0, salt),
                new BlockTime(1_000),
                List.of(new byte[] {1}));
        return draft.signed(key.sign(draft.signingBytes()));
    }

    @Test
    void onlyAnIsolatedMemberLearnsOfItsIsolationAlsoAfterTheExpiry() {
        isolated.add(new Isolated("acme", List.of("dice")));
        assertThat(leftOut.explain(other.id())).isEmpty();
        assertThat(leftOut.explain(held.id())).isPresent();

        pending.clear();
        isolated.clear();
        assertThat(leftOut.explain(held.id()).orElseThrow()).contains("member acme", "module dice");
    }

    @Test
    void aTransactionThatMerelyWaitsHasNoExplanationUntilItIsOverdue() {
        assertThat(leftOut.explain(other.id())).isEmpty();

        starvedFor = Duration.ofSeconds(1);
        assertThat(leftOut.explain(other.id()).orElseThrow()).contains("finalize blocks without it");
    }
}
