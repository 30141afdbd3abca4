package io.quorate.protocol.replica;

import io.quorate.protocol.gossip.Relay;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.PendingTransaction;
import io.quorate.protocol.port.TrafficClass;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.CoreInvariant;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds back the messages of a step until the journal is durable. A vote that left earlier could be forgotten in a
 * crash, and the validator might then sign a conflicting one. The outbox also knows whether the step needs a sync at
 * all, which spares most steps the disk. See consensus.md, Persist before send.
 */
final class Outbox implements Relay {
    private final Network network;
    private final CheckedJournal journal;
    private final List<Runnable> held = new ArrayList<>();
    private final List<Runnable> heldGossip = new ArrayList<>();
    private boolean holdsLongProposal;
    private boolean needsSync;

    Outbox(Network network, CheckedJournal journal) {
        this.journal = journal;
        this.network = network;
    }

    @Override
    public void send(PeerId peer, Message message) {
        // A finalization is journaled without a sync. Every message but gossiped transactions may reveal it or depend
        // on it, and so needs one.
        needsSync = true;
        held.add(() -> network.send(peer, message));
    }

    @Override
    public void forward(PeerId peer, Message message) {
        note(message);
        held.add(() -> network.send(peer, message));
    }

    @Override
    public void broadcast(Message message) {
        note(message);
        afterSync(() -> network.broadcast(message));
    }

    @Override
    public void gossip(PeerId peer, List<PendingTransaction> transactions) {
        heldGossip.add(() -> network.gossip(peer, transactions));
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
        held.add(() -> network.penalize(peer, peerFault, reason));
    }

    private void note(Message message) {
        holdsLongProposal |= message instanceof Message.ProposalMessage whole
                && Message.CompactProposal.suits(whole.proposal().block().header());
    }

    /** Returns whether a proposal waits that may be sent in compact form. */
    boolean holdsLongProposal() {
        return holdsLongProposal;
    }

    /** Runs an action after the whole journal is durable. */
    void afterSync(Runnable action) {
        requireSync();
        held.add(action);
    }

    @Override
    public void afterStep(Runnable action) {
        held.add(action);
    }

    /** Makes this step end with a sync. */
    void requireSync() {
        needsSync = true;
    }

    /** Returns whether the journal must be synced before {@link #release}. */
    boolean needsSync() {
        return needsSync;
    }

    /**
     * Sends all messages and runs all actions, in order. The caller has synced the journal if {@link #needsSync} asked
     * for it.
     */
    void release() {
        CoreInvariant.NOTHING_IS_SENT_UNSYNCED.require(
                needsSync ? journal.isSynced() : journal.isSyncedExceptFinalizations(), "at the end of a step");
        needsSync = false;
        held.addAll(holdsLongProposal ? 0 : held.size(), heldGossip);
        heldGossip.clear();
        holdsLongProposal = false;
        if (!held.isEmpty()) {
            List<Runnable> now = List.copyOf(held);
            held.clear();
            network.batch(() -> now.forEach(Runnable::run));
        }
    }
}
