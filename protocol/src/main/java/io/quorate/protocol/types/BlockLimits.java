package io.quorate.protocol.types;

/**
 * Maximum size of a block, a parameter of its epoch.
 *
 * @param bytes maximum length of the body
 * @param transactions maximum number of transactions
 * @param operations maximum number of operations in all transactions together
 */
public record BlockLimits(int bytes, int transactions, int operations) {
    /** The limit on operations if genesis states none. The application's work limit bounds the time to execute them. */
    public static final int DEFAULT_OPERATIONS = 10_000;

    /** Limits of a genesis file that states no limit on operations. */
    public BlockLimits(int bytes, int transactions) {
        this(bytes, transactions, DEFAULT_OPERATIONS);
    }

    @Override
    public String toString() {
        return transactions + " transactions, " + operations + " operations, " + bytes + " bytes";
    }

    /** Whether a header exceeds a limit. The header alone is enough: it commits to the counts and size of its body. */
    public boolean areExceededBy(BlockHeader header) {
        return header.transactionCount() > transactions
                || header.operationCount() > operations
                || header.bodySize() > bytes;
    }
}
