package io.quorate.chain.work;

/**
 * The price of each logical step, in units of work. A unit takes at most about a nanosecond on the machine of the
 * calibration (ledger.md, Work). Prices decide which blocks are valid, so to change one is to change the protocol.
 */
public enum Price {
    /** A transaction: its receipt, and its entry in the replay window. */
    TRANSACTION(6_000),
    /** Decoding and dispatching an operation. */
    OPERATION(2_000),
    /** Reading an entry, present or not. */
    READ(1_500),
    /** Writing or deleting an entry. */
    WRITE(1_000),
    /** Updating the Merkle tree: once for each proven entry that a transaction changes. */
    LEAF(12_000),
    EVENT(3_000),
    /** A byte of an operation, or of a key or value that is read. */
    BYTE_READ(4),
    /** A byte of a written entry, a result or an event. It costs more than its time, to bound a block's memory. */
    BYTE_WRITTEN(12),

    /** A unit that a module charges for its own computation. */
    COMPUTATION(1),

    /**
     * A KiB of storage budget that is paid in advance. It takes no time, but this bounds the debt that one block
     * leaves.
     */
    KIB_PREPAID(256),
    /** Checking a signature or a public key, on a chain with Ed25519 keys only. */
    SIGNATURE(100_000),
    /** The same on a chain that accepts post-quantum keys. */
    POST_QUANTUM_SIGNATURE(400_000),
    /** Checking an SSH signature with its key, of whichever type. */
    SSH_SIGNATURE(400_000);

    private final long units;

    Price(long units) {
        this.units = units;
    }

    public long units() {
        return units;
    }
}
