package io.quorate.protocol.ingress;

import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Drops the blocks and snapshot data that this node did not request, before they cost a signature check or a place in a
 * queue (network.md, Defence). It wraps the network in order to see the requests. An unrequested response is no fault:
 * it may answer an old request, or one of an earlier process.
 *
 * <p>The requests to {@link #MAX_PEERS} peers are remembered. Beyond that the least recently used peer is forgotten, and
 * its responses have to be requested again. Thread-safe.
 */
public final class ResponseFilter implements Network {
    private static final int MAX_PEERS = 1_024;

    /**
     * The maximum number of snapshot replies that one peer may owe. A download requests fewer from a peer at a time.
     */
    private static final int MAX_SNAPSHOT_REPLIES = 256;

    private final Network network;
    private final Map<PeerId, Requests> requests = new LinkedHashMap<>(16, 0.75f, true);

    private static final class Requests {
        private final RequestedBlocks blocks = new RequestedBlocks();
        private int snapshotReplies;
    }

    /** Wraps a network. */
    public ResponseFilter(Network network) {
        this.network = network;
    }

    /** Returns whether a received message should be processed. Each request admits its response once. */
    public boolean admit(PeerId from, Message message) {
        return switch (message.kind()) {
            case BLOCK_RESPONSE -> takeBlock(from, (Message.BlockResponse) message);
            case SNAPSHOT ->
                SnapshotContent.expectsReply(((Message.SnapshotMessage) message).content()) || takeSnapshotReply(from);
            case PROPOSAL,
                    VOTE,
                    CERTIFICATE,
                    TRANSACTIONS,
                    STATUS,
                    VOTE_REQUEST,
                    BLOCK_REQUEST,
                    RANGE_REQUEST,
                    EVIDENCE,
                    HISTORY_REQUEST,
                    HISTORY_RESPONSE -> true;
        };
    }

    private synchronized boolean takeBlock(PeerId from, Message.BlockResponse response) {
        Requests made = requests.get(from);
        return made != null && made.blocks.take(response);
    }

    private synchronized boolean takeSnapshotReply(PeerId from) {
        Requests made = requests.get(from);
        if (made == null || made.snapshotReplies == 0) {
            return false;
        }
        made.snapshotReplies--;
        return true;
    }

    private synchronized void record(PeerId peer, Consumer<Requests> request) {
        request.accept(requests.computeIfAbsent(peer, first -> new Requests()));
        if (requests.size() > MAX_PEERS) {
            requests.remove(requests.keySet().iterator().next());
        }
    }

    @Override
    public void send(PeerId peer, Message message) {
        // A request is recorded before it is sent, since the response may arrive at once.
        if (message instanceof Message.BlockRequest request) {
            record(peer, made -> made.blocks.add(request));
        } else if (message instanceof Message.RangeRequest request) {
            record(peer, made -> made.blocks.add(request));
        } else if (message instanceof Message.SnapshotMessage snapshot
                && SnapshotContent.expectsReply(snapshot.content())) {
            record(peer, made -> made.snapshotReplies = Math.min(MAX_SNAPSHOT_REPLIES, made.snapshotReplies + 1));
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
    public void penalize(PeerId peer, PeerFault peerFault, String reason) {
        network.penalize(peer, peerFault, reason);
    }
}
