package io.quorate.protocol.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.Samples;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** network.md, Link budgets. */
class ForwarderTest {
    private static final PublicKey SENDER = PublicKey.of(new byte[32]);
    private static final PeerId BOB = new PeerId("12D3bob");

    private final RecordingNetwork network = new RecordingNetwork();
    private final Set<TransactionId> settled = new HashSet<>();
    private final Peers peers = new Peers();
    private final Forwarder forwarder = new Forwarder(peers, network, PeerLimits.ofValidators(() -> this.nanos));
    private long nanos;

    ForwarderTest() {
        peers.connected(BOB, Optional.empty());
    }

    private static Transaction transaction(long salt, int bytes) {
        return Samples.unsigned(SENDER, salt, bytes);
    }

    private void flushAfter(long millis) {
        nanos += millis * 1_000_000;
        forwarder.flush(id -> !settled.contains(id));
    }

    /** Queues 12 MB of one member, and sends as much as the burst allows. */
    private List<Transaction> saturate() {
        List<Transaction> flood = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            flood.add(transaction(i, 60_000));
            forwarder.add(BOB, flood.get(i), "mallory");
        }
        flushAfter(0);
        return flood;
    }

    private List<Message.TransactionsMessage> sent() {
        return network.messages().stream()
                .map(Message.TransactionsMessage.class::cast)
                .toList();
    }

    private List<Transaction> forwarded() {
        return sent().stream()
                .flatMap(message -> message.transactions().stream())
                .toList();
    }

    @Test
    void aBacklogLeavesAtTheRateOfTheBudgetAndNothingIsLost() {
        List<Transaction> flood = saturate();

        for (long millis = 0; forwarded().size() < flood.size(); millis += 10) {
            long withoutTheLast = sent().subList(0, sent().size() - 1).stream()
                    .mapToLong(Forwarder::cost)
                    .sum();
            assertThat(withoutTheLast).isLessThan((2 << 20) + millis * 8 * 1024);
            assertThat(millis).isLessThan(10_000);
            flushAfter(10);
        }
        assertThat(forwarded()).isEqualTo(flood);
    }

    @Test
    void manyShortTransactionsAreCoalesced() {
        for (int i = 0; i < 10_000; i++) {
            forwarder.add(BOB, transaction(i, 1), "mallory");
            flushAfter(i % 10 == 0 ? 1 : 0);
        }
        flushAfter(1_000);

        assertThat(forwarded()).hasSize(10_000);
        assertThat(sent()).as("one second's messages and a burst").hasSizeLessThan(1_300);
    }

    @Test
    void anotherMembersTransactionOvertakesTheBacklog() {
        saturate();
        network.sent.clear();
        Transaction honest = transaction(-1, 1);

        forwarder.add(BOB, honest, "acme");
        flushAfter(200);

        assertThat(sent().get(0).transactions()).contains(honest);
    }

    @Test
    void aPassLeavesAtOnceAlthoughTheBudgetIsUsedUp() {
        saturate();
        network.sent.clear();

        forwarder.pass(BOB, Round.of(1, 7));
        flushAfter(0);

        assertThat(sent()).containsExactly(new Message.TransactionsMessage(Optional.of(Round.of(1, 7)), List.of()));
    }

    @Test
    void transactionRemovedFromTheMempoolIsNotForwarded() {
        saturate().forEach(transaction -> settled.add(transaction.id()));
        network.sent.clear();

        flushAfter(10_000);

        assertThat(sent()).isEmpty();
    }
}
