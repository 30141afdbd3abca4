package io.quorate.apps.abci.core;

import static io.quorate.system.fuzz.Oracles.require;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.quorate.apps.abci.proto.AbciProto.ConsensusParams;
import io.quorate.apps.abci.proto.AdapterProto.BatchPart;
import io.quorate.apps.abci.proto.AdapterProto.TxBatch;
import io.quorate.system.fuzz.FuzzTarget;
import java.util.List;
import java.util.Optional;

/** The entries that other members append for an ABCI application. Protobuf's own parser is the reference. */
public final class BatchesTarget implements FuzzTarget {
    private static final int MAX_BYTES = 300;
    private static final ConsensusParams PARAMS = ConsensusParams.newBuilder()
            .setBlock(ConsensusParams.BlockSection.newBuilder().setMaxBytes(MAX_BYTES))
            .build();

    @Override
    public List<byte[]> seeds() {
        List<ByteString> txs = List.of(ByteString.EMPTY, ByteString.copyFrom(new byte[200]));
        return List.of(
                BatchFormat.encode(-1, txs).get(0).toByteArray(), encode(txs).toByteArray());
    }

    private static ByteString encode(List<ByteString> txs) {
        return TxBatch.newBuilder().addAllTxs(txs).build().toByteString();
    }

    @Override
    public boolean accepts(byte[] input) {
        ByteString data = ByteString.copyFrom(input);
        Optional<BatchPart> part = BatchFormat.decodePart(data);
        part.ifPresent(read -> {
            require(read.getUnknownFields().isEmpty() && read.toByteString().equals(data), "a part has one encoding");
            require(read.getNumber() >= 1 && read.getNumber() <= read.getCount(), "a part is within its batch");
        });
        Optional<List<ByteString>> batch = BatchFormat.decodeBatch(data, PARAMS);
        require(batch.equals(expected(data)), "a batch is accepted exactly if it is canonical and fits");
        return part.isPresent() || batch.isPresent();
    }

    private static Optional<List<ByteString>> expected(ByteString data) {
        try {
            return Optional.of(TxBatch.parseFrom(data).getTxsList())
                    .filter(txs -> data.size() <= MAX_BYTES && encode(txs).equals(data));
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }
}
