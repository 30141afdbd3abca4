package io.quorate.protocol.ingress;

import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.PeerMemory;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.PendingTransaction;
import io.quorate.protocol.port.TrafficClass;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Drops the blocks and snapshot data that this node did not request, before they cost a signature check or a place in a
 * queue (network.md, Defence). It wraps the network in order to see the requests. An unrequested response is no fault:
 * it may answer an old request, or one of an earlier process.
 *
 * <p>The requests to {@link #MAX_PEERS} peers are remembered. Beyond that the party with the most peers loses one,
 * whose responses have to be requested again. Thread-safe.
 */
public final class ResponseFilter implements Network {
    private static final int MAX_PEERS = 1_024;

    /**
     * The maximum number of snapshot replies that one peer may owe. A download requests fewer from a peer at a time.
     */
    private static final int MAX_SNAPSHOT_REPLIES = 256;

    private final Network network;
    private final PeerLimits limits;
    private final PeerMemory<Requests> requests = new PeerMemory<>(MAX_PEERS);

    private static final class Requests {
        private final RequestedBlocks blocks = new RequestedBlocks();
        private int snapshotReplies;
    }

    /** Wraps a network. */
    public ResponseFilter(Network network, PeerLimits limits) {
        this.network = network;
        this.limits = limits;
    }

    /** Returns whether a received message should be processed. Each request admits its response once. */
    public boolean admit(PeerId from, Message message) {
        return switch (message) {
            case Message.BlockResponse response -> takeBlock(from, response);
            case Message.BlockTransactions answer -> takeTransactions(from, answer);
            case Message.SnapshotMessage snapshot ->
                SnapshotContent.expectsReply(snapshot.content()) || takeSnapshotReply(from);
            case Message.ProposalMessage _,
                    Message.CompactProposal _,
                    Message.VoteMessage _,
                    Message.CertificateMessage _,
                    Message.TransactionsMessage _,
                    Message.StatusMessage _,
                    Message.VoteRequest _,
                    Message.BlockRequest _,
                    Message.RangeRequest _,
                    Message.EvidenceMessage _,
                    Message.HistoryRequest _,
                    Message.HistoryResponse _ -> true;
        };
    }

    private synchronized boolean takeBlock(PeerId from, Message.BlockResponse response) {
        return requests.get(from).map(made -> made.blocks.take(response)).orElse(false);
    }

    private synchronized boolean takeTransactions(PeerId from, Message.BlockTransactions answer) {
        return requests.get(from).map(made -> made.blocks.take(answer.block())).orElse(false);
    }

    private synchronized boolean takeSnapshotReply(PeerId from) {
        Optional<Requests> owing = requests.get(from).filter(made -> made.snapshotReplies > 0);
        owing.ifPresent(made -> made.snapshotReplies--);
        return owing.isPresent();
    }

    private synchronized void record(PeerId peer, Consumer<Requests> request) {
        Requests made = requests.get(peer).orElseGet(Requests::new);
        request.accept(made);
        requests.put(peer, limits.connection(peer), made);
    }

    @Override
    public void send(PeerId peer, Message message) {
        // A request is recorded before it is sent, since the response may arrive at once.
        switch (message) {
            case Message.BlockRequest request -> record(peer, made -> made.blocks.add(request));
            case Message.RangeRequest request -> record(peer, made -> made.blocks.add(request));
            case Message.SnapshotMessage snapshot
            when SnapshotContent.expectsReply(snapshot.content()) ->
                record(peer, made -> made.snapshotReplies = Math.min(MAX_SNAPSHOT_REPLIES, made.snapshotReplies + 1));
            default -> {}
        }
        network.send(peer, message);
    }

    @Override
    public void broadcast(Message message) {
        network.broadcast(message);
    }

    @Override
    public void batch(Runnable sends) {
        network.batch(sends);
    }

    @Override
    public void gossip(PeerId peer, List<PendingTransaction> transactions) {
        network.gossip(peer, transactions);
    }

    @Override
    public boolean hasRoom(PeerId peer, TrafficClass traffic) {
        return network.hasRoom(peer, traffic);
    }

    @Override
    public boolean isOnItsWay(PeerId peer, BlockId block, Duration transit) {
        return network.isOnItsWay(peer, block, transit);
    }

    @Override
    public void penalize(PeerId peer, PeerFault peerFault, String reason) {
        network.penalize(peer, peerFault, reason);
    }
}
