package io.quorate.cli.hostile;

import com.google.protobuf.WireFormat;
import io.quorate.cli.hostile.Attack.Delivery;
import io.quorate.cli.hostile.Attack.Source;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.connection.Frame;
import io.quorate.network.p2p.connection.FrameKind;
import io.quorate.network.p2p.connection.Priority;
import io.quorate.network.p2p.discovery.PeerRecord;
import io.quorate.network.p2p.discovery.PeersMessage;
import io.quorate.network.p2p.identity.ConnectionRefusal;
import io.quorate.network.p2p.identity.Hello;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.NodeKey;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.codec.wire.SnapshotWire;
import io.quorate.protocol.codec.wire.Wire;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The attacks on frames, peer exchange and snapshots. */
record TransportAttacks(Attacker attacker) {
    private static final int MAX_RECORDS = 64;

    /** Chunks of a long message that fit into the limit for transactions. */
    private static final int CHUNKS = 15;

    void addTo(Attacks attacks) {
        addHandshake(attacks);
        addFrames(attacks);
        addPeerExchange(attacks);
        addSnapshots(attacks);
    }

    private void addHandshake(Attacks attacks) {
        Source hello =
                sender -> Frames.of(FrameKind.HELLO, attacker.hello(sender).encode());
        Source accept = sender -> Frames.of(FrameKind.ACCEPT, Frames.NONE);
        attacks.on("frame.hello")
                .repeated(hello)
                .by(Delivery.HANDSHAKE)
                .valid(attacker::handshake)
                .refused(this::helloWithAnotherNodesProof);
        attacks.on("frame.accept").repeated(accept).by(Delivery.HANDSHAKE).refused(accept);
        // A refusal as a duplicate makes the node keep the connection open for its successor.
        attacks.on("frame.refuse")
                .valid(sender -> refusal(ConnectionRefusal.Cause.BANNED))
                .repeated(sender -> refusal(ConnectionRefusal.Cause.DUPLICATE))
                .refused(sender -> Frames.of(FrameKind.REFUSE, new byte[ConnectionRefusal.MAX_BYTES + 1]));
    }

    private byte[] helloWithAnotherNodesProof(Identity sender) {
        Hello.ValidatorProof proof = Hello.ValidatorProof.sign(
                attacker.keys().consensus().signer(),
                sender.chain(),
                PeerIds.of(attacker.nextKey().publicKey()));
        return attacker.handshake(
                new Identity(sender.nodeKey(), sender.chain(), sender.scheme(), () -> Optional.of(proof)));
    }

    private static byte[] refusal(ConnectionRefusal.Cause cause) {
        return Frames.of(FrameKind.REFUSE, ConnectionRefusal.of(cause).encode());
    }

    private void addFrames(Attacks attacks) {
        attacks.on("frame.ping")
                .repeated(sender -> Frames.of(FrameKind.PING, Frames.NONE))
                .refused(sender -> Frames.of(FrameKind.PING, new byte[1]));
        attacks.on("frame.clone")
                .repeated(sender -> Frames.of(FrameKind.CLONE, Frames.NONE))
                .refused(sender -> Frames.of(FrameKind.CLONE, new byte[1]));
        attacks.on("frame.message")
                .repeated(sender -> Frames.of(new Message.VoteRequest(Round.GENESIS)))
                .refused(sender -> Frames.of(FrameKind.MESSAGE, malformed(Wire.Envelope.CERTIFICATE_FIELD_NUMBER, 2)));
        // The node reserves memory for a long message, and refuses only the next one that begins before it has ended.
        Source unfinished = sender -> Frames.begin(
                Priority.BULK, Message.SnapshotMessage.MAX_BYTES, malformed(Wire.Envelope.SNAPSHOT_FIELD_NUMBER, 1));
        attacks.on("frame.begin")
                .validAndRepeated(sender -> Frames.of(new Message.TransactionsMessage(List.of())))
                .refused(unfinished);
        attacks.on("frame.more")
                .repeated(sender -> Frames.more(Priority.BULK, new byte[Frame.CHUNK_BYTES]))
                .refused(sender -> Frames.ofEnvelope(malformed(Wire.Envelope.TRANSACTIONS_FIELD_NUMBER, CHUNKS)));
    }

    /** A number of whole chunks that begin like a message of a kind, and are zero after that. */
    private static byte[] malformed(int kind, int chunks) {
        byte[] bytes = new byte[chunks * Frame.CHUNK_BYTES];
        bytes[0] = (byte) (kind << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED);
        return bytes;
    }

