package io.quorate.protocol.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.Samples;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.WorkClocks;
import io.quorate.protocol.mempool.Entry;
import io.quorate.protocol.mempool.Mempool;
import io.quorate.protocol.mempool.MempoolConfig;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** network.md, Link budgets. */
class ForwarderTest {
    private static final PublicKey SENDER = PublicKey.of(new byte[32]);
    private static final PeerId BOB = new PeerId("12D3bob");

    private final RecordingNetwork network = new RecordingNetwork();
    private final Mempool mempool = new Mempool(new MempoolConfig(20_000, 64 << 20, 20_000), transaction -> false);

    /** All peers are connections of one validator. */
    private final PeerLimits limits = new PeerLimits(
            new LimitTree(WorkClocks.of(() -> this.nanos)),
            peer -> ResourceScope.validatorOf("bob").connection(peer.text()));

    private final Forwarder forwarder = new Forwarder(mempool, network, limits);
    private long nanos;

    ForwarderTest() {
        forwarder.connected(BOB);
    }

    private static Transaction transaction(long salt, int bytes) {
        return Samples.unsigned(SENDER, salt, bytes);
    }

    private Entry pending(Transaction transaction, String member) {
        mempool.add(Verified.trusted(transaction), new Share(member, Share.Kind.GENERAL), 0);
        return mempool.entry(transaction.id()).orElseThrow();
    }

    private void flushAfter(long millis) {
        nanos += millis * 1_000_000;
        forwarder.flush();
    }

    /** Queues 12 MB of one member, and sends as much as the burst allows. */
    private List<Transaction> saturate() {
        List<Transaction> flood = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            flood.add(transaction(i, 60_000));
            forwarder.add(BOB, pending(flood.get(i), "mallory"));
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
    void aNewLinkCarriesWhatIsPendingOnceAndBeforeAnythingNewer() {
        forwarder.disconnected(BOB);
        pending(transaction(1, 1), "acme");
        Entry second = pending(transaction(2, 1), "acme");

        forwarder.connected(BOB);
        forwarder.broadcast(second);
        forwarder.broadcast(pending(transaction(3, 1), "acme"));
        flushAfter(0);

        assertThat(forwarded()).containsExactly(transaction(1, 1), transaction(2, 1), transaction(3, 1));
    }

    @Test
    void aTransactionIsRelayedOnceAndAfterTheOlderOnesOfItsKey() {
        forwarder.broadcast(pending(transaction(1, 1), "acme"));
        flushAfter(0);
        Entry leftToAnotherPath = pending(transaction(2, 1), "acme");
        Entry newest = pending(transaction(3, 1), "acme");

        for (Entry copy : List.of(newest, leftToAnotherPath, newest)) {
            forwarder.relay(BOB, copy);
            flushAfter(0);
        }

        assertThat(forwarded()).containsExactly(transaction(1, 1), transaction(2, 1), transaction(3, 1));
    }

    @Test
    void aPeerGainsNoBudgetByReconnectingUnderNewKeys() {
        saturate();

        for (int key = 0; key < 50; key++) {
            PeerId again = new PeerId("12D3bob" + key);
            forwarder.connected(again);
            flushAfter(0);
            forwarder.disconnected(again);
        }

        assertThat(sent().stream().mapToLong(Forwarder::cost).sum())
                .as("the burst and one message")
                .isLessThan(5 << 20);
    }

    @Test
    void manyShortTransactionsAreCoalesced() {
        for (int i = 0; i < 10_000; i++) {
            forwarder.add(BOB, pending(transaction(i, 1), "mallory"));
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

        forwarder.add(BOB, pending(honest, "acme"));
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
        mempool.remove(saturate().stream().map(Transaction::id).toList());
        network.sent.clear();

        flushAfter(10_000);

        assertThat(sent()).isEmpty();
    }
}
