package io.quorate.modules.ballots;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.CallContext;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;

/** Converts the block and the transaction that recorded something. */
public final class Origins {
    private Origins() {}

    public static QuorumProto.Origin of(Height height, TransactionId transaction) {
        return QuorumProto.Origin.newBuilder()
                .setHeight(height.number())
                .setTransaction(ByteString.copyFrom(transaction.hash().toBytes()))
                .build();
    }

    public static QuorumProto.Origin of(CallContext context) {
        return of(context.height(), context.transactionId());
    }

    public static Height height(QuorumProto.Origin origin) {
        return new Height(origin.getHeight());
    }

    public static TransactionId transaction(QuorumProto.Origin origin) {
        return new TransactionId(Hash.of(origin.getTransaction().toByteArray()));
    }
}
