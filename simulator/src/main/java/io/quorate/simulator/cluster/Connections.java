package io.quorate.simulator.cluster;

import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.evidence.Offence;
import io.quorate.protocol.gossip.Reputation;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.LinkBudgetCheck;
import io.quorate.simulator.check.ResendCheck;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.network.SimulatedNetwork;
import java.time.Duration;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The connections of a node, and what it sends over them. Checks each message and vote of an honest node as it leaves.
 */
final class Connections implements Network {
    private static final Duration BAN = Duration.ofMinutes(1);

    private final World world;
    private final SimulatedNode node;
    private final VotePrerequisites votePrerequisites;
    private final ResendCheck resendCheck;
    private final LostVotes lostVotes;
    private final BitSet connected = new BitSet();
    private final EvidenceDeliveries evidenceDeliveries = new EvidenceDeliveries();
    private final LinkBudgetCheck linkBudgets;
    private final Reputation reputation;
    private final Map<Integer, Message> lastStatuses = new TreeMap<>();
    private long earliestDeparture;

    Connections(
            World world,
            SimulatedNode node,
            VotePrerequisites votePrerequisites,
            ResendCheck resendCheck,
            LostVotes lostVotes) {
        this.world = world;
        this.node = node;
        this.votePrerequisites = votePrerequisites;
        this.resendCheck = resendCheck;
        this.lostVotes = lostVotes;
        this.linkBudgets = new LinkBudgetCheck(node.number());
        this.reputation = new Reputation(() -> world.queue().now() / 1_000, BAN, BAN);
    }

    boolean has(SimulatedNode other) {
        return connected.get(other.number());
    }

    void add(SimulatedNode other) {
        connected.set(other.number());
        linkBudgets.connected(other.number());
    }

    void remove(SimulatedNode other) {
        connected.clear(other.number());
        evidenceDeliveries.forget(other.number());
    }

    void clear() {
        connected.clear();
        evidenceDeliveries.clear();
    }

    /** Delays all messages until a time, because a slow disk has not synced yet. */
    void waitUntil(long micros) {
        earliestDeparture = Math.max(earliestDeparture, micros);
    }

    /** A message arrived from another node. */
    void received(SimulatedNode from, Message message) {
        evidenceDeliveries.note(from.number(), message);
        if (from.changesKeys() && message instanceof Message.StatusMessage) {
            lastStatuses.put(from.number(), message);
        }
    }

    /** The last status that arrived from a node that changes its keys. */
    Optional<Message> lastStatus(SimulatedNode from) {
        return Optional.ofNullable(lastStatuses.get(from.number()));
    }

    /** The replica has learned of the connection to another node. */
    void knownToReplica(SimulatedNode other) {
        // A node that changes its keys may be between two connections in any step.
        if (!other.changesKeys()) {
            evidenceDeliveries.expect(other.number());
        }
    }

    /** A connected peer with which this node has not exchanged evidence of an offence, in either direction. */
    Optional<Integer> peerWithout(Offence offence) {
        return evidenceDeliveries.peerWithout(offence, connected);
    }

    @Override
    public void send(PeerId peer, Message message) {
        check(message);
        SimulatedNode to = world.machine(peer);
        if (to.changesKeys() && isRequest(message)) {
            long delay =
                    SimulatedNetwork.slowestMicros(world.scenario().conditions().delays());
            node.after(delay, () -> node.replaceRoute(to, peer));
        } else if (has(to)) {
            evidenceDeliveries.note(to.number(), message);
            transmit(to, message);
        }
    }

    private static boolean isRequest(Message message) {
        return message instanceof Message.VoteRequest
                || message instanceof Message.BlockRequest
                || message instanceof Message.RangeRequest
                || (message instanceof Message.SnapshotMessage snapshot
                        && SnapshotContent.expectsReply(snapshot.content()));
    }

