package io.quorate.protocol.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.Samples;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Transaction;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReceivedTransactionsTest {
    private long nanos;
    private final ReceivedTransactions received = new ReceivedTransactions(() -> nanos);

    private Transaction deliver(String member, long salt) {
        Transaction transaction = Samples.unsigned(PublicKey.of(new byte[32]), salt, 64_000);
        received.add(
                ResourceScope.validatorOf(member).connection(""),
                new Message.TransactionsMessage(List.of(transaction)));
        return transaction;
    }

    private boolean holds(Transaction transaction) {
        return received.find(List.of(transaction.leafHash())).contains(transaction);
    }

    @Test
    void aFloodDisplacesOnlyItsSendersOldestAndNoCopyOfAnother() {
        Transaction copied = deliver("eve", 0);
        deliver("bob", 0);
        Transaction oldest = deliver("eve", 1);
        for (int salt = 2; salt < 100; salt++) {
            deliver("eve", salt);
        }
        assertThat(holds(copied)).isTrue();
        assertThat(holds(oldest)).isFalse();
        assertThat(holds(deliver("eve", 100))).isTrue();
    }

    @Test
    void finalTransactionsTakeNoRoom() {
        Transaction pending = deliver("bob", 0);
        for (int salt = 1; salt < 100; salt++) {
            Transaction transaction = deliver("bob", salt);
            received.finalized(List.of(transaction));
            assertThat(holds(transaction)).isFalse();
        }

        assertThat(holds(pending)).isTrue();
    }

    @Test
    void transactionsAreForgottenAfterTwoSeconds() {
        Transaction transaction = deliver("bob", 0);
        nanos += 2_000_000_001L;
        received.dropOld();
        assertThat(holds(transaction)).isFalse();
    }
}
