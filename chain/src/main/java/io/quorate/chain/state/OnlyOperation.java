package io.quorate.chain.state;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.ChainProto;
import io.quorate.protocol.types.Transaction;
import java.util.Optional;

/** Finds out which module the only operation of a transaction calls. This is asked several times for each transaction. */
public final class OnlyOperation {
    private OnlyOperation() {}

    /** Returns whether a transaction has one operation, which names this module. The rest may be malformed. */
    public static boolean isFor(String module, Transaction transaction) {
        // A tag and a length precede the name.
        ByteString operation = transaction.onlyOperation();
        return Operation.isFor(
                module,
                operation
                        .substring(0, Math.min(operation.size(), 2 + module.length()))
                        .toByteArray());
    }

    /** The call of the only operation, without a copy; empty unless that is well-formed, and names this module. */
    public static Optional<ByteString> call(String module, Transaction transaction) {
        if (!isFor(module, transaction)) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    Encoding.decodeStrictly(ChainProto.Operation.getDefaultInstance(), transaction.onlyOperation())
                            .getCall());
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}