    private void addPeerExchange(Attacks attacks) {
        attacks.on("frame.peers")
                .repeated(sender -> Frames.of(FrameKind.PEERS, Frames.NONE))
                .refused(sender -> Frames.of(FrameKind.PEERS, new byte[PeersMessage.MAX_BYTES]));
        attacks.on("peer.Peers.records")
                .validAndRepeated(sender -> peers(recordsOfNewKeys(sender, MAX_RECORDS)))
                .refused(this::recordsWithAForgedLastOne)
                .relayed(sender -> peers(List.of(record(sender))));
        attacks.on("peer.Peers.lookup")
                .validAndRepeated(sender -> Frames.of(
                        FrameKind.PEERS, new PeersMessage(List.of(), Optional.of(attacker.nextHash())).encode()));
    }

    private byte[] recordsWithAForgedLastOne(Identity sender) {
        List<PeerRecord> records = new ArrayList<>(recordsOfNewKeys(sender, MAX_RECORDS - 1));
        PeerRecord own = record(sender);
        records.add(new PeerRecord(own.nodeKey(), own.number() + 1, own.addresses(), own.validator(), own.signature()));
        return peers(records);
    }

    /** Records of node keys that nobody has seen before. A validator vouches for each, which doubles the checks. */
    private List<PeerRecord> recordsOfNewKeys(Identity sender, int count) {
        Optional<Signer> validator =
                sender.consensusKey().map(key -> attacker.keys().consensus().signer());
        return Stream.generate(() -> NodeKey.of(attacker.nextHash().toBytes()))
                .limit(count)
                .map(key -> record(new Identity(key, sender.chain(), sender.scheme(), validator)))
                .toList();
    }

    /** A record that replaces all earlier ones of its key. Its addresses are reserved for documentation (RFC 5737). */
    private PeerRecord record(Identity owner) {
        long number = attacker.nextNumber();
        List<Multiaddr> addresses = IntStream.rangeClosed(1, PeerRecord.MAX_ADDRESSES)
                .mapToObj(host -> Multiaddr.parse("/ip4/192.0.2." + host + "/tcp/" + (1 + number % 65_535)))
                .toList();
        return PeerRecord.sign(owner, number, addresses);
    }

    private static byte[] peers(List<PeerRecord> records) {
        return Frames.of(FrameKind.PEERS, PeersMessage.of(records).encode());
    }

    private void addSnapshots(Attacks attacks) {
        Height first = Height.ZERO.next();
        byte[] lowest = {StateKey.FIRST_PROVEN};
        byte[] highest = {(byte) 0xff};
        attacks.on("wire.Envelope.snapshot")
                .refused(sender -> Frames.of(
                        new Message.SnapshotMessage(malformed(SnapshotWire.Snapshot.QUERY_FIELD_NUMBER, CHUNKS))));
        // With a trusted height, the node builds a proof for this query alone.
        attacks.on("wire.Snapshot.query")
                .valid(sender -> snapshot(new SnapshotContent.Query(Height.ZERO, Epoch.ZERO, first, Height.ZERO, true)))
                .repeated(sender ->
                        snapshot(new SnapshotContent.Query(Height.ZERO, Epoch.ZERO, Height.ZERO, Height.ZERO, true)));
        attacks.on("wire.Snapshot.request")
                .validAndRepeated(sender -> snapshot(new SnapshotContent.Request(offeredHeight(), lowest, highest)))
                .refused(sender -> snapshot(new SnapshotContent.Request(offeredHeight(), new byte[] {1}, highest)));
        // No node asks the attacker for a snapshot, so all of its answers are refused.
        attacks.on("wire.Snapshot.reply")
                .refused(sender -> snapshot(attacker.overheard()
                        .offer()
                        .orElse(new SnapshotContent.Reply(
                                first, first, Optional.empty(), Optional.empty(), List.of()))));
        attacks.on("wire.Snapshot.part")
                .refused(sender -> snapshot(new SnapshotContent.Part(offeredHeight(), lowest, true, entries())));
        attacks.on("wire.Snapshot.none").refused(sender -> snapshot(new SnapshotContent.None(offeredHeight())));
    }

    private Height offeredHeight() {
        return attacker.overheard()
                .offer()
                .flatMap(SnapshotContent.Reply::offer)
                .map(offer -> offer.header().height())
                .orElse(Height.ZERO.next());
    }

    private static List<StateEntry> entries() {
        return IntStream.range(0, 4_096)
                .mapToObj(number -> new StateEntry(StateKey.of("key " + (10_000 + number)), new byte[16]))
                .toList();
    }

    private static byte[] snapshot(SnapshotContent content) {
        return Frames.of(new Message.SnapshotMessage(SnapshotContent.encode(content)));
    }
}
