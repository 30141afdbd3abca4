package io.quorate.cli.bench;

import io.quorate.crypto.signature.Signer;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Transaction;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * Creates signed transactions that write random values. Senders are used round-robin. Each overwrites a fixed set of
 * new keys, so that the chain's state stops growing. Thread-safe.
 */
final class BenchWorkload implements Supplier<Transaction> {

    private final Shape shape;
    private final ChainId chain;
    private final Supplier<BlockTime> expiry;
    private final List<BenchSender> senders;
    private final SplittableRandom random;
    private long count;

    /**
     * Parameters of the generated transactions.
     *
     * @param valueBytes length of each value
     * @param operations number of values
     * @param keys number of keys that each sender writes before it writes them again
     */
    record Shape(int valueBytes, int operations, int keys) {}

    /**
     * Checks that a transaction can be made.
     *
     * @param expiry supplies the expiry of a transaction made now
     * @throws IllegalArgumentException if a transaction of this shape would exceed a limit; the message says which
     */
    BenchWorkload(
            Shape shape, ChainId chain, Supplier<BlockTime> expiry, List<BenchSender> senders, SecureRandom random) {
        this.shape = shape;
        this.chain = chain;
        this.expiry = expiry;
        this.random = new SplittableRandom(random.nextLong());
        this.senders = List.copyOf(senders);
        var _ = get();
    }

    @Override
    public synchronized Transaction get() {
        long number = count++;
        int sender = (int) (number % senders.size());
        long firstKey = number / senders.size() * shape.operations();
        List<byte[]> operations = new ArrayList<>(shape.operations());
        for (int i = 0; i < shape.operations(); i++) {
            byte[] value = new byte[shape.valueBytes()];
            random.nextBytes(value);
            String key = senders.get(sender).prefix() + (firstKey + i) % shape.keys();
            operations.add(KvCalls.put(key, Bytes.of(value)).encode());
        }
        Signer signer = senders.get(sender).signer();
        Transaction.Draft draft = new Transaction.Draft(
                chain, signer.publicKey(), new Transaction.Salt(random.nextLong(), number), expiry.get(), operations);
        return draft.signed(signer.sign(draft.signingBytes()));
    }
}
