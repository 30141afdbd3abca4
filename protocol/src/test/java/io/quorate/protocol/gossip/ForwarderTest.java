package io.quorate.protocol.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.Samples;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.mempool.Entry;
import io.quorate.protocol.mempool.Mempool;
import io.quorate.protocol.mempool.MempoolConfig;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** consensus.md, Forwarding. */
class ForwarderTest {
    private static final PublicKey SENDER = PublicKey.of(new byte[32]);
    private static final PeerId BOB = new PeerId("12D3bob");

    private final RecordingNetwork network = new RecordingNetwork();
    private final Mempool mempool = new Mempool(new MempoolConfig(20_000, 64 << 20, 20_000), transaction -> false);

    private final Forwarder forwarder = new Forwarder(mempool, network, id -> this.withheld.contains(id));
    private final List<TransactionId> withheld = new ArrayList<>();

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
    void aNewLinkCarriesWhatIsPendingOnceAndBeforeAnythingNewer() {
        forwarder.disconnected(BOB);
        pending(transaction(1, 1), "acme");
        Entry second = pending(transaction(2, 1), "acme");

        forwarder.connected(BOB);
        forwarder.broadcast(second);
        forwarder.broadcast(pending(transaction(3, 1), "acme"));
        forwarder.flush();

        assertThat(forwarded()).containsExactly(transaction(1, 1), transaction(2, 1), transaction(3, 1));
    }

    @Test
    void aWithheldTransactionIsNotRelayedAheadOfANewerOne() {
        withheld.add(pending(transaction(1, 1), "acme").transaction().id());

        forwarder.relay(BOB, pending(transaction(2, 1), "acme"));
        forwarder.flush();

        assertThat(forwarded()).containsExactly(transaction(2, 1));
    }

    @Test
    void aTransactionThatHasLeftTheMempoolIsNotForwarded() {
        forwarder.add(BOB, pending(transaction(1, 1), "acme"));
        mempool.remove(List.of(transaction(1, 1).id()));

        forwarder.flush();

        assertThat(sent()).isEmpty();
    }

    @Test
    void aTransactionIsRelayedOnceAndAfterTheOlderOnesOfItsKey() {
        forwarder.broadcast(pending(transaction(1, 1), "acme"));
        forwarder.flush();
        Entry leftToAnotherPath = pending(transaction(2, 1), "acme");
        Entry newest = pending(transaction(3, 1), "acme");

        for (Entry copy : List.of(newest, leftToAnotherPath, newest)) {
            forwarder.relay(BOB, copy);
            forwarder.flush();
        }

        assertThat(forwarded()).containsExactly(transaction(1, 1), transaction(2, 1), transaction(3, 1));
    }
}
