package io.quorate.chain.staking;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.StakingProto;
import io.quorate.chain.proto.StakingProto.Call;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;

/** Builds and decodes the calls of the module "staking". */
public final class StakingCalls {
    public static final String MODULE = "staking";

    private StakingCalls() {}

    /**
     * Asks to join the validator set, with the stake that a proposal has given to the sender's member.
     *
     * @param consensusKey the key that signs its votes; a key belongs to one validator for ever
     * @param proof signature of {@link KeyProofs#join} by the consensus key
     */
    public static Operation join(PublicKey consensusKey, Signature proof) {
        return operation(Call.newBuilder()
                .setJoin(StakingProto.Join.newBuilder()
                        .setConsensusKey(ByteString.copyFrom(consensusKey.toBytes()))
                        .setProof(ByteString.copyFrom(proof.toBytes()))));
    }

    /** Asks to leave the validator set. */
    public static Operation leave() {
        return operation(Call.newBuilder().setLeave(StakingProto.Leave.newBuilder()));
    }

    /** Asks to return to the validator set after a jailing. */
    public static Operation unjail() {
        return operation(Call.newBuilder().setUnjail(StakingProto.Unjail.newBuilder()));
    }

    /**
     * Replaces the sender's consensus key from the next validator set on.
     *
     * @param newKey a key that has never belonged to a validator
     * @param byOld signature of {@link KeyProofs#rotation} by the old key
     * @param byNew signature of the same statement by the new key
     */
    public static Operation rotateKey(PublicKey newKey, Signature byOld, Signature byNew) {
        return operation(Call.newBuilder()
                .setRotateKey(StakingProto.RotateKey.newBuilder()
                        .setNewKey(ByteString.copyFrom(newKey.toBytes()))
                        .setOldKeySignature(ByteString.copyFrom(byOld.toBytes()))
                        .setNewKeySignature(ByteString.copyFrom(byNew.toBytes()))));
    }

    private static Operation operation(Call.Builder call) {
        return Operation.of(MODULE, call.build());
    }

    /**
     * Decodes a call.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Call decode(ByteString encoded) {
        Call call = Encoding.decodeStrictly(Call.getDefaultInstance(), encoded);
        StakingProto.RotateKey rotate = call.getRotateKey();
        switch (call.getKindCase()) {
            case JOIN ->
                checkLengths(call.getJoin().getConsensusKey(), call.getJoin().getProof());
            case ROTATE_KEY ->
                checkLengths(rotate.getNewKey(), rotate.getOldKeySignature(), rotate.getNewKeySignature());
            case LEAVE, UNJAIL -> {}
            case KIND_NOT_SET -> throw new IllegalArgumentException("the call is empty");
        }
        return call;
    }

    private static void checkLengths(ByteString key, ByteString... signatures) {
        var _ = PublicKey.of(key.toByteArray());
        for (ByteString signature : signatures) {
            var _ = Signature.of(signature.toByteArray());
        }
    }
}
