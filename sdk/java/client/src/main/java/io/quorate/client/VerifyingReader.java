package io.quorate.client;

import io.quorate.api.text.Quoted;
import io.quorate.chain.module.Names;
import io.quorate.modules.values.StoredValue;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reads the state without trusting the node. Each result is proven against the genesis, for a block that is recent by
 * this machine's clock and not below the connection's {@linkplain RpcConnection#height height}. Within these bounds the
 * node can choose the block. Reads with {@link Consistency#STALE} ignore the connection's height. Thread-safe.
 *
 * <p>Every method throws {@link UnprovenException} if the receipts of all nodes are refused, and otherwise fails like those of {@link
 * QuorateClient}. An {@link RpcErrorException} is only the node's word, and never shows that a key is absent.
 */
public final class VerifyingReader {
    private final QuorateClient client;
    private final OfflineVerifier verifier;
    private final Optional<TrustedBlock> trusted;
    private final Duration maxAge;

    /**
     * Creates a reader. Sends nothing yet. From now on, every write over the client's connection names the chain of this
     * genesis, so that a node of another chain refuses it.
     *
     * @param trusted the block at which proofs begin; genesis if absent
     * @param maxAge how old the proven block may be when a read begins. It must cover the chain's block interval and
     *     the error of this machine's clock
     */
    public VerifyingReader(QuorateClient client, Genesis genesis, Optional<TrustedBlock> trusted, Duration maxAge) {
        this.client = client;
        this.verifier = new OfflineVerifier(genesis);
        this.trusted = trusted;
        this.maxAge = maxAge;
        client.connection().verifyAgainst(genesis.chain());
    }

    /**
     * What is proven about a key.
     *
     * @param entry empty if it is proven that the key has no value
     * @param block the block after which that was so
     */
    public record ProvenKey(Optional<StoredValue> entry, BlockHeader block) {}

    /**
     * Reads a key of the key-value store.
     *
     * @throws IllegalArgumentException unless the key has the form {@code MEMBER/NAME}
     */
    public ProvenKey get(String key) throws RpcErrorException, IOException, InterruptedException {
        Outcome.Proven proven = prove(new About.Key(fullKey(key)));
        return new ProvenKey(((Receipt.Entry) proven.claim()).value().map(StoredValue::fromBytes), proven.under());
    }

    /**
     * Returns a key that {@link #get} accepts.
     *
     * @throws IllegalArgumentException unless it has the form {@code MEMBER/NAME}
     */
    public static String fullKey(String key) {
        if (Names.member(key).isEmpty()) {
            throw new IllegalArgumentException(Quoted.of(key)
                    + " is not a full key: write MEMBER/NAME, so that the node cannot choose whose key is verified");
        }
        return key;
    }

    /** Proves any claim about the current state. Later reads of the connection include its block. */
    public Outcome.Proven prove(About about) throws RpcErrorException, IOException, InterruptedException {
        return prove(about, error -> false);
    }

    /**
     * Like {@link #prove(About)}.
     *
     * @param isCheckedByCaller whether a node's error is thrown without asking the other nodes
     */
    public Outcome.Proven prove(About about, Predicate<RpcErrorException> isCheckedByCaller)
            throws RpcErrorException, IOException, InterruptedException {
        RpcConnection connection = client.connection();
        if (connection.allowsStale()) {
            return client.atAnyNode(() -> proveFrom(about, Height.ZERO), isCheckedByCaller);
        }
        // client-rules.md: a correction is only a node's word, so it counts once no node has proven the greater
        // height.
        ReportedHeights reported = connection.reported();
        Height known = new Height(Math.max(connection.height().number(), reported.disputed()));
        Outcome.Proven proven;
        try {
            proven = client.atAnyNode(() -> proveFrom(about, known), isCheckedByCaller);
        } catch (UnprovenException | RpcErrorException e) {
            Height corrected = connection.height();
            if (!known.isAfter(corrected) || (e instanceof RpcErrorException error && isCheckedByCaller.test(error))) {
                throw e;
            }
            proven = client.atAnyNode(() -> proveFrom(about, corrected), isCheckedByCaller);
        }
        reported.settle(known.number());
        return proven;
    }

    /** Proves the outcome of a transaction, in a block of any age. */
    public Outcome.Proven proveTransaction(About about) throws RpcErrorException, IOException, InterruptedException {
        return client.atAnyNode(() -> verified(about), error -> false);
    }

    private Outcome.Proven verified(About about) throws RpcErrorException, IOException, InterruptedException {
        Outcome outcome = verifier.verify(client.receipt(about, trusted.map(TrustedBlock::height)), trusted);
        if (outcome instanceof Outcome.Unproven refused) {
            throw new UnprovenException("the node's receipt failed verification at check "
                    + refused.check().id() + ": " + refused.reason()
                    + "; check the genesis and any trusted block, or try another node");
        }
        return (Outcome.Proven) outcome;
    }

    private Outcome.Proven proveFrom(About about, Height lowest)
            throws RpcErrorException, IOException, InterruptedException {
        Instant began = Instant.now();
        Outcome.Proven proven = verified(about);
        Height height = proven.under().height();
        if (lowest.isAfter(height)) {
            throw new UnprovenException("the node's receipt is of block " + height
                    + ", but the read must include block " + lowest + ": try another node");
        }
        Instant time = Instant.ofEpochMilli(proven.under().time().millis());
        if (Duration.between(time, began).compareTo(maxAge) > 0) {
            throw new UnprovenException("the node's receipt is of " + time
                    + ", which is too old: try another node, check this machine's clock, or raise the maximum age");
        }
        client.connection().observe(height);
        return proven;
    }
}
