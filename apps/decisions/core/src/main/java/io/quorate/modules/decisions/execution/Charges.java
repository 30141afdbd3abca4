package io.quorate.modules.decisions.execution;

import io.quorate.chain.module.Encoding;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.decisions.Elector;
import java.util.List;

/**
 * Computes the bytes of state that a sender is charged for the parts of a decision (ledger.md, Decisions): the length
 * of names and values, plus a flat amount per entry. The charge for the decision itself is permanent; the others are
 * released when their entries are dropped.
 */
final class Charges {
    private static final long DECISION = 128;
    private static final long BALLOT = 64;
    private static final long ELECTOR = 48;

    private Charges() {}

    /** A decision without its list of electors. Charged to the opener. */
    static long of(String topic) {
        return DECISION + Encoding.utf8(topic).length;
    }

    /** A vote. Charged to the sender of the vote. */
    static long of(String instance, String value) {
        return BALLOT + instance.length() + ofValue(value);
    }

    /** A commitment. Charged to its sender. */
    static long ofCommitment(String instance) {
        return BALLOT + instance.length() + Hash.SIZE;
    }

    /**
     * The value of a vote; in a secret ballot it is charged with the reveal. The value that became the result stays
     * charged after pruning.
     */
    static long ofValue(String value) {
        return Encoding.utf8(value).length;
    }

    /** A list of electors. Charged to the opener. */
    static long of(List<Elector> electors) {
        return electors.stream()
                .mapToLong(elector -> ELECTOR + elector.instance().length() + Long.BYTES)
                .sum();
    }
}
