package io.quorate.chain.module;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.TransactionId;

/** The context of a call. Its transaction has a valid signature, and is executed at most once on the final chain. */
public interface CallContext extends WriteContext {
    /** The account that signed the transaction. {@link PublicKey#toHex} gives the form that commands print. */
    PublicKey sender();

    TransactionId transactionId();
}
