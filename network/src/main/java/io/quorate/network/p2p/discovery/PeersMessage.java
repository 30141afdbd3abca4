package io.quorate.network.p2p.discovery;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import io.quorate.crypto.hash.Hash;
import io.quorate.network.p2p.wire.PeerWire;
import io.quorate.protocol.protobuf.StrictReader;
import java.util.List;
import java.util.Optional;

/**
 * A message of peer exchange: the {@code Peers} of {@code peer.proto}.
 *
 * @param lookup asks for the records nearest to this hash: see {@link PeerBook#nearest}
 */
public record PeersMessage(List<PeerRecord> records, Optional<Hash> lookup) {
    /** Maximum encoded length. */
    public static final int MAX_BYTES = 32 * 1024;

    static final int MAX_RECORDS = 64;

    private static final StrictReader<PeerWire.Peers> READER = StrictReader.of(
            PeerWire.Peers.getDefaultInstance(),
            PeerRecord.fieldLimits().list(MAX_RECORDS, "Peers.records").bytes(Hash.SIZE, "Peers.lookup"));

    public PeersMessage {
        records = List.copyOf(records);
    }

    public static PeersMessage of(List<PeerRecord> records) {
        return new PeersMessage(records, Optional.empty());
    }

    static PeersMessage lookupOf(Hash target) {
        return new PeersMessage(List.of(), Optional.of(target));
    }

    /** Encodes the lookup, and as many of the first records as fit. */
    public byte[] encode() {
        PeerWire.Peers.Builder wire = PeerWire.Peers.newBuilder();
        lookup.ifPresent(target -> wire.setLookup(ByteString.copyFrom(target.toBytes())));
        int size = wire.build().getSerializedSize();
        for (PeerRecord record : records) {
            PeerWire.SignedPeerRecord signed = record.toWire();
            size += CodedOutputStream.computeMessageSize(PeerWire.Peers.RECORDS_FIELD_NUMBER, signed);
            if (wire.getRecordsCount() == MAX_RECORDS || size > MAX_BYTES) {
                break;
            }
            wire.addRecords(signed);
        }
        return wire.build().toByteArray();
    }

    /**
     * Decodes a message without checking its signatures.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static PeersMessage decode(byte[] bytes) {
        PeerWire.Peers wire = READER.read(bytes);
        return new PeersMessage(
                wire.getRecordsList().stream().map(PeerRecord::fromWire).toList(),
                wire.getLookup().isEmpty()
                        ? Optional.empty()
                        : Optional.of(Hash.of(wire.getLookup().toByteArray())));
    }
}
