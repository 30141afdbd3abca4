package io.quorate.node.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.ingress.SeenTransactions;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Transaction;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SeenTransactionsTest {
    private static final Signer SIGNER = SignatureSchemes.ed25519().signer(new byte[32]);

    private static Transaction transaction(int number) {
        Transaction.Draft draft = new Transaction.Draft(
                new ChainId(Sha256.hash(new byte[] {1})),
                SIGNER.publicKey(),
                new Transaction.Salt(0, number),
                new BlockTime(1_000),
                List.of(new byte[] {1}));
        return draft.signed(SIGNER.sign(draft.signingBytes()));
    }

    @Test
    void onlyAddedTransactionsAreContained() {
        SeenTransactions seen = new SeenTransactions(64);
        seen.add(transaction(1));

        assertThat(seen.contains(transaction(1))).isTrue();
        assertThat(seen.contains(transaction(2))).isFalse();
    }

    @Test
    void aKnownIdWithAnotherSignatureIsNotContained() {
        SeenTransactions seen = new SeenTransactions(64);
        seen.add(transaction(1));
        byte[] bytes = transaction(1).bytes();
        bytes[bytes.length - 1] ^= 1;

        Transaction forged = Transaction.fromBytes(bytes);

        assertThat(forged.id()).isEqualTo(transaction(1).id());
        assertThat(seen.contains(forged)).isFalse();
    }

    @Test
    void nearlyAllOfTheNewestHalfIsContained() {
        SeenTransactions seen = new SeenTransactions(256);
        List<Transaction> all = IntStream.range(0, 2_000)
                .mapToObj(SeenTransactionsTest::transaction)
                .toList();
        for (Transaction transaction : all) {
            seen.add(transaction);
            seen.contains(all.get(0));
        }

        assertThat(all.subList(all.size() - 128, all.size()).stream().filter(seen::contains))
                .hasSizeGreaterThan(115);
        assertThat(all.stream().filter(seen::contains)).hasSize(256);
    }

    @Test
    void aRepeatedTransactionUsesOneEntry() {
        SeenTransactions seen = new SeenTransactions(8);
        seen.add(transaction(1));
        for (int i = 0; i < 1_000; i++) {
            seen.add(transaction(2));
        }

        assertThat(seen.contains(transaction(1))).isTrue();
    }

    @Test
    void everyByteOfALongSignatureIsCompared() {
        Transaction.Draft draft = new Transaction.Draft(
                transaction(1).chain(),
                PublicKey.of(new byte[1_952]),
                new Transaction.Salt(0, 0),
                new BlockTime(1_000),
                List.of(new byte[] {1}));
        byte[] signature = new byte[3_309];
        SeenTransactions seen = new SeenTransactions(64);
        seen.add(draft.signed(Signature.of(signature)));

        assertThat(seen.contains(draft.signed(Signature.of(signature)))).isTrue();
        signature[0] = 1;
        assertThat(seen.contains(draft.signed(Signature.of(signature)))).isFalse();
    }
}
