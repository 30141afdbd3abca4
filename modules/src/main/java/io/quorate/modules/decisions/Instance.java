package io.quorate.modules.decisions;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Store;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.ballots.Origins;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;
import java.util.Optional;

/**
 * A registered instance.
 *
 * @param key the key that registered the instance; only this key can vote for it
 * @param height the block in which it was registered
 * @param transaction the transaction that registered it
 */
public record Instance(String id, PublicKey key, Height height, TransactionId transaction) {
    public static Optional<Instance> find(StateReader state, String id) {
        return state.get(QuorumTables.INSTANCES, id).map(Instance::of);
    }

    public void store(Store store) {
        store.put(
                QuorumTables.INSTANCES,
                id,
                QuorumProto.Instance.newBuilder()
                        .setId(id)
                        .setAccount(ByteString.copyFrom(key.toBytes()))
                        .setRegistered(Origins.of(height, transaction))
                        .build());
    }

    /**
     * Decodes the entry in a receipt.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Instance fromBytes(byte[] bytes) {
        return of(QuorumTables.INSTANCES.decode(bytes));
    }

    private static Instance of(QuorumProto.Instance stored) {
        return new Instance(
                stored.getId(),
                PublicKey.of(stored.getAccount().toByteArray()),
                Origins.height(stored.getRegistered()),
                Origins.transaction(stored.getRegistered()));
    }
}
