package io.quorate.simulator.cluster;

import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.evidence.Offence;
import io.quorate.protocol.gossip.Reputation;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.PendingTransaction;
import io.quorate.protocol.port.TrafficClass;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.ReadPauseCheck;
import io.quorate.simulator.check.ResendCheck;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.network.SimulatedNetwork;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.Fault;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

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

    private final Reputation reputation;
    private final Map<Integer, Message> lastStatuses = new TreeMap<>();
    private long earliestDeparture;
    private Optional<PeerLimits> limits = Optional.empty();

    /** Empty on a Byzantine node, which sends everything at once. */
    private Optional<VirtualSockets> sockets = Optional.empty();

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

        this.reputation = new Reputation(() -> world.queue().now() / 1_000, BAN, BAN);
    }

    /** A process of the node starts. */
    void start(PeerLimits started) {
        limits = Optional.of(started);
        sockets.ifPresent(VirtualSockets::closeAll);
        sockets =
                limits.filter(any -> node.isHonest()).map(any -> new VirtualSockets(world, node, started, this::sent));
    }

    /** A node that changes its keys has one socket for all its routes, because it answers nothing on any of them. */
    private PeerId socketOf(PeerId route) {
        return Routes.isOfFurtherNode(route) ? route : world.machine(route).id();
    }

    private static List<PeerId> socketsOf(SimulatedNode other) {
        return other.behaves(BehaviorKind.FLOOD)
                ? Stream.concat(Stream.of(other.id()), Routes.ofFurtherNodes(other).stream())
                        .toList()
                : List.of(other.id());
    }

    boolean has(SimulatedNode other) {
        return connected.get(other.number());
    }

    void add(SimulatedNode other) {
        connected.set(other.number());
        sockets.ifPresent(open -> socketsOf(other).forEach(open::open));
    }

    void remove(SimulatedNode other) {
        connected.clear(other.number());
        evidenceDeliveries.forget(other.number());
        sockets.ifPresent(open -> socketsOf(other).forEach(open::close));
        node.answers().disconnected(other.number());
    }

    void clear() {
        connected.clear();
        evidenceDeliveries.clear();
        sockets.ifPresent(VirtualSockets::closeAll);
    }

    /** Delays all messages until a time, because a slow disk has not synced yet. */
    void waitUntil(long micros) {
        earliestDeparture = Math.max(earliestDeparture, micros);
    }

    /** A message arrived from another node. */
    void received(SimulatedNode from, Message message) {
        evidenceDeliveries.note(from.number(), message);
        if (has(from)) {
            node.answers().received(from, message);
        }
        if (node.isHonest()
                && from.isHonest()
                && TrafficClass.of(message) == TrafficClass.GOSSIP
                && fitsItsShare(from)) {
            PeerLimits own = limits.orElseThrow();
            ReadPauseCheck.read(node.number(), own.tree(), own.connection(from.id()), message);
        }
        if (from.changesKeys() && message instanceof Message.StatusMessage) {
            lastStatuses.put(from.number(), message);
        }
    }

    /** network.md, Accounts: the share of a member's other nodes suffices for two. */
    private boolean fitsItsShare(SimulatedNode from) {
        return !from.isFullNode()
                || world.scenario().graph().stream()
                        .allMatch(graph -> Collections.frequency(graph.fullNodes(), from.member()) <= 2);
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

    /** A connected honest peer with which this node has not exchanged evidence of an offence, in either direction. */
    Optional<Integer> peerWithout(Offence offence) {
        return evidenceDeliveries.peerWithout(offence, connected.stream().filter(world.scenario()::isHonest));
    }

    @Override
    public void send(PeerId peer, Message message) {
        check(message);
        SimulatedNode to = world.machine(peer);
        if (to.changesKeys() && isRequest(message) && !Routes.isOfFurtherNode(peer)) {
            long delay =
                    SimulatedNetwork.slowestMicros(world.scenario().conditions().delays());
            node.after(delay, () -> node.replaceRoute(to, peer));
        } else if (has(to)) {
            evidenceDeliveries.note(to.number(), message);
            transmit(socketOf(peer), message);
        }
    }

    @Override
    public void gossip(PeerId peer, List<PendingTransaction> transactions) {
        if (sockets.isEmpty()) {
            Network.super.gossip(peer, transactions);
        } else if (has(world.machine(peer))) {
            node.disk().pass();
            sockets.get().add(socketOf(peer), outlet -> outlet.gossip(transactions));
        }
    }

    @Override
    public boolean hasRoom(PeerId peer, TrafficClass traffic) {
        return sockets.flatMap(open -> open.outlet(socketOf(peer)))
                .map(outlet -> outlet.hasRoom(traffic))
                .orElse(true);
    }

    @Override
    public boolean isOnItsWay(PeerId peer, BlockId block, Duration transit) {
        return sockets.flatMap(open -> open.outlet(socketOf(peer)))
                .filter(outlet -> outlet.isOnItsWay(block, transit))
                .isPresent();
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
            socketsOf(world.machine(i)).forEach(socket -> transmit(socket, message));
        }
    }

    private void transmit(PeerId socket, Message message) {
        node.disk().pass();
        if (sockets.isPresent()) {
            sockets.get().add(socket, outlet -> outlet.add(message));
        } else {
            node.byzantineBehavior()
                    .orElseThrow()
                    .distort(
                            world.machine(socket).member(),
                            message,
                            one -> sent(socket, one.equals(message) ? compacted(one) : one));
        }
    }

    /** Does what the send scheduler would. A block that an adversary has made stays whole, because its replica could not serve it. */
    private static Message compacted(Message message) {
        return message instanceof Message.ProposalMessage whole
                        && Message.CompactProposal.suits(
                                whole.proposal().block().header())
                ? Message.CompactProposal.of(whole)
                : message;
    }

    /** The last byte of a message has left the node. */
    private void sent(PeerId socket, Message message) {
        if (!Routes.isOfFurtherNode(socket)) {
            SimulatedNode to = world.machine(socket);
            node.answers().sent(to.number(), message);
            long fetching = to.isHonest() && isSecondHandBlock(message) ? world.slowMicros(node, Fault.Step.FETCH) : 0;
            world.transmit(
                    node, to, message, Math.max(earliestDeparture, node.cores().nowMicros() + fetching));
        }
    }

    private boolean isSecondHandBlock(Message message) {
        return switch (message.kind()) {
            case BLOCK_RESPONSE, BLOCK_TRANSACTIONS -> true;
            case PROPOSAL, COMPACT_PROPOSAL ->
                message.carriedVote().filter(node.keys()::isOwn).isEmpty();
            default -> false;
        };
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

            message.carriedVote().filter(node.keys()::isOwn).ifPresent(this::check);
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
                .flatMap(set -> set.indexOf(other.keys().key()))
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
