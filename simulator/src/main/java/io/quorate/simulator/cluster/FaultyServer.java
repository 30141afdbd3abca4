package io.quorate.simulator.cluster;

import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.codec.SnapshotContent.None;
import io.quorate.protocol.codec.SnapshotContent.Offer;
import io.quorate.protocol.codec.SnapshotContent.Part;
import io.quorate.protocol.codec.SnapshotContent.Query;
import io.quorate.protocol.codec.SnapshotContent.Reply;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.TrafficClass;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Message.SnapshotMessage;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Receipt.Step;
import io.quorate.simulator.scenario.ServerBehavior;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The network of a node's snapshot server, which delays or falsifies its replies. */
final class FaultyServer implements Network {
    private final SimulatedNode node;
    private final Network network;
    private final SeededRandom random;
    private final long tickMicros;
    private Optional<ServerBehavior> behavior = Optional.empty();

    FaultyServer(SimulatedNode node, Network network, SeededRandom random, long tickMicros) {
        this.node = node;
        this.network = network;
        this.random = random;
        this.tickMicros = tickMicros;
    }

    void behave(ServerBehavior next) {
        behavior = Optional.of(next).filter(kind -> !(kind.isByzantine() && node.isHonest()));
    }

    /** A Byzantine node goes on. */
    void endFaults() {
        behavior = behavior.filter(any -> !node.isHonest());
    }

    /** The input as the server is to see it. */
    Input intercept(Input input) {
        if (behavior.equals(Optional.of(ServerBehavior.CLAIM_PRUNED))
                && input instanceof Input.Received received
                && received.content() instanceof Input.Content.Snapshot snapshot
                && snapshot.content() instanceof Query query) {
            return Ingress.snapshot(
                    received.from(),
                    message(new Query(query.head(), query.epoch(), query.trusted(), query.staged(), true)));
        }
        return input;
    }

    private static SnapshotMessage message(SnapshotContent content) {
        return new SnapshotMessage(SnapshotContent.encode(content));
    }

    @Override
    public void send(PeerId peer, Message message) {
        if (behavior.isEmpty()) {
            network.send(peer, message);
            return;
        }
        byte[] bytes = ((SnapshotMessage) message).content();
        switch (behavior.orElseThrow()) {
            case SLOW -> sendAfter(random.between(12, 18), peer, message);
            case LATE -> sendAfter(random.between(21, 90), peer, message);
            case TRUNCATE -> network.send(peer, new SnapshotMessage(Arrays.copyOf(bytes, random.below(bytes.length))));
            default -> network.send(peer, message(falsify(behavior.orElseThrow(), SnapshotContent.decode(bytes))));
        }
    }

    private void sendAfter(int ticks, PeerId peer, Message message) {
        node.after(ticks * tickMicros, () -> node.runGuarded(() -> network.send(peer, message)));
    }

    private SnapshotContent falsify(ServerBehavior kind, SnapshotContent content) {
        if (content instanceof Reply reply) {
            Height oldest = switch (kind) {
                case CLAIM_PRUNED -> reply.head();
                case CLAIM_ARCHIVE -> Height.ZERO;
                default -> reply.oldest();
            };
            return new Reply(
                    oldest,
                    reply.head(),
                    reply.offer().map(offer -> falsifyOffer(kind, offer)),
                    reply.trusted(),
                    reply.link());
        }
        if (!(content instanceof Part part) || part.entries().isEmpty() || random.happens(0.3)) {
            return content;
        }
        List<StateEntry> entries = new ArrayList<>(part.entries());
        if (kind == ServerBehavior.OMIT_ENTRY && part.last()) {
            entries.removeLast();
        } else if (kind == ServerBehavior.CORRUPT_ENTRY) {
            int index = random.below(entries.size());
            entries.set(
                    index,
                    new StateEntry(
                            entries.get(index).key(), flipBit(entries.get(index).value())));
        }
        return kind == ServerBehavior.DROP_SNAPSHOT
                ? new None(part.height())
                : new Part(part.height(), part.from(), part.last(), entries);
    }

    private Offer falsifyOffer(ServerBehavior kind, Offer offer) {
        List<Step> path = new ArrayList<>(offer.path());
        if (kind == ServerBehavior.OMIT_EPOCH_START && path.size() > 1) {
            path.remove(path.size() - 2);
        } else if (kind == ServerBehavior.FORGE_OFFER) {
            Step last = path.removeLast();
            Certificate valid = last.certificate();
            List<Signature> signatures = new ArrayList<>(valid.signatures());
            signatures.set(0, Signature.of(new byte[signatures.getFirst().length()]));
            path.add(
                    new Step(last.header(), new Certificate(valid.subject(), valid.signers(), signatures), last.set()));
        }
        return new Offer(path, offer.block(), offer.set());
    }

    private byte[] flipBit(byte[] value) {
        byte[] changed = Arrays.copyOf(value, Math.max(1, value.length));
        changed[random.below(changed.length)] ^= (byte) (1 << random.below(Byte.SIZE));
        return changed;
    }

    @Override
    public void broadcast(Message message) {
        network.broadcast(message);
    }

    @Override
    public boolean hasRoom(PeerId peer, TrafficClass traffic) {
        return network.hasRoom(peer, traffic);
    }

    @Override
    public void penalize(PeerId peer, PeerFault peerFault, String reason) {
        network.penalize(peer, peerFault, reason);
    }
}