    @Override
    public void broadcast(Message message) {
        check(message);
        // The answers to requests repeat votes too, but only for those who ask.
        message.carriedVote()
                .filter(vote -> node.isHonest())
                .ifPresent(
                        vote -> resendCheck.sent(vote.subject(), world.queue().now()));
        for (int i = connected.nextSetBit(0); i >= 0; i = connected.nextSetBit(i + 1)) {
            transmit(world.machine(i), message);
        }
    }

    private void transmit(SimulatedNode to, Message message) {
        node.disk().pass();
        if (node.isHonest()) {
            linkBudgets.sent(
                    to.number(), to.changesKeys(), message, node.cores().nowMicros());
        }
        node.byzantineBehavior()
                .ifPresentOrElse(
                        byzantineBehavior -> byzantineBehavior.distort(
                                to.member(), message, one -> world.transmit(node, to, one, earliestDeparture)),
                        () -> world.transmit(node, to, message, earliestDeparture));
    }

    /** Sends a message that an adversary made, to every node of a member. */
    void sendForged(int to, Message message, long afterMicros) {
        for (SimulatedNode other : world.machines()) {
            if (other.member() == to && has(other)) {
                world.transmit(node, other, message, world.queue().now() + afterMicros);
            }
        }
    }

    private void check(Message message) {
        node.byzantineBehavior().ifPresent(byzantineBehavior -> byzantineBehavior.sent(message));
        if (node.isHonest()) {

            message.carriedVote().filter(node::isOwn).ifPresent(this::check);
        }
    }

    private void check(Vote vote) {
        int validator = node.validator();
        // consensus.md, Rebroadcast: a node may still repeat the nullify vote of a view that it gave up before the last
        // phase
        boolean nullifies = vote.subject().kind() == VoteKind.NULLIFY
                && world.progressCheck().isPresent()
                && !world.checker().hasSent(validator, vote.subject());
        boolean old = lostVotes.isOlderThanDisk(vote.subject());
        // A vote of a signer was checked before: its prerequisites with the request, its durability with the answer.
        boolean remote = node.signerLink().isRemote();
        if (remote
                && vote.subject().kind() == VoteKind.NOTARIZE
                && world.checker()
                        .hasSent(validator, VoteSubject.nullify(vote.subject().round()))) {
            // Answers may overtake each other. The order of signing was checked at the signer.
            return;
        }
        boolean durable = remote
                || node.journal().durable().isDurable(vote.subject())
                || (old && votePrerequisites.isDecided(vote.subject().round()));
        world.checker().sent(validator, vote.subject(), durable);
        node.justifications().check(vote.subject());
        if (nullifies) {
            world.checker().nullified(validator, vote.subject(), world.isFaultFree());
        }
        if (!old && !remote) {
            votePrerequisites.checkVote(validator, vote.subject());
        }
    }

    @Override
    public void penalize(PeerId peer, PeerFault peerFault, String reason) {
        SimulatedNode other = world.machine(peer);
        world.statistics().penalized();
        world.report(observer -> observer.penalized(world.queue().now(), node.number(), other.number(), peerFault));
        if (node.isHonest()) {
            world.checker().penalized(node.validator(), other.validator(), peerFault + ": " + reason);
            checkSanction(other, peerFault);
        }
    }

    /**
     * Asks the node's own policy what the fault costs. The sanction is not carried out: an attacker that keeps its
     * connection is the harder test.
     */
    private void checkSanction(SimulatedNode other, PeerFault peerFault) {
        boolean isValidator = node.replica()
                .map(Replica::epochSets)
                .flatMap(sets -> sets.get(sets.latest()))
                .flatMap(set -> set.indexOf(other.key()))
                .isPresent();
        Reputation.Sanction sanction = reputation.penalize(other.id(), peerFault, isValidator);
        if (isValidator
                && (sanction instanceof Reputation.Sanction.Ban
                        || reputation.banned(other.id(), true).isPresent())) {
            throw new Violation(
                    Invariant.VALIDATOR_BANNED,
                    "node " + node.number() + " bans node " + other.number() + " for " + peerFault);
        }
    }
}
