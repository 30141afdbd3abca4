package io.quorate.protocol.port;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Message.TransactionsMessage;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends messages to peers (network.md, Sending). Never blocks. The default methods are those of a network whose connections take
 * everything at once, so a wrapper must override them.
 */
public interface Network {
    /** Discards all messages, for a replica without peers. */
    Network NONE = new Network() {
        @Override
        public void send(PeerId peer, Message message) {}

        @Override
        public void broadcast(Message message) {}

        @Override
        public void penalize(PeerId peer, PeerFault peerFault, String reason) {}
    };

    /** Sends to one peer; does nothing if it is disconnected. */
    void send(PeerId peer, Message message);

    /** Sends to every connected peer. */
    void broadcast(Message message);

    /** Sends pending transactions to a peer, each unless it leaves the mempool before its turn. */
    default void gossip(PeerId peer, List<PendingTransaction> transactions) {
        List<Transaction> batch = new ArrayList<>();
        for (Transaction transaction : transactions.stream()
                .flatMap(each -> each.transaction().stream())
                .toList()) {
            if (batch.size() == TransactionsMessage.MAX_COUNT
                    || (!batch.isEmpty()
                            && Block.bodySize(batch) + transaction.size() > TransactionsMessage.MAX_BYTES)) {
                send(peer, new TransactionsMessage(batch));
                batch.clear();
            }
            batch.add(transaction);
        }
        if (!batch.isEmpty()) {
            send(peer, new TransactionsMessage(batch));
        }
    }

    /** Returns whether so little of a class waits for a peer that another answer should be prepared. Any thread. */
    default boolean hasRoom(PeerId peer, TrafficClass traffic) {
        return true;
    }

    /** Returns whether a whole copy of a block waits for a peer, or has left as an answer within the given time. */
    default boolean isOnItsWay(PeerId peer, BlockId block, Duration transit) {
        return false;
    }

    /**
     * Runs {@code sends}. The messages that it sends on this thread may wait until it ends, and then leave together.
     */
    default void batch(Runnable sends) {
        sends.run();
    }

    /** Reports a fault of a peer, which lowers its reputation. */
    void penalize(PeerId peer, PeerFault peerFault, String reason);
}
