package io.quorate.client;

import io.quorate.chain.module.Operation;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Transaction;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds a transaction. Either all of its operations are applied or none. Not thread-safe.
 *
 * <p>Each call of {@link #sign} uses a new random salt, so signing the same operations again creates a different
 * transaction, and both may execute. To retry safely, submit the same {@link Transaction} again: it executes at most
 * once, and never after its expiry.
 */
public final class TransactionBuilder {
    private static final SecureRandom RANDOM = new SecureRandom();

    private final ChainId chain;
    private final BlockTime expiry;
    private final List<byte[]> operations = new ArrayList<>();

    /**
     * Starts a transaction for a chain.
     *
     * @param expiry the last block time at which it may execute; at most an hour after the newest block
     */
    public TransactionBuilder(ChainId chain, BlockTime expiry) {
        this.chain = chain;
        this.expiry = expiry;
    }

    /** Adds an operation. A transaction has at most 256; one without any changes nothing. */
    public TransactionBuilder add(Operation operation) {
        operations.add(operation.encode());
        return this;
    }

    /**
     * Builds the transaction and signs it with the sender's key, which is of Ed25519 or of the chain's scheme.
     *
     * @throws IllegalArgumentException if the operations do not fit into a transaction
     */
    public Transaction sign(Signer sender) {
        byte[] random = new byte[Transaction.SALT_BYTES];
        RANDOM.nextBytes(random);
        ByteBuffer salt = ByteBuffer.wrap(random);
        Transaction.Draft draft = new Transaction.Draft(
                chain,
                sender.publicKey(),
                new Transaction.Salt(salt.getLong(), salt.getLong()),
                expiry,
                List.copyOf(operations));
        Transaction transaction = draft.signed(sender.sign(draft.signingBytes()));
        if (transaction.size() > Transaction.MAX_BYTES && !SubmitEvidence.isAloneIn(transaction)) {
            throw new IllegalArgumentException(
                    "a transaction has at most " + Transaction.MAX_BYTES + " bytes, not " + transaction.size());
        }
        return transaction;
    }
}
