package io.quorate.apps.abci.store;

import com.google.protobuf.ByteString;
import io.quorate.apps.abci.proto.AbciProto.TxResult;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;

/** One execution of a transaction. */
public record ExecutedTx(TxPosition position, ByteString tx, TxResult result) {
    public static ExecutedTx of(AbciBlock block, int index) {
        return new ExecutedTx(
                new TxPosition(block.getAfter().getHeight(), index),
                block.getTxs(index),
                block.getResults().getTxResults(index));
    }
}
