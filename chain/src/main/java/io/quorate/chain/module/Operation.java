package io.quorate.chain.module;

import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.chain.proto.ChainProto;

/** An operation of a transaction: a call of a module. Immutable. */
public interface Operation {
    /** A call of any module, with a message of its call type. */
    static Operation of(String module, Message call) {
        record Generic(String module, Message call) implements Operation {}
        return new Generic(module, call);
    }

    /** The name of the module that is called. */
    String module();

    /** The call, a message of the module's call type. */
    Message call();

    /** The operation as a transaction holds it: a {@code quorate.chain.Operation}. */
    default byte[] encode() {
        return ChainProto.Operation.newBuilder()
                .setModule(module())
                .setCall(Encoding.embed(call()))
                .build()
                .toByteArray();
    }

    /**
     * Splits an operation into the module's name and the encoded call.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static ChainProto.Operation envelope(byte[] operation) {
        ChainProto.Operation envelope = Encoding.decodeStrictly(
                ChainProto.Operation.getDefaultInstance(), UnsafeByteOperations.unsafeWrap(operation));
        if (!isFor(envelope.getModule(), operation)) {
            throw new IllegalArgumentException("an operation must begin with the name of a module");
        }
        return envelope;
    }

    /** Whether an encoded operation begins with this module's name. This is cheap; the rest may be malformed. */
    static boolean isFor(String module, byte[] operation) {
        // The tag of field 1, a length of one byte, and the name.
        boolean matches =
                operation.length >= 2 + module.length() && operation[0] == 0x0a && operation[1] == module.length();
        for (int at = 0; matches && at < module.length(); at++) {
            matches = operation[2 + at] == module.charAt(at);
        }
        return matches;
    }
}
