package io.quorate.system.nightly.attacks;

import io.quorate.network.p2p.NetworkConfig;
import io.quorate.network.p2p.PeerInfo;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.node.cluster.HostileReplica;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestMember;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.system.support.MemberProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A validator that gives its valid block to all but one victim, gives the victim only its vote, and falls silent.
 * Whenever the victim asks it for the block, it reconnects under a new node key that sorts before those of the others.
 * Thread-safe.
 */
final class WithholdingLeader implements HostileReplica.Conduct, AutoCloseable {

    private final HostileReplica replica;
    private final KeyChangingLink toVictim;
    private final int victimIndex;
    private final int peersOfVictim;

    // guarded by this
    private boolean armed;
    private Optional<Message.ProposalMessage> withheld = Optional.empty();
    private int requests;

    /** Prepares the node of a founder that is absent from the cluster. */
    WithholdingLeader(InProcessCluster cluster, String member, MemberProcess victim, List<MemberProcess> others) {
        TestMember keys = cluster.keys(member);
        Genesis genesis = cluster.genesis();
        PeerId firstHonest = others.stream()
                .flatMap(other -> Multiaddr.parse(other.address()).peer().stream())
                .min(Comparator.naturalOrder())
                .orElseThrow();
        this.replica = new HostileReplica(genesis, keys.nodes().get(0), keys.consensus(), onlyWith(others));
        this.toVictim = new KeyChangingLink(
                genesis, keys.consensus().signer(), onlyWith(List.of(victim)), firstHonest, this::fromVictim);
        this.victimIndex = genesis.validators()
                .indexOf(cluster.keys(victim.name()).consensus().publicKey())
                .orElseThrow()
                .number();
        this.peersOfVictim = others.size() + 1;
    }

    private static NetworkConfig onlyWith(List<MemberProcess> nodes) {
        List<Multiaddr> addresses =
                nodes.stream().map(node -> Multiaddr.parse(node.address())).toList();
        return NetworkConfig.listeningOn(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .withReserved(addresses, true);
    }

    /** Starts to follow the protocol. */
    void start() throws IOException {
        toVictim.changeKey();
        replica.start(this);
    }

    /** Follows the protocol again until it leads a suitable view, and attacks in that view. */
    synchronized void attack() {
        armed = true;
        withheld = Optional.empty();
        requests = 0;
    }

    /** The block of the current attack, once it is proposed. */
    synchronized Optional<Block> withheld() {
        return withheld.map(message -> message.proposal().block());
    }

    /** How often the victim has asked this validator for that block. */
    synchronized int requests() {
        return requests;
    }

    /** The number of node keys with which the victim has accepted this validator. */
    int nodeKeys() {
        return toVictim.acceptedKeys();
    }

    @Override
    public synchronized void send(List<PeerInfo> peers, Message message) {
        if (withheld.isPresent()) {
            return;
        }
        if (armed && message instanceof Message.ProposalMessage sent && isSuitable(sent.proposal())) {
            withheld = Optional.of(sent);
            toVictim.send(new Message.VoteMessage(sent.proposal().vote()));
            return;
        }
        peers.forEach(peer -> replica.network().send(peer.id(), message));
        if (message.carriedVote().isPresent()) {
            toVictim.send(message);
        }
    }

    /** Version 0.3.0 rotated its sorted peers by its index and the view. In these views it began with the first. */
    private boolean isSuitable(BlockProposal proposal) {
        boolean own = replica.published()
                .snapshot()
                .self()
                .equals(Optional.of(proposal.vote().validator()));
        return own && (victimIndex + proposal.round().view().number()) % peersOfVictim == 0;
    }

    private synchronized void fromVictim(Message message) {
        if (message instanceof Message.BlockRequest request
                && withheld().map(Block::id).equals(Optional.of(request.block()))) {
            if (requests++ == 0) {
                // Had the others voted earlier, the victim might have asked one of them first.
                replica.network().broadcast(withheld.orElseThrow());
            }
            toVictim.changeKey();
        }
    }

    @Override
    public boolean receive(PeerId peer, Message message) {
        return true;
    }

    @Override
    public void close() {
        toVictim.close();
        replica.close();
    }
}
