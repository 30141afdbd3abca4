package io.quorate.protocol.replica;

import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Causes the views in which a starting validator listens for another node with its key, so that it need not wait for the block interval
 * of an idle chain (consensus.md, Another node with its key). It sends transactions without operations, one at a time.
 */
final class ViewTrigger {
    private static final Duration LIFETIME = Duration.ofMinutes(1);

    /** Each unknown vote begins the check again, and the member pays for these transactions. */
    private static final int MAX_TRANSACTIONS = 16;

    private final ChainId chain;
    private final Optional<Signer> nodeKey;
    private final TransactionPool pool;
    private Optional<TransactionId> last = Optional.empty();
    private int sent;

    ViewTrigger(ChainId chain, Optional<Signer> nodeKey, TransactionPool pool) {
        this.chain = chain;
        this.nodeKey = nodeKey;
        this.pool = pool;
    }

    /** Adds a transaction to the pool, unless the previous one is still pending. The pool refuses it if the node key is not registered. */
    void trigger(ConsensusState state, BlockTime now) {
        if (nodeKey.isEmpty()
                || sent == MAX_TRANSACTIONS
                || last.filter(pool::contains).isPresent()) {
            return;
        }
        Transaction.Draft draft = new Transaction.Draft(
                chain,
                nodeKey.get().publicKey(),
                new Transaction.Salt(now.millis(), sent),
                now.plus(LIFETIME),
                List.of());
        Transaction transaction = draft.signed(nodeKey.get().sign(draft.signingBytes()));
        if (pool.add(Verified.trusted(transaction), Optional.empty(), state, now)
                .isEmpty()) {
            last = Optional.of(transaction.id());
            sent++;
        }
    }
}
