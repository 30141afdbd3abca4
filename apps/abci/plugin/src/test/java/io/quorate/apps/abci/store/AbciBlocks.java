package io.quorate.apps.abci.store;

import static com.google.protobuf.ByteString.copyFromUtf8;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import io.quorate.apps.abci.core.BatchFormat;
import io.quorate.apps.abci.proto.AbciProto.AbciEvent;
import io.quorate.apps.abci.proto.AbciProto.FinalizeResponse;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.proto.AdapterProto.CopyState;
import io.quorate.crypto.hash.Hash;

/** Blocks for tests. */
public final class AbciBlocks {
    private AbciBlocks() {}

    /**
     * A transaction such as {@code a=1,b=2} has an event {@code app} with these attributes, of which {@code memo} is
     * not indexed. An exclamation mark is no part of the transaction, and makes it fail.
     */
    public static AbciBlock block(long height, String... txs) {
        AbciBlock.Builder block = AbciBlock.newBuilder()
                .setAfter(CopyState.newBuilder()
                        .setHeight(height)
                        .setTime(Timestamp.newBuilder().setSeconds(height).setNanos(5_000_000))
                        .setBlockHash(blockHash(height))
                        .setAppHash(ByteString.fromHex("a1"))
                        .setProposer(ByteString.fromHex("cc")))
                .setPreviousBlockHash(blockHash(height - 1))
                .setPreviousAppHash(ByteString.fromHex("a0"))
                .setResults(FinalizeResponse.newBuilder().setAppHash(ByteString.fromHex("a1")));
        for (String marked : txs) {
            String tx = marked.replace("!", "");
            AbciEvent.Builder event = AbciEvent.newBuilder().setType(copyFromUtf8("app"));
            for (String pair : tx.split(",")) {
                String[] parts = pair.split("=");
                event.addAttributesBuilder()
                        .setKey(copyFromUtf8(parts[0]))
                        .setValue(copyFromUtf8(parts[1]))
                        .setIndex(!parts[0].equals("memo"));
            }
            block.addTxs(copyFromUtf8(tx));
            block.getResultsBuilder()
                    .addTxResultsBuilder()
                    .setCode(tx.equals(marked) ? 0 : 1)
                    .setGasUsed(7)
                    .addEvents(event);
        }
        return block.build();
    }

    /** B1 in hexadecimal at height 1, B2 at height 2, and so on. */
    public static ByteString blockHash(long height) {
        String digits = Long.toHexString(0xb0 + height);
        return ByteString.fromHex("0".repeat(digits.length() % 2) + digits);
    }

    public static Hash hash(String tx) {
        return BatchFormat.txHash(copyFromUtf8(tx));
    }
}
