package io.quorate.chain.module;

import com.google.protobuf.Message;
import io.quorate.chain.proto.ChainProto;
import io.quorate.protocol.types.TransactionResult;

/** The result of one operation. A successful transaction has one for each of its operations. Immutable. */
public interface Result {
    /** A result of any module. The chain makes one from what {@link ChainModule#execute} returns. */
    static Result of(String module, Message message) {
        record Generic(String module, Message message) implements Result {}
        return new Generic(module, message);
    }

    /** The name of the module that was called. */
    String module();

    /** The message that the module returned. */
    Message message();

    /** The result as a {@link TransactionResult.Ok} holds it: a {@code quorate.chain.OperationResult}. */
    default byte[] encode() {
        return ChainProto.OperationResult.newBuilder()
                .setModule(module())
                .setResult(Encoding.embed(message()))
                .build()
                .toByteArray();
    }

    /**
     * Splits a result into the module's name and the encoded message.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static ChainProto.OperationResult envelope(byte[] result) {
        return Encoding.decode(ChainProto.OperationResult.getDefaultInstance(), result);
    }

    /**
     * The module's message in one of the results of a {@link TransactionResult.Ok}.
     *
     * @param prototype the default instance of the module's result type
     * @throws IllegalArgumentException if it is malformed
     */
    static <R extends Message> R decode(R prototype, byte[] result) {
        return Encoding.decode(prototype, envelope(result).getResult().toByteArray());
    }
}
