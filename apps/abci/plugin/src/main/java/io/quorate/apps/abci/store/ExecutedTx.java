package io.quorate.apps.abci.store;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.quorate.apps.abci.proto.AbciProto.TxResult;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import java.nio.ByteBuffer;

/** One execution of a transaction. */
public record ExecutedTx(TxPosition position, ByteString tx, TxResult result) {
    public static ExecutedTx of(AbciBlock block, int index) {
        return new ExecutedTx(
                new TxPosition(block.getAfter().getHeight(), index),
                block.getTxs(index),
                block.getResults().getTxResults(index));
    }

    static ExecutedTx decode(TxPosition position, byte[] stored) throws InvalidProtocolBufferException {
        ByteBuffer value = ByteBuffer.wrap(stored);
        ByteString tx = ByteString.copyFrom(value, value.getInt());
        return new ExecutedTx(position, tx, TxResult.parseFrom(value));
    }

    byte[] encode() {
        byte[] encoded = result.toByteArray();
        ByteBuffer value = ByteBuffer.allocate(Integer.BYTES + tx.size() + encoded.length);
        tx.copyTo(value.putInt(tx.size()));
        return value.put(encoded).array();
    }
}
