package io.quorate.simulator.scenario;

/** How a faulty snapshot server replies. */
public enum ServerBehavior {
    /** Just before the request times out. */
    SLOW,
    /** After the request has timed out. */
    LATE,
    /** It offers a snapshot, and no longer has it in the middle of the transfer. */
    DROP_SNAPSHOT,
    /** It changes a value. */
    CORRUPT_ENTRY,
    /** It omits the last entry of a range. */
    OMIT_ENTRY,
    /** It cuts its messages short. */
    TRUNCATE,
    /** Its offer has a certificate with an invalid signature. */
    FORGE_OFFER,
    /** Its offer lacks the block that the epoch began with. */
    OMIT_EPOCH_START,
    /** It claims to have pruned everything, and offers its snapshot to all. */
    CLAIM_PRUNED,
    /** It claims to have all blocks. */
    CLAIM_ARCHIVE;

    /** Whether only a Byzantine node behaves so. */
    public boolean isByzantine() {
        return this != SLOW && this != LATE && this != DROP_SNAPSHOT;
    }
}
