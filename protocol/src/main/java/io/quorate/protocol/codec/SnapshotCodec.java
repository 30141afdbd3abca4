package io.quorate.protocol.codec;

import com.google.protobuf.WireFormat;
import io.quorate.protocol.codec.SnapshotContent.None;
import io.quorate.protocol.codec.SnapshotContent.Offer;
import io.quorate.protocol.codec.SnapshotContent.Part;
import io.quorate.protocol.codec.SnapshotContent.Query;
import io.quorate.protocol.codec.SnapshotContent.Reply;
import io.quorate.protocol.codec.SnapshotContent.Request;
import io.quorate.protocol.codec.SnapshotContent.TrustedHeader;
import io.quorate.protocol.codec.wire.SnapshotWire.Snapshot;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.protobuf.FieldLimits;
import io.quorate.protocol.protobuf.StrictReader;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message.SnapshotMessage;
import io.quorate.protocol.types.Receipt;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Converts {@link SnapshotContent} to Protobuf and back. */
final class SnapshotCodec {

    private static final StrictReader<Snapshot> READER = StrictReader.of(
            Snapshot.getDefaultInstance(),
            new FieldLimits(Snapshot.getDescriptor().getFile())
                    .including(WireFields.within(Limits.WIDEST))
                    .bytes(Receipt.MAX_BYTES, "Snapshot.Offer.path", "Snapshot.Reply.link")
                    .bytes(BlockHeader.BYTES, "Snapshot.TrustedHeader.header")
                    .bytes(StateKey.MAX_BYTES, "Snapshot.Request.start", "Snapshot.Request.end")
                    .bytes(StateKey.MAX_BYTES, "Snapshot.Part.start", "Snapshot.Entry.key")
                    .bytes(SnapshotMessage.MAX_BYTES, "Snapshot.Entry.value")
                    .list(SnapshotContent.MAX_PART_ENTRIES, "Snapshot.Part.entries"));

    private SnapshotCodec() {}

    static boolean isQueryOrRequest(byte firstByte) {
        int field = WireFormat.getTagFieldNumber(firstByte);
        return field == Snapshot.QUERY_FIELD_NUMBER || field == Snapshot.REQUEST_FIELD_NUMBER;
    }

    static byte[] encode(SnapshotContent content) {
        Snapshot.Builder wire = Snapshot.newBuilder();
        switch (content) {
            case Query query ->
                wire.setQuery(Snapshot.Query.newBuilder()
                        .setHead(query.head().number())
                        .setEpoch(query.epoch().number())
                        .setTrusted(query.trusted().number())
                        .setStaged(query.staged().number())
                        .setBootstrap(query.bootstrap()));
            case Reply reply -> wire.setReply(toWire(reply));
            case Request request ->
                wire.setRequest(Snapshot.Request.newBuilder()
                        .setHeight(request.height().number())
                        .setStart(ToWire.shared(request.from()))
                        .setEnd(ToWire.shared(request.to())));
            case Part part -> wire.setPart(toWire(part));
            case None none ->
                wire.setNone(Snapshot.Unavailable.newBuilder()
                        .setHeight(none.height().number()));
        }
        return wire.build().toByteArray();
    }

    private static Snapshot.Reply toWire(Reply reply) {
        Snapshot.Reply.Builder wire = Snapshot.Reply.newBuilder()
                .setOldest(reply.oldest().number())
                .setHead(reply.head().number());
        reply.offer()
                .ifPresent(offer -> wire.setOffer(Snapshot.Offer.newBuilder()
                        .setPath(ReceiptForm.toWire(offer.path()))
                        .setBlock(ToWire.block(offer.block()))
                        .setNextSet(ToWire.validatorSet(offer.set()))));
        reply.trusted()
                .ifPresent(trusted -> wire.setTrusted(Snapshot.TrustedHeader.newBuilder()
                        .setHeader(ToWire.shared(trusted.header().toBytes()))
                        .setNextSet(ToWire.validatorSet(trusted.next()))));
        if (!reply.link().isEmpty()) {
            wire.setLink(ReceiptForm.toWire(reply.link()));
        }
        return wire.build();
    }

    private static Snapshot.Part toWire(Part part) {
        Snapshot.Part.Builder wire = Snapshot.Part.newBuilder()
                .setHeight(part.height().number())
                .setStart(ToWire.shared(part.from()))
                .setLast(part.last());
        for (StateEntry entry : part.entries()) {
            wire.addEntries(Snapshot.Entry.newBuilder()
                    .setKey(ToWire.shared(entry.key().toBytes()))
                    .setValue(ToWire.shared(entry.value())));
        }
        return wire.build();
    }

    static SnapshotContent decode(byte[] bytes) {
        Snapshot wire = READER.read(bytes);
        return switch (wire.getBodyCase()) {
            case QUERY -> query(wire.getQuery());
            case REPLY -> reply(wire.getReply());
            case REQUEST -> request(wire.getRequest());
            case PART -> part(wire.getPart());
            case NONE -> new None(new Height(wire.getNone().getHeight()));
            case BODY_NOT_SET -> throw new IllegalArgumentException("empty snapshot message");
        };
    }

    private static Query query(Snapshot.Query wire) {
        return new Query(
                new Height(wire.getHead()),
                new Epoch(wire.getEpoch()),
                new Height(wire.getTrusted()),
                new Height(wire.getStaged()),
                wire.getBootstrap());
    }

    private static Reply reply(Snapshot.Reply wire) {
        return new Reply(
                new Height(wire.getOldest()),
                new Height(wire.getHead()),
                wire.hasOffer() ? Optional.of(offer(wire.getOffer())) : Optional.empty(),
                wire.hasTrusted() ? Optional.of(trusted(wire.getTrusted())) : Optional.empty(),
                wire.hasLink() ? ReceiptForm.steps(wire.getLink()) : List.of());
    }

    private static TrustedHeader trusted(Snapshot.TrustedHeader wire) {
        return new TrustedHeader(
                BlockHeader.fromBytes(wire.getHeader().toByteArray()), FromWire.validatorSet(wire.getNextSet()));
    }

    private static Offer offer(Snapshot.Offer wire) {
        Offer offer = new Offer(
                ReceiptForm.steps(wire.getPath()),
                FromWire.block(wire.getBlock()),
                FromWire.validatorSet(wire.getNextSet()));
        FromWire.require(
                offer.block().header().equals(offer.header()) && offer.block().bodyMatchesHeader(),
                "the snapshot's block does not match its certified header");
        FromWire.require(
                offer.set().hash().equals(offer.header().nextValidators()),
                "the snapshot's validator set does not match its header");
        return offer;
    }

    private static Request request(Snapshot.Request wire) {
        byte[] start = wire.getStart().toByteArray();
        byte[] end = wire.getEnd().toByteArray();
        FromWire.require(StateKey.of(start).compareTo(StateKey.of(end)) <= 0, "a range ends before it begins");
        return new Request(new Height(wire.getHeight()), start, end);
    }

    private static Part part(Snapshot.Part wire) {
        List<StateEntry> entries = new ArrayList<>();
        long length = 0;
        for (Snapshot.Entry entry : wire.getEntriesList()) {
            FromWire.require(
                    length < SnapshotContent.MAX_PART_FACTOR * SnapshotContent.PART_BYTES,
                    "a snapshot part is too long");
            length += entry.getKey().size() + entry.getValue().size();
            entries.add(new StateEntry(
                    StateKey.of(entry.getKey().toByteArray()), entry.getValue().toByteArray()));
        }
        return new Part(new Height(wire.getHeight()), wire.getStart().toByteArray(), wire.getLast(), entries);
    }
}
